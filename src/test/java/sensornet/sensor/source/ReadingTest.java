package sensornet.sensor.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import sensornet.model.payload.Payload;

class ReadingTest {
    private static final String NOON = "2024-05-01T12:00:00Z";

    @Test
    void furtherQuantitiesTravelInTheOrderOfTheirNames() {
        Reading reading = new Reading("s1", NOON, "", "", "", new TreeMap<>(Map.of("voc_ppb", "12", "co2_ppm", "0612.0")));
        assertEquals("DATA|s1|" + NOON + "||||co2_ppm=0612.0|voc_ppb=12", new String(reading.payload(), StandardCharsets.US_ASCII));
        for (Map<String, String> bad : List.of(Map.of("Co2", "1"), Map.of("pressure_hpa", "1"), Map.of("a", ""), Map.of("a", "nan"))) {
            assertThrows(IllegalArgumentException.class, () -> new Reading("s1", NOON, "1", "", "", new TreeMap<>(bad)), bad.toString());
        }
    }

    @Test
    void thePayloadKeepsEveryDigit() {
        assertEquals("DATA|s1|" + NOON + "|+04.0|1e-3|1013.250000",
                new String(new Reading("s1", NOON, "+04.0", "1e-3", "1013.250000").payload(), StandardCharsets.US_ASCII));
        assertEquals("DATA|s1|" + NOON + "|4.0||",
                new String(new Reading("s1", NOON, "4.0", "", "").payload(), StandardCharsets.US_ASCII));
    }

    @Test
    void noPayloadIsLongerThanTheLimitThatBuffersRelyOn() {
        String number = "1".repeat(32);
        SortedMap<String, String> further = new TreeMap<>();
        for (int i = 10; i < 10 + Payload.MOST_FURTHER; i++) {
            further.put("x".repeat(46) + i, number);
        }
        Reading longest = new Reading("x".repeat(64), "2024-05-01T12:00:00.123456789Z", number, number, number, further);
        assertEquals(Payload.MAX_LENGTH, longest.payload().length);
    }

    @Test
    void aBadFieldIsNamedWithItsValueAndTheRule() {
        assertEquals("temperature 'warm' is no number (digits with an optional sign, fraction and exponent, at most 32"
                + " characters)", refusal("s1", NOON, "warm", "", ""));
        assertTrue(refusal("s1", NOON, "", "NaN", "").startsWith("humidity 'NaN' is no number"));
        assertTrue(refusal("s1", NOON, "", "", "1;2").startsWith("pressure '1;2' is no number"));
        assertEquals("temperature, humidity and pressure are all empty", refusal("s1", NOON, "", "", ""));
        assertTrue(refusal("a b", NOON, "1", "", "").startsWith("sensor id 'a b' must be"));
        assertTrue(refusal("s1", "2024-05-01T12:00:00+02:00", "1", "", "").endsWith("is not in UTC"));
    }

    @Test
    void aTimeInUtcKeepsItsText() {
        for (String time : List.of(NOON, "0000-01-01T00:00:00Z", "9999-12-31T23:59:59.999999999Z", "2024-02-29T00:00Z",
                "2024-05-01T12:00:00.1Z", "2000-02-29T00:00:00Z")) {
            assertEquals(time, normalise(time, null));
        }
    }

    @Test
    void anOffsetIsMovedToUtcAndKeepsItsSeconds() {
        assertEquals("2024-05-01T10:00:00.500Z", normalise("2024-05-01T12:00:00.500+02:00", null));
        assertEquals("2024-05-02T04:30:07Z", normalise("2024-05-01T23:00:07-0530", null));
        assertEquals("2023-12-31T23:00Z", normalise("2024-01-01T00:00+01", null));
        assertEquals("2024-02-29T23:59:00Z", normalise("2024-03-01T00:00:00+00:01", null));
        assertEquals(NOON, normalise("2024-05-01T12:00:00-00:00", null));
        assertEquals(NOON, normalise("2024-05-01t12:00:00z", null));
        assertEquals("2024-05-01T12:00:00.25Z", normalise("2024-05-01 12:00:00,25 GMT", null));
        assertEquals("2024-05-01T10:00:00.250000Z", normalise("2024-05-01T12:00:00.250000Z+0200", null), "as mosquitto_sub 2.0 prints it");
        assertEquals("2024-05-01T12:00:00.000250Z", normalise("1714564800000250", null));
        for (String noon : List.of("Wed, 01 May 2024 12:00:00 GMT", "Wed, 1 May 2024 14:00:00 +0200", "Wed May  1 12:00:00 UTC 2024", "2024/5/1 12:00:00Z", "01.05.2024 12:00:00Z",
                "20240501T120000Z", "2024-05-01 14:00:00 +0200 CEST", "2024-05-01T14:00:00+02:00[Europe/Berlin]", "2024-05-01  12:00:00 +0000 UTC")) {
            assertEquals(NOON, normalise(noon, null), noon);
        }
        assertEquals("2024-05-01T12:00:00.000000250Z", normalise("1714564800000000250", null));
    }

