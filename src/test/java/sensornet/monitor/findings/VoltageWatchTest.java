package sensornet.monitor.findings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.Needs;

class VoltageWatchTest {
    @TempDir
    Path sysfs;

    @BeforeEach
    void needsColons() {
        Needs.unix("the names of sysfs");
    }

    private Path flagOf(String chip, String value) throws IOException {
        Path directory = Files.createDirectories(sysfs.resolve("class/hwmon/hwmon1"));
        Files.writeString(directory.resolve("name"), chip + "\n");
        return Files.writeString(directory.resolve("in0_lcrit_alarm"), value + "\n");
    }

    @Test
    void undervoltageFindingRemainsAfterTheKernelClearsItsFlag() throws IOException {
        Path flag = flagOf("rpi_volt", "0");
        VoltageWatch watch = new VoltageWatch("attic", sysfs);
        assertTrue(watch.hasFlag());
        assertEquals(Optional.empty(), watch.poll());

        Files.writeString(flag, "1\n");
        assertEquals("undervoltage", watch.poll().orElseThrow().kind());
        Files.writeString(flag, "0\n");
        assertEquals("undervoltage", watch.poll().orElseThrow().kind());
    }

    @Test
    void undervoltageFlagOfANonRaspberryPiChipIsIgnored() throws IOException {
        flagOf("ina226", "1");
        VoltageWatch watch = new VoltageWatch("attic", sysfs);
        assertFalse(watch.hasFlag());
        assertEquals(Optional.empty(), watch.poll());
    }
}
