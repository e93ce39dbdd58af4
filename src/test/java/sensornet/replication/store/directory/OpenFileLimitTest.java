package sensornet.replication.store.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.replication.store.MemoryDisk;
import sensornet.replication.store.StoreFixture;
import sensornet.replication.store.csv.CsvFiles;
import sensornet.replication.store.disk.TimedDisk;

/** More CSV files stay open where the system allows it. */
class OpenFileLimitTest {
    @TempDir
    Path dir;

    @Test
    void softLimitIsParsedAndAnUnlimitedOrMissingOneGivesZero() throws IOException {
        assertEquals(1024, read("Max processes  63 63 processes\nMax open files            1024                 524288  files\n"));
        assertEquals(0, read("Max open files            unlimited            unlimited            files\n"));
        assertEquals(0, read(""));
        assertEquals(0, OpenFileLimit.read(dir.resolve("missing")));
    }

    @Test
    void realDiskReportsTheOpenFileLimitOnLinux() {
        assumeTrue(Files.exists(Path.of("/proc/self/limits")), "needs Linux");
        assertTrue(new TimedDisk(new RealDisk(dir)).openFileLimit() > CsvFiles.MAX_OPEN);
    }

    @Test
    void openCsvFilesAreCappedAtAnEighthOfTheProcessLimitWithinFixedBounds() throws IOException {
        assertEquals(CsvFiles.MAX_OPEN, openFiles(256, 300));
        assertEquals(128, openFiles(1024, 300));
        assertEquals(300, openFiles(4096, 300));
        assertEquals(CsvFiles.MAX_OPEN_IF_ALLOWED, openFiles(1_000_000, 600));
    }

    private long read(String limits) throws IOException {
        return OpenFileLimit.read(Files.writeString(dir.resolve("limits"), limits));
    }

    /** After four turns of the sensors. Each gets a column in one of the first three. */
    private static int openFiles(long limit, int sensors) throws IOException {
        MemoryDisk disk = new MemoryDisk() {
            @Override
            public long openFileLimit() {
                return limit;
            }
        };
        StoreFixture f = new StoreFixture(disk, Integer.MAX_VALUE);
        List<String> payloads = new ArrayList<>();
        for (int turn = 0; turn < 4; turn++) {
            for (int s = 0; s < sensors; s++) {
                String payload = StoreFixture.payload("sensor" + s, turn) + (s % 3 == turn ? "|co2_ppm=400" : "");
                payloads.add(payload);
                f.append(payloads.size(), StoreFixture.run(StoreFixture.A, payloads.size(), payload));
            }
            f.commit(payloads.size());
        }
        assertEquals(StoreFixture.expectedCsv(payloads, payloads.size()), f.actualCsv());
        return f.store.openCsvFiles();
    }
}
