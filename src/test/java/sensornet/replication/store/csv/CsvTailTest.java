package sensornet.replication.store.csv;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import sensornet.replication.csvfile.CsvLine;
import sensornet.replication.store.MemoryDisk;
import sensornet.replication.store.StoreFixture;

class CsvTailTest {
    private static long sequence(String line) {
        byte[] bytes = line.getBytes(StandardCharsets.US_ASCII);
        return CsvLine.sequence(bytes, 0, bytes.length);
    }

    @Test
    void aRowBeginsWithItsSequenceNumber() {
        assertEquals(List.of(7L, 123_456_789_012_345_678L, -1L, -1L, -1L, -1L, -1L), Stream.of("7,2026", "123456789012345678,2026",
                "1234567890123456789,2026", ",2026", "7", "x7,2026", "").map(CsvTailTest::sequence).toList());
    }

    /** Somebody wrote something long into the file. */
    @Test
    void aCutStopsAtWhatIsNotARow() throws IOException {
        MemoryDisk disk = new MemoryDisk();
        String content = StoreFixture.HEADER + "1,2026-01-01T00:00:00Z,s1,1,,\n" + "x".repeat(200_000) + "\n7,2026-01-01T00:00:00Z,s1,1,,\n";
        disk.put("s1.csv", content.getBytes(StandardCharsets.US_ASCII));
        assertEquals(0, CsvTail.cut(disk, "s1.csv", 1));
        assertEquals(content.indexOf("7,2026"), disk.length("s1.csv"));
    }
}
