package sensornet.findings;

import static sensornet.findings.MachineFindings.attribute;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;
import sensornet.base.Internal;
import sensornet.base.host.ToolOutput;
import sensornet.internal.health.Finding;

/**
 * Remembers that a Raspberry Pi has had too little voltage. One thread only.
 *
 * <p>The kernel's driver {@code raspberrypi-hwmon} fetches and clears the firmware's flag every two seconds, so sysfs shows each dip,
 * but only for that long. The kernel's log and {@code vcgencmd} remember it. The service's sandbox admits neither, and the device of
 * {@code vcgencmd} would open the whole firmware to the peer.
 */
@Internal
public final class VoltageWatch {
    /** Half the time for which the kernel shows a dip. */
    public static final long LOOK_MS = 1_000;
    /** Bits of the firmware: too little voltage now, and at some earlier time. */
    private static final long UNDERVOLTAGE = 0x1 | 0x10000;

    private final String host;
    private final Optional<Path> flag;
    private boolean wasLow;

    /** Asks the firmware for earlier dips, as far as this user may. That runs a program. */
    public VoltageWatch(String host, Path sysfs) {
        this.host = host;
        flag = Stream.ofNullable(sysfs.resolve("class/hwmon").toFile().listFiles()).flatMap(Arrays::stream)
                .filter(chip -> attribute(chip.toPath().resolve("name")).equals("rpi_volt"))
                .map(chip -> chip.toPath().resolve("in0_lcrit_alarm")).findAny();
        String hex = firmwareFlags(sysfs);
        wasLow = hex.matches("\\p{XDigit}{1,8}") && (Long.parseLong(hex, 16) & UNDERVOLTAGE) != 0;
    }

    /** In hexadecimal digits; any other text if the firmware cannot be asked. */
    private String firmwareFlags(Path sysfs) {
        if (flag.isPresent()) {
            return ToolOutput.of("vcgencmd", "get_throttled").text().replace("throttled=0x", "");
        }
        // The file is for kernels without that driver. Later ones log a stack trace when it is read.
        Path board = sysfs.resolve("devices/platform/soc"); // asked first, since Windows refuses a path with a colon
        return board.toFile().isDirectory() ? attribute(board.resolve("soc:firmware/get_throttled")) : "";
    }

    /** If so, {@link #look} has to be called every {@link #LOOK_MS}. */
    public boolean hasFlag() {
        return flag.isPresent();
    }

    public Optional<Finding> look() {
        wasLow = wasLow || flag.filter(file -> attribute(file).equals("1")).isPresent();
        return !wasLow ? Optional.empty() : Optional.of(Finding.trouble("undervoltage", host,
                "this Raspberry Pi has had undervoltage, which can crash it and damage its SD card",
                "use a stronger power supply or a shorter cable").meaning(host + " may stop monitoring, since it gets too little power"));
    }
}
