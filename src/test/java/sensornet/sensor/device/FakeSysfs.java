package sensornet.sensor.device;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import sensornet.Needs;

/** A tree as Linux shows it in {@code /sys}: devices hang in the hierarchy of the hardware, buses and classes link there. */
public final class FakeSysfs {
    final Path root;

    public FakeSysfs(Path root) {
        Needs.linux("sysfs");
        this.root = root;
    }

    /**
     * An IIO device at that address of an I2C bus.
     *
     * @param attributes names and texts, by turns; the kernel ends each text with a line feed
     * @return its directory as a user names it, on the bus
     */
    public Path iio(int number, String address, String name, String... attributes) {
        Path dir = directory(root.resolve("devices/platform/soc/i2c-1/" + address + "/iio:device" + number));
        write(dir, "name", name);
        write(dir, attributes);
        return link(root.resolve("bus/iio/devices/iio:device" + number), dir);
    }

    /** A hwmon chip whose hardware is called {@code device}. */
    public Path hwmon(int number, String device, String name, String... attributes) {
        Path hardware = directory(root.resolve("devices/platform/" + device));
        Path dir = directory(hardware.resolve("hwmon/hwmon" + number));
        write(dir, "name", name);
        write(dir, attributes);
        link(dir.resolve("device"), hardware);
        return link(root.resolve("class/hwmon/hwmon" + number), dir);
    }

    /** Adds a 1-Wire probe that answers at once. Returns its directory in hwmon. */
    public Path probe(int number, String serial, int millidegrees) {
        Path chip = hwmon(number, serial, WiredProbes.CHIP);
        measure(chip, millidegrees);
        return chip;
    }

    /** Sets the temperature of a healthy 1-Wire probe. */
    public static void measure(Path probe, int millidegrees) {
        write(probe, "device/w1_slave", w1Slave("00 00 4b 46 7f ff 0c 10 c8", "YES", millidegrees), "temp1_input", "" + millidegrees);
    }

    /** Shorts the probe's data line to ground. The driver then reports 0 without an error, because nine zero bytes pass the CRC. */
    public static void shortCircuit(Path probe) {
        write(probe, "device/w1_slave", w1Slave("00 00 00 00 00 00 00 00 00", "YES", 0), "temp1_input", "0");
    }

    /** Returns the text of the attribute {@code w1_slave}. The bytes need not match the temperature. */
    static String w1Slave(String bytes, String verdict, int millidegrees) {
        return bytes + " : crc=" + bytes.substring(bytes.length() - 2) + " " + verdict + "\n" + bytes + " t=" + millidegrees;
    }

    /** The same as kernels before 3.15 had it: the attributes are with the hardware. */
    Path oldHwmon(int number, String device, String name, String... attributes) {
        Path hardware = directory(root.resolve("devices/platform/" + device));
        write(hardware, "name", name);
        write(hardware, attributes);
        Path dir = directory(hardware.resolve("hwmon/hwmon" + number));
        link(dir.resolve("device"), hardware);
        return link(root.resolve("class/hwmon/hwmon" + number), dir);
    }

    public static void write(Path dir, String... attributes) {
        try {
            for (int i = 0; i < attributes.length; i += 2) {
                Files.writeString(dir.resolve(attributes[i]), attributes[i + 1] + "\n");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** An attribute whose every read fails with EIO, as that of a chip that does not answer: real, by the kernel's help. */
    public static void eio(Path dir, String attribute) {
        replace(dir.resolve(attribute), Path.of("/proc/self/mem"));
    }

    /** An attribute whose read hangs in the kernel until somebody writes into the file. */
    public static void hanging(Path dir, String attribute) {
        try {
            Files.deleteIfExists(dir.resolve(attribute));
            Process process = new ProcessBuilder("mkfifo", dir.resolve(attribute).toString()).start();
            if (process.waitFor() != 0) {
                throw new AssertionError("mkfifo failed");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Unplugs it: the link of the bus and the directory are gone. */
    public static void remove(Path link) {
        try {
            Path dir = link.toRealPath();
            Files.delete(link);
            Files.move(dir, dir.resolveSibling("gone-" + dir.getFileName()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void replace(Path file, Path target) {
        try {
            Files.deleteIfExists(file);
            Files.createSymbolicLink(file, target);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path directory(Path dir) {
        try {
            return Files.createDirectories(dir);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path link(Path link, Path target) {
        directory(link.getParent());
        replace(link, link.getParent().relativize(target));
        return link;
    }
}
