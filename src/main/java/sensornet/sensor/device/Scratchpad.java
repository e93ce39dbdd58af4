package sensornet.sensor.device;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks a 1-Wire probe's nine bytes of memory, which the attribute {@code w1_slave} shows. A shorted data line gives nine zero bytes.
 * They pass the CRC, so the driver reports 0 °C without an error. A real 0 °C always has some bits set.
 */
final class Scratchpad {
    private static final Pattern VALID = Pattern.compile("(?:\\p{XDigit}{2} ){9}: crc=\\p{XDigit}{2} YES\\R.* t=(-?\\d{1,9})");
    private static final String SHORTED = "00 ".repeat(9);

    private Scratchpad() {
    }

    /** Returns the value that the probe has reported, or measures again if that is 0. Both are in thousandths of a degree. */
    static BigDecimal checked(BigDecimal reported, Sysfs.Reader reader, Path chip) throws IOException {
        if (reported.signum() != 0) {
            return reported;
        }
        Path file = chip.resolve("device/w1_slave");
        // If the probe's whole directory is gone, the kernel has just dropped the probe, and the read below fails.
        boolean lacksAttribute = !Files.exists(file) && Files.exists(chip.resolve("name"));
        return lacksAttribute ? reported : millidegrees(reader.read(file));
    }

    static BigDecimal millidegrees(String text) throws IOException {
        if (text.startsWith(SHORTED)) {
            throw new IOException("the probe sends only zero bytes: its data line is shorted to ground, or lacks the pull-up resistor");
        }
        Matcher valid = VALID.matcher(text);
        if (!valid.matches()) {
            throw new IOException("the probe's answer fails the CRC check: check its wiring");
        }
        return new BigDecimal(valid.group(1));
    }
}
