package sensornet.monitor.export;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.Locale;
import sensornet.base.text.UserText;

/** Formats numbers, times and user-supplied text for the cells of a table. */
public final class CellText {
    /** The limit on a mean's significant digits, beyond which decimals would be floating-point noise. */
    private static final int MAX_SIGNIFICANT = 9;
    private static final int MIN_MEAN_DECIMALS = 2;
    /** A number with more decimals or trailing zeros than this is written with an exponent. */
    private static final int MAX_PLAIN = 20;
    private static final DateTimeFormatter SECONDS = withFraction(0);
    private static final DateTimeFormatter MILLIS = withFraction(3);

    private CellText() {
    }

    private static DateTimeFormatter withFraction(int digits) {
        return new DateTimeFormatterBuilder().appendPattern("uuuu-MM-dd'T'HH:mm:ss")
                .appendFraction(ChronoField.NANO_OF_SECOND, digits, 9, true).appendOffsetId().toFormatter(Locale.ROOT);
    }

    /**
     * Formats a time as ISO-8601 with the zone's offset.
     *
     * @param withMillis whether to write the milliseconds even if they are 0, since programs infer a column's format from its first value
     */
    public static String time(Instant time, ZoneId zone, boolean withMillis) {
        return (withMillis ? MILLIS : SECONDS).format(time.atZone(zone));
    }

    /** Formats the value without trailing zeros after the point, or returns "" if it is NaN or infinite. */
    public static String number(double value) {
        return Double.isFinite(value) ? plain(BigDecimal.valueOf(value)) : "";
    }

    /**
     * Rounds a mean to one decimal more than the readings have, within {@link #MAX_SIGNIFICANT} digits, but to at least two decimals.
     * Returns "" if the mean is not finite.
     */
    public static String mean(double mean, int decimalsOfReadings) {
        if (!Double.isFinite(mean)) {
            return "";
        }
        BigDecimal exact = BigDecimal.valueOf(mean);
        int decimals = Math.min(decimalsOfReadings + 1, MAX_SIGNIFICANT - exact.precision() + exact.scale());
        return plain(exact.setScale(Math.max(MIN_MEAN_DECIMALS, decimals), RoundingMode.HALF_UP));
    }

    private static String plain(BigDecimal number) {
        BigDecimal shortest = number.stripTrailingZeros();
        return Math.abs(shortest.scale()) > MAX_PLAIN ? shortest.toString() : shortest.toPlainString();
    }

    /** Escapes text for a CSV cell. Puts an apostrophe before anything that a spreadsheet would interpret as a formula. */
    public static String csv(String text) {
        String line = UserText.line(text);
        // In some locales a spreadsheet starts a new cell after each semicolon, so a formula can begin there too.
        String harmless = line.replaceAll("(^|;)(?=[\\s\"]*[=+@-])", "$1'");
        return harmless.matches("[^,;\"]*") ? harmless : '"' + harmless.replace("\"", "\"\"") + '"';
    }
}
