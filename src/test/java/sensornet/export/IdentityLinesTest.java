package sensornet.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class IdentityLinesTest {
    private static String influx(String time, String origin, long n) throws IOException {
        List<String> lines = new ArrayList<>();
        IdentityLines identities = new IdentityLines(false, RowFormat.INFLUX, lines::add);
        identities.of(time, origin, n, "");
        identities.line(RowFormat.INFLUX.line(new String[] {"7", time, "s", "1", "", ""}));
        return lines.get(0).replaceAll(".* ", "");
    }

    @Test
    void twoReadingsOfOneMillisecondHaveTheirOwnNanoseconds() throws IOException {
        String first = influx("2026-01-01T00:00:00.123Z", "a/1", 1);
        assertEquals("1767225600123", first.substring(0, 13));
        assertNotEquals(first, influx("2026-01-01T00:00:00.123Z", "a/1", 2));
        assertEquals(first, influx("2026-01-01T00:00:00.123Z", "a/1", 1), "whichever peer is read");
    }

    @Test
    void aQuantityThatIsCalledLikeAPartOfTheIdentityGetsAnotherNameInJsonOnly() throws IOException {
        List<String> lines = new ArrayList<>();
        IdentityLines json = new IdentityLines(true, RowFormat.JSON, lines::add);
        json.of("2026-01-01T00:00:00Z", "a/1", 7, "x-7");
        json.line("{\"sequence\":7,\"n\":3,\"position\":50}");
        IdentityLines csv = new IdentityLines(true, RowFormat.CSV, lines::add);
        csv.line(String.join(",", RowFormat.COLUMNS) + ",lux,n,position");
        assertEquals(List.of("{\"sequence\":7,\"q_n\":3,\"q_position\":50,\"origin\":\"a/1\",\"n\":7,\"position\":\"x-7\"}",
                String.join(",", RowFormat.COLUMNS) + ",origin,n,position,lux,n,position"), lines);
    }

    @Test
    void aTimeWithFinerDigitsStays() throws IOException {
        assertEquals("1767225600123000000", influx("2026-01-01T00:00:00.123000Z", "a/1", 1));
        assertEquals("1767225600123456789", influx("2026-01-01T00:00:00.123456789Z", "a/1", 1));
    }
}
