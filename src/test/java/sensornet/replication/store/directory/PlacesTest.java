package sensornet.replication.store.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.replication.store.disk.Disk;
import sensornet.replication.store.disk.DiskFile;

/** A file system that ignores case, as on Windows, macOS and USB sticks. */
class PlacesTest {
    @TempDir
    Path dir;

    /** A directory that has the name of the lock file in capitals looks like that file. */
    @BeforeEach
    void ignoreCase() throws IOException {
        Files.createDirectory(dir.resolve("LOCK"));
    }

    private static void write(Disk disk, String name) throws IOException {
        try (DiskFile file = disk.open(name)) {
            byte[] text = name.getBytes(StandardCharsets.US_ASCII);
            file.append(text, 0, text.length);
        }
    }

    @Test
    void sensorsWhoseIdsDifferOnlyInCaseHaveAFileEach() throws IOException {
        Disk disk = new RealDisk(dir);
        disk.list();
        write(disk, "s1.csv");
        write(disk, "S1.csv");
        write(disk, "s2.csv");
        for (int start = 0; start < 3; start++) {
            assertEquals(List.of("S1.csv", "s1.csv", "s2.csv"), disk.list());
            assertEquals(List.of("S1.csv"), disk.taken(".csv"));
            assertFalse(disk.vacate("S1.csv", "S1.replaced"));
            assertEquals("s1.csv", Files.readString(dir.resolve("s1.csv")));
            assertEquals("S1.csv", Files.readString(dir.resolve("S1.csv.beside")));
            disk = new RealDisk(dir);
        }
    }
}
