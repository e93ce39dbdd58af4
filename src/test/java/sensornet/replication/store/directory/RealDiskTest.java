package sensornet.replication.store.directory;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.replication.store.disk.DiskFile;

class RealDiskTest {
    /** It is written in pieces, since Java would copy all of it into memory of its own. */
    @Test
    void aLongAppendIsWrittenAsItIs(@TempDir Path dir) throws IOException {
        byte[] content = new byte[1_000_000];
        new Random(1).nextBytes(content);
        try (DiskFile file = new RealDisk(dir).open("f")) {
            file.append(content, 0, 10);
            file.append(content, 10, 700_000);
        }
        assertArrayEquals(Arrays.copyOf(content, 700_010), Files.readAllBytes(dir.resolve("f")));
    }
}
