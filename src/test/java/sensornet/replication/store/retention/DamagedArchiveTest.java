package sensornet.replication.store.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sensornet.FullTier;
import sensornet.replication.store.MemoryDisk;
import sensornet.replication.store.StoreFixture;
import sensornet.replication.store.csv.LeavingRows;

/** An archive file holds the only copy of its rows, so a damaged one must be left for the user to repair. */
@FullTier
class DamagedArchiveTest {
    private static final String MONTH = "2026-01/a.csv.gz";

    private final MemoryDisk data = new MemoryDisk();
    private final MemoryDisk archive = new MemoryDisk();

    @BeforeEach
    void writeCsvFile() {
        String csv = StoreFixture.HEADER + "1,2026-01-01T00:00:00Z,a,1,,\n2,2026-01-01T00:00:01Z,a,2,,\n";
        data.put("a.csv", csv.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void archiveFileTruncatedAtAnyByteIsReportedAndLeftUnchanged() throws IOException {
        new LeavingRows(data, archive, 1).add("a.csv");
        byte[] intact = archive.content(MONTH);
        for (int length = 0; length < intact.length; length++) {
            byte[] truncated = Arrays.copyOf(intact, length);
            archive.put(MONTH, truncated);
            assertArchivingReportsDamage();
            assertArrayEquals(truncated, archive.content(MONTH));
        }
    }

    @Test
    void retriesOnAnInvalidGzipHeaderDoNotLeakOpenFiles() {
        archive.put(MONTH, new byte[100]);
        for (int attempt = 0; attempt < 3; attempt++) {
            assertArchivingReportsDamage();
        }
        assertEquals(1, archive.mostOpenFiles());
    }

    private void assertArchivingReportsDamage() {
        IOException failure = assertThrows(IOException.class, () -> new LeavingRows(data, archive, 2).add("a.csv"));
        assertThat(failure).hasMessageStartingWith(MONTH + " is damaged");
    }
}
