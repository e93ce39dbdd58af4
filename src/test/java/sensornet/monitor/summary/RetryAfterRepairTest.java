package sensornet.monitor.summary;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import sensornet.replication.csvfile.DamagedFile;
import sensornet.replication.csvfile.PageSums;
import sensornet.replication.csvfile.WrittenFiles;

class RetryAfterRepairTest {
    private int tries;

    /** Reads a file that is empty until that try, although a byte was written. */
    private int read(int repairedAt) throws IOException {
        WrittenFiles files = new WrittenFiles(Path.of("none"), () -> 0, 1_000);
        PageSums sums = files.findOrCreate("a.csv");
        sums.add(new byte[1], 0, 1);
        tries++;
        return files.checked("a.csv", sums, (at, into, offset, length) -> tries < repairedAt ? -1 : length).read(0, new byte[1], 0, 1);
    }

    @Test
    void readIsRetriedUntilTheFileIsRepaired() throws IOException {
        assertEquals(1, RetryAfterRepair.read(0, () -> read(3)));
    }

    @Test
    void readFailsAfterTheLastRetryIfTheFileStaysDamaged() {
        assertThrows(DamagedFile.class, () -> RetryAfterRepair.read(0, () -> read(Integer.MAX_VALUE)));
        assertEquals(RetryAfterRepair.TRIES, tries);
    }
}
