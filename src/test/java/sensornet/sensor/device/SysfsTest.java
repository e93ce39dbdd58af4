package sensornet.sensor.device;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.Needs;

class SysfsTest {
    @TempDir
    Path dir;

    @Test
    void aLinkToTheRootIsWithoutAName() throws IOException {
        Needs.unix("symbolic links");
        Path link = Files.createSymbolicLink(dir.resolve("device"), dir.getRoot());
        String name = Sysfs.realName(link);
        Files.delete(link); // JUnit warns of what leads out of its directory
        assertEquals("", name);
    }

    @Test
    void aLinkIsCalledAsWhatItLeadsTo() throws IOException {
        Needs.unix("symbolic links");
        Files.createDirectories(dir.resolve("hardware"));
        Path link = Files.createSymbolicLink(dir.resolve("device"), dir.resolve("hardware"));
        assertEquals("hardware", Sysfs.realName(link));
    }
}
