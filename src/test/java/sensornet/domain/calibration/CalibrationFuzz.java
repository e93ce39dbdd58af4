package sensornet.domain.calibration;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import sensornet.domain.quantity.TemperatureScale;

/** Fuzz target: offset, due date and certificate, between bars. They are refused in one line, or read back the same. */
public final class CalibrationFuzz {
    private CalibrationFuzz() {
    }

    public static void fuzzerTestOneInput(byte[] input) {
        String[] typed = (new String(input, UTF_8) + "||").split("\\|", -1);
        Calibration read;
        try {
            read = new CalibrationChange(typed[0], typed[1], typed[2]).appliedTo(Calibration.none("a"), TemperatureScale.C);
        } catch (IllegalArgumentException e) {
            if (!e.getMessage().startsWith("the ") || e.getMessage().lines().count() != 1) {
                throw new AssertionError(e);
            }
            return;
        }
        Calibration again = new CalibrationChange(read.offset().map(BigDecimal::toPlainString).orElse(""),
                read.due().map(LocalDate::toString).orElse(""), null).appliedTo(read, TemperatureScale.C);
        if (!again.equals(read)) {
            throw new AssertionError(read + " is read back as " + again);
        }
    }

    public static List<byte[]> seeds() {
        return Stream.of("-0,4|2027-03-01|K-17", "+.9 °F", "50K||", "|2028-02-29").map(text -> text.getBytes(UTF_8)).toList();
    }
}
