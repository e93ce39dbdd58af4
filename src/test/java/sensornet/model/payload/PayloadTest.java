package sensornet.model.payload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PayloadTest {
    private static final String GOOD = "DATA|s-1|2026-03-01T09:59:07.123Z|21.50||1013.2";

    private final Payload payload = new Payload();

    @Test
    void aPayloadIsTakenApartWhereItLies() {
        byte[] run = (GOOD + ";" + GOOD + " x").getBytes(StandardCharsets.US_ASCII);
        assertEquals(GOOD.length(), payload.read(run, 0, run.length));
        int second = GOOD.length() + 1;
        assertEquals(run.length - 2, payload.read(run, second, run.length));
        assertEquals("s-1", field(Payload.SENSOR));
        assertEquals("2026-03-01T09:59:07.123Z", field(Payload.TIME));
        assertEquals("21.50", field(Payload.TEMPERATURE));
        assertEquals("", field(Payload.HUMIDITY));
        assertEquals("1013.2", field(Payload.PRESSURE));
    }

    @Test
    void aRefusalSaysWhy() {
        assertEquals("payload does not start with DATA|", fault("DATE" + GOOD.substring(4)));
        assertEquals("payload with a bad sensor id", fault(GOOD.replace("s-1", "com1.x")));
        assertEquals("payload with a bad time", fault(GOOD.replace("T09", " 09")));
        assertEquals("payload with a bad number or not six fields", fault(GOOD.replace("21.50", "NaN")));
        assertEquals("payload with a bad name of a quantity", fault(GOOD + "|7"));
    }

    @Test
    void furtherQuantitiesFollowInTheOrderOfTheirNames() {
        byte[] run = (GOOD + "|co2_ppm=612|soil_moisture_pct=-3.50e1;DATA|b|2026-03-01T09:59Z||||x=1").getBytes(StandardCharsets.US_ASCII);
        int end = payload.read(run, 0, run.length);
        assertEquals(';', run[end]);
        assertEquals(2, payload.further());
        assertEquals("1013.2", field(Payload.PRESSURE));
        assertEquals("co2_ppm=612", further(0));
        assertEquals("soil_moisture_pct=-3.50e1", further(1));
        assertEquals(run.length, payload.read(run, end + 1, run.length));
        assertEquals("x=1", further(0));
        assertFalse(payload.isEmpty());
        assertEquals(GOOD.length(), payload.read(run, 0, GOOD.length()));
        assertEquals(0, payload.further());
    }

    @Test
    void furtherQuantitiesHaveAGoodNameAndANumber() {
        for (String name : List.of("=1", "1a=1", "_a=1", "A=1", "a-b=1", "a", "a ", "sensor_id=1", "temperature_c=1", "a".repeat(49) + "=1")) {
            assertEquals("payload with a bad name of a quantity", fault(GOOD + "|" + name));
        }
        assertEquals("payload with a bad number of a quantity", fault(GOOD + "|a="));
        assertEquals("payload with a bad number of a quantity", fault(GOOD + "|a=nan"));
        assertEquals("payload with a bad number or not six fields", fault(GOOD + "|a=1.2.3"));
        assertEquals("payload with names of quantities that do not ascend", fault(GOOD + "|b=1|a=1"));
        assertEquals("payload with names of quantities that do not ascend", fault(GOOD + "|a=1|a=1"));
        StringBuilder most = new StringBuilder(GOOD);
        for (int i = 10; i < 10 + Payload.MOST_FURTHER; i++) {
            most.append("|a").append(i).append("=1");
        }
        byte[] bytes = most.toString().getBytes(StandardCharsets.US_ASCII);
        assertEquals(bytes.length, payload.read(bytes, 0, bytes.length));
        assertEquals("payload with more than 64 further quantities", fault(most + "|b=1"));
    }

    @Test
    void everyBeginningOfAPayloadIsJudgedWithoutLookingBehindItsEnd() {
        byte[] whole = (GOOD + "9").getBytes(StandardCharsets.US_ASCII);
        int before = GOOD.lastIndexOf('|');
        for (int to = 0; to <= GOOD.length(); to++) {
            boolean complete = to > before && whole[to - 1] != '.';
            assertEquals(complete ? to : -1, payload.read(whole, 0, to), "up to " + to);
        }
    }

    @Test
    void theDigitsOfATimeAreAnyAndWhetherItExistsIsAnotherQuestion() {
        for (String[] c : new String[][] {{"2024-02-29T23:59Z", "yes"}, {"2023-02-29T23:59Z", "no"}, {"2024-04-31T00:00:00Z", "no"},
            {"2024-04-30T24:00:00Z", "no"}, {"2016-12-31T23:59:60.5Z", "no"}, {"0000-01-01T00:00:00.1Z", "yes"}, {"2024-00-01T00:00Z", "no"}}) {
            byte[] time = c[0].getBytes(StandardCharsets.US_ASCII);
            assertEquals(time.length, Times.end(time, 0, time.length), c[0]);
            assertEquals(c[1].equals("yes"), Times.exists(time, 0, time.length), c[0]);
        }
    }

    @Test
    @Tag("long")
    void aTimeHasTheMillisecondsOfTheJdk() {
        Random random = new Random(1);
        for (int i = 0; i < 100_000; i++) {
            Instant time = Instant.ofEpochSecond(-62_167_219_200L + (long) (random.nextDouble() * 315_569_520_000L),
                    random.nextBoolean() ? 0 : random.nextInt(1_000) * (random.nextBoolean() ? 1_000_000 : 1));
            byte[] text = time.toString().getBytes(StandardCharsets.US_ASCII);
            assertEquals(time.toEpochMilli(), Times.millis(text, 0, text.length), time.toString());
        }
        for (String[] c : new String[][] {{"2026-01-02T03:04Z", "2026-01-02T03:04:00Z"}, {"2026-01-02T03:04:05.1Z", "2026-01-02T03:04:05.100Z"}}) {
            assertEquals(Instant.parse(c[1]).toEpochMilli(), Times.millis(c[0].getBytes(StandardCharsets.US_ASCII), 0, c[0].length()), c[0]);
        }
    }

    @Test
    void payloadsAreCountedAndFound() {
        byte[] run = "one;two;three".getBytes(StandardCharsets.US_ASCII);
        assertEquals(3, Payload.count(run, 0, run.length));
        assertEquals(1, Payload.count(run, 8, run.length));
        assertEquals(3, Payload.end(run, 0, run.length, 1));
        assertEquals(7, Payload.end(run, 0, run.length, 2));
        assertEquals(run.length, Payload.end(run, 0, run.length, 3));
    }

    private String field(int field) {
        return new String(payload.buf(), payload.from(field), payload.to(field) - payload.from(field), StandardCharsets.US_ASCII);
    }

    private String further(int quantity) {
        return new String(payload.buf(), payload.nameFrom(quantity), payload.nameTo(quantity) - payload.nameFrom(quantity), StandardCharsets.US_ASCII)
                + "=" + new String(payload.buf(), payload.valueFrom(quantity), payload.valueTo(quantity) - payload.valueFrom(quantity), StandardCharsets.US_ASCII);
    }

    private String fault(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
        assertTrue(payload.read(bytes, 0, bytes.length) < 0, text);
        return payload.fault();
    }
}
