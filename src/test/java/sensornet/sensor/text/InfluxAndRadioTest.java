package sensornet.sensor.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class InfluxAndRadioTest {
    @Test
    void influxTimestampPrecisionIsInferredEvenForDatesBefore2001Or1970() {
        assertEquals("1999-12-31T23:59:59.000000001Z", time("946684799000000001"));
        assertEquals("1999-12-31T23:59:59.000001Z", time("946684799000001"));
        assertEquals("1999-12-31T23:59:59.001Z", time("946684799001"));
        assertEquals("1999-12-31T23:59:59Z", time("946684799"));
        assertEquals("1970-01-01T00:00:00.000000000Z", time("0"));
        assertEquals("1969-12-31T23:59:59.999999999Z", time("-1"));
        assertEquals("1960-01-01T00:00:00.500000000Z", time("-315619199500000000"));
        assertEquals("2024-01-04T11:05:31Z", time("1704366331"));
        assertEquals("2024-01-04T11:00:00.050Z", time("1704366000050"));
        assertTrue(Fed.stdin("m temp=1 99999999999999999999").says("outside the years"));
        assertEquals(List.of("m|1999-12-31T23:59:59Z|1||"),
                Fed.stdin("{\"name\":\"m\",\"tags\":{},\"fields\":{\"temp\":1},\"timestamp\":946684799}").readings());
    }

    @Test
    void quotesAndEqualsSignsInInfluxNamesAndTagsAreAccepted() {
        for (String line : List.of("m,place=\"attic\" temp=1", "m,size=5\" temp=1,note=\"a=b, c\"", "a=b temp=1",
                "a=1,k=v temp=1 1704366331", "\"m\" temp=1")) {
            List<String> readings = Fed.stdin(line).readings();
            assertTrue(readings.size() == 1 && !readings.get(0).startsWith("own") && readings.get(0).endsWith("|1||"), line + readings);
        }
    }

    @Test
    void influxTagOrderDoesNotChangeTheSensorId() {
        assertEquals(List.of("m-pi-attic|now|1||", "m-pi-attic|now|2||", "m-pi-attic|now|3||", "m-attic-pi|now|4||"), Fed.stdin("""
                m,room=attic,host=pi temp=1
                m,host=pi,room=attic temp=2
                {"measurement":"m","tags":{"room":"attic","host":"pi"},"fields":{"temp":3}}
                m,room=pi,host=attic temp=4""").readings());
    }

    @Test
    void dedupOptionRecordsRadioMessagesThatDifferOnlyInReceptionDataAsOneReading() {
        String line = "{\"model\":\"A\",\"id\":1,\"temperature_C\":%s,\"sequence_num\":%d,\"%s\":433.9%2$d,\"rssi\":-%2$d,\"snr\":%2$d,"
                + "\"noise\":-2%2$d}%n";
        Fed fed = Fed.follow(line.formatted("5.1", 0, "freq") + line.formatted("5.1", 1, "freq1") + line.formatted("5.1", 2, "freq2")
                + line.formatted("5.2", 0, "freq"), "dedup=5s");
        assertEquals(List.of("5.1", "5.2"), fed.readings().stream().map(r -> r.split("\\|")[2]).toList());
        assertTrue(fed.readings().get(0).contains("rssi=-0"), "the first copy is recorded whole");
        assertEquals(1, Fed.follow("{\"power\":4,\"linkquality\":90}\n{\"power\":4,\"linkquality\":96}", "dedup=5s").readings().size());
        assertEquals(2, Fed.follow("{\"noise\":41}\n{\"noise\":48}", "dedup=5s").readings().size());
    }

    private static String time(String number) {
        List<String> readings = Fed.stdin("m temp=1 " + number).readings();
        return readings.isEmpty() ? "refused" : readings.get(0).split("\\|")[1];
    }
}