    @Test
    void aTimeWithoutAZoneIsInTheOneThatTheUserNames() {
        ZoneId berlin = ZoneId.of("Europe/Berlin");
        assertEquals("2024-01-04T10:05:31.25Z", normalise("2024-01-04 11:05:31,25", berlin));
        assertEquals("2024-07-04T09:05Z", normalise("04.07.2024 11:05", berlin));
        assertEquals("2024-07-04T11:05Z", normalise("2024-07-04T11:05Z", berlin), "it says its zone");
        assertEquals("2024-10-27T00:30Z", normalise("2024-10-27 02:30", berlin), "summer time");
        assertTrue(assertThrows(IllegalArgumentException.class, () -> normalise("2024-03-31 02:30", berlin)).getMessage().contains("does not exist in Europe/Berlin"));
    }

    @Test
    void whatIsNoTimeIsRefused() {
        for (String time : List.of("", "now", "2024-05-01", "01/05/2024 12:00:00Z", "Wed, 01 Mai 2024 12:00:00 GMT", "31.02.2024 12:00:00Z", "2024-02-30T00:00:00Z",
                "2023-02-29T00:00:00Z", "1900-02-29T00:00:00Z", "2024-13-01T00:00:00Z", "2024-00-01T00:00:00Z",
                "2024-05-00T00:00:00Z", "2024-05-01T24:00:00Z", "2016-12-31T23:59:60Z", "2024-05-01T12:60:00Z",
                "2024-05-01T12:00:00.Z", "2024-05-01T12:00:00.1234567890Z", "2024-05-01T12:00,5Z", "12345678", "123456789012", "2024-05-01T12:00:0Z",
                "2024-05-01T12:00:00+2", "2024-05-01T12:00:00+25:00", "2024-05-01T12:00:00+02:60", "2024-05-01T12:00:00ZZ",
                "2024-05-01T12:00:00[UTC]", "+2024-05-01T12:00:00Z", "12024-05-01T12:00:00Z", "0000-01-01T00:00:00+01:00",
                "9999-12-31T23:59:59-01:00", "2024-05-01T12:00:00+02:0", "2024-05-01T12:00:")) {
            assertThrows(IllegalArgumentException.class, () -> normalise(time, null), time);
        }
        assertTrue(assertThrows(IllegalArgumentException.class, () -> normalise("2024-05-01T12:00:00", null))
                .getMessage().contains("has no time zone"));
    }

    @Test
    void aMadeUpTimeHasThreeDigitsOfASecond() {
        assertEquals("2024-05-01T12:00:00.000Z", Timestamps.format(Instant.parse(NOON)));
        assertEquals("2024-05-01T12:00:00.007Z", Timestamps.format(Instant.parse("2024-05-01T12:00:00.007999Z")));
    }

    private static String refusal(String id, String time, String t, String h, String p) {
        return assertThrows(IllegalArgumentException.class, () -> new Reading(id, time, t, h, p)).getMessage();
    }

    @Test
    void repeatedHourIsWinterTimeOnlyWithinTenMinutesOfTheArrival() {
        ZoneId berlin = ZoneId.of("Europe/Berlin");
        for (String arrival : List.of("01:20", "01:30", "01:40")) {
            assertEquals("2024-10-27T01:30Z", Timestamps.normalise("2024-10-27 02:30", berlin, () -> "2024-10-27T" + arrival + ":00.000Z"));
        }
        for (String arrival : List.of("00:30", "01:19", "01:41", "09:00")) {
            assertEquals("2024-10-27T00:30Z", Timestamps.normalise("2024-10-27 02:30", berlin, () -> "2024-10-27T" + arrival + ":00.000Z"));
        }
    }

    private static String normalise(String text, ZoneId local) {
        return Timestamps.normalise(text, local, () -> NOON);
    }
}
