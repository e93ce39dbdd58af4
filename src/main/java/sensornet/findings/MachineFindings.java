package sensornet.findings;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.Optional;
import sensornet.base.Internal;
import sensornet.base.host.ToolOutput;
import sensornet.internal.health.Finding;

/** What is wrong with the computer itself. A running peer reports it, and {@code doctor} looks also where none runs. */
@Internal
public final class MachineFindings {
    /** Bits of a Raspberry Pi's firmware: too little voltage now, and at some time since the boot. */
    private static final long UNDERVOLTAGE = 0x1 | 0x10000;

    private MachineFindings() {
    }

    /** @param built when this program was made; null if that is unknown */
    public static Optional<Finding> clock(String host, Instant now, Instant built) {
        return built == null || !now.isBefore(built) ? Optional.empty() : Optional.of(Finding.trouble("clock_unset", host,
                host + ": the clock says " + LocalDate.ofInstant(now, ZoneOffset.UTC) + ", which is before this program was made",
                "sudo timedatectl set-ntp true"));
    }

    /** Kernels differ in where they show it. Only the firmware's word remembers a dip that is over. */
    public static Optional<Finding> power(String host, Path sysfs) {
        String flags = attribute(sysfs.resolve("devices/platform/soc/soc:firmware/get_throttled"));
        boolean isLow = isUndervoltage(flags);
        for (File chip : Objects.requireNonNullElse(sysfs.resolve("class/hwmon").toFile().listFiles(), new File[0])) {
            if (attribute(chip.toPath().resolve("name")).equals("rpi_volt")) {
                isLow |= attribute(chip.toPath().resolve("in0_lcrit_alarm")).equals("1")
                        || isUndervoltage(ToolOutput.of("vcgencmd", "get_throttled").text().replace("throttled=0x", ""));
            }
        }
        return !isLow ? Optional.empty() : Optional.of(Finding.trouble("undervoltage", host,
                host + ": this Raspberry Pi has had undervoltage, which stops it and damages its card",
                "use a stronger power supply or a shorter cable"));
    }

    private static boolean isUndervoltage(String hex) {
        return hex.matches("\\p{XDigit}{1,8}") && (Long.parseLong(hex, 16) & UNDERVOLTAGE) != 0;
    }

    /** Of sysfs; empty if there is none. */
    public static String attribute(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            return "";
        }
    }
}
