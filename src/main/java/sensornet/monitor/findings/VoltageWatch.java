package sensornet.monitor.findings;

import static sensornet.monitor.findings.MachineFindings.attribute;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;
import sensornet.base.host.ToolOutput;
import sensornet.domain.health.Finding;

/**
 * Detects undervoltage on a Raspberry Pi, and remembers it. Not thread-safe.
 *
 * <p>The kernel driver {@code raspberrypi-hwmon} reads and clears the firmware's flag every two seconds, so sysfs shows a dip only for that
 * long and must be polled. The kernel log and {@code vcgencmd} remember dips, but the service's sandbox blocks both. Allowing the device
 * that {@code vcgencmd} uses would give the peer full access to the firmware.
 */
public final class VoltageWatch {
    /** The polling interval, which is half the time for which sysfs shows a voltage dip. */
    public static final long POLL_MS = 1_000;
    /** The firmware's flag bits for current undervoltage (0x1) and earlier undervoltage (0x10000). */
    private static final long UNDERVOLTAGE = 0x1 | 0x10000;

    private final String host;
    private final Optional<Path> flag;
    private boolean wasLow;

    /** Queries the firmware for earlier voltage dips, if this user has permission. This may run {@code vcgencmd}. */
    public VoltageWatch(String host, Path sysfs) {
        this.host = host;
        flag = Stream.ofNullable(sysfs.resolve("class/hwmon").toFile().listFiles()).flatMap(Arrays::stream)
                .filter(chip -> attribute(chip.toPath().resolve("name")).equals("rpi_volt"))
                .map(chip -> chip.toPath().resolve("in0_lcrit_alarm")).findAny();
        String hex = firmwareFlags(sysfs);
        wasLow = hex.matches("\\p{XDigit}{1,8}") && (Long.parseLong(hex, 16) & UNDERVOLTAGE) != 0;
    }

    /** Returns the firmware's throttling flags in hexadecimal, or other text if the firmware cannot be queried. */
    private String firmwareFlags(Path sysfs) {
        if (flag.isPresent()) {
            return ToolOutput.of("vcgencmd", "get_throttled").text().replace("throttled=0x", "");
        }
        // Read get_throttled only on kernels without raspberrypi-hwmon. Newer kernels log a stack trace when it is read.
        Path board = sysfs.resolve("devices/platform/soc"); // Check this first, since Windows rejects the colon in the full path.
        return board.toFile().isDirectory() ? attribute(board.resolve("soc:firmware/get_throttled")) : "";
    }

    /** Returns whether sysfs has the undervoltage flag. If so, call {@link #poll} every {@link #POLL_MS}. */
    public boolean hasFlag() {
        return flag.isPresent();
    }

    public Optional<Finding> poll() {
        wasLow = wasLow || flag.filter(file -> attribute(file).equals("1")).isPresent();
        return !wasLow ? Optional.empty() : Optional.of(Finding.trouble("undervoltage", host,
                "this Raspberry Pi has had undervoltage, which can crash it and damage its SD card",
                "use a stronger power supply or a shorter cable").meaning(host + " may stop monitoring, since it gets too little power"));
    }
}
