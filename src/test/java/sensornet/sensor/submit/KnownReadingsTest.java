package sensornet.sensor.submit;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import sensornet.sensor.submit.KnownReadings.Match;

/** Rows of a file, compared with one recorded reading of the same millisecond. */
class KnownReadingsTest {
    private static Match match(String recorded, String row) throws IOException {
        MemoryRecord record = new MemoryRecord();
        record.tryPut(payload(recorded), 1);
        return new KnownReadings(record, true).match(ReadingBatch.parse(payload(row))).get(0);
    }

    private static byte[] payload(String fromSeconds) {
        return ("DATA|a|2025-01-01T00:00:" + fromSeconds).getBytes(US_ASCII);
    }

    @Test
    void rowRoundedByASpreadsheetMatchesTheRecordedReading() throws IOException {
        assertEquals(Match.KNOWN, match("00.123456Z|4.000000000000002||", "00.123Z|4||"));
        assertEquals(Match.SAME_TIME, match("00.123456Z|4.01||", "00.123Z|4||"));
        assertEquals(Match.SAME_TIME, match("00.123456Z|4||", "00.123457Z|4||"));
    }

    @Test
    void rowIsStillADuplicateWithAnExtraDoorStateButNotWithAnExtraMeasurement() throws IOException {
        assertEquals(Match.KNOWN, match("00Z|4||", "00Z|4|||door=1"));
        assertEquals(Match.SAME_TIME, match("00Z|4||", "00Z|4|||door=2"));
        assertEquals(Match.SAME_TIME, match("00Z|4||", "00Z|4|||co2_ppm=1"));
    }
}
