package sensornet.replication.csvfile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CsvLineTest {
    private static final String TIME = "2026-01-01T00:00:00Z";

    private static String sensor(String line) {
        return CsvLine.sensor(line.getBytes(StandardCharsets.US_ASCII), 0, line.length());
    }

    @Test
    void sensorIdIsParsedOnlyFromAValidRowPrefix() {
        assertEquals("s1", sensor("7," + TIME + ",s1,2"));
        for (String other : List.of("", "7," + TIME + ",s1", "7," + TIME + "\n,s1,2", "x," + TIME + ",s1,2", "0," + TIME + ",s1,2")) {
            assertNull(sensor(other), other);
        }
    }

    @Test
    void readingTheNewestRowsSkipsAnIncompleteLastLine(@TempDir Path dir) throws IOException {
        Path path = dir.resolve(CsvName.of("s1"));
        Files.writeString(path, new String(CsvHeader.line(List.of("lux")), StandardCharsets.US_ASCII)
                + "1," + TIME + ",s1,1,,,\n4," + TIME + ",s1,,2,,9\n5," + TIME + ",s1,1");
        try (SensorFile file = new SensorFile(path)) {
            assertEquals("lux", file.columns().get(6));
            assertEquals(List.of(new StoredRow(4, TIME, List.of("", "2", "", "9"))), file.newestRows(9, 1));
            assertEquals(List.of(1L, 4L), file.newestRows(9, -1).stream().map(StoredRow::sequence).toList());
        }
    }
}
