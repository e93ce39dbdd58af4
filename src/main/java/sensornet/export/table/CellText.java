package sensornet.export.table;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.Locale;
import sensornet.base.text.UserText;
import sensornet.internal.series.Totals;

/** Numbers, times and users' text for the cells of a table. */
public final class CellText {
    /** More is the noise of a float. */
    private static final int MAX_SIGNIFICANT = 9;
    private static final int MIN_MEAN_DECIMALS = 2;
    /** Beyond this power of ten, a number is written with an exponent. */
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
     * ISO-8601 with the zone's offset.
     *
     * @param withMillis also if they are 0: programs take the form of a column's first time for all
     */
    public static String time(Instant time, ZoneId zone, boolean withMillis) {
        return (withMillis ? MILLIS : SECONDS).format(time.atZone(zone));
    }

    /** The shortest text that has this value; empty if it is none. */
    public static String number(double value) {
        return Double.isFinite(value) ? plain(BigDecimal.valueOf(value)) : "";
    }

    /** With one decimal more than the readings have, and at least two; empty if it is no number. */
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

    /** How many decimals it takes to write the value, but at least {@code least}, and at most about twenty. */
    public static int decimals(double value, int least) {
        return Totals.decimalsOf(value, least);
    }

    /** A cell of a CSV file that stays text: an apostrophe stands before what a spreadsheet would take for a formula. */
    public static String csv(String text) {
        String line = UserText.line(text);
        // Where the list separator is a semicolon, a spreadsheet begins a cell after each.
        String harmless = line.replaceAll("(^|;)(?=[\\s\"]*[=+@-])", "$1'");
        return harmless.matches("[^,;\"]*") ? harmless : '"' + harmless.replace("\"", "\"\"") + '"';
    }
}
