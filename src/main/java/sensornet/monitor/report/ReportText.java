package sensornet.monitor.report;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import sensornet.base.text.UserText;
import sensornet.monitor.export.CellText;

/** Formats numbers, times and user-supplied text for reports. */
final class ReportText {
    static final String NONE = "–";
    static final DateTimeFormatter WEEKDAY = form("EEE d MMM");
    static final DateTimeFormatter DAY_AND_CLOCK = form("EEE d MMM 'from' HH:mm");
    static final DateTimeFormatter DAY = form("d MMM");
    static final DateTimeFormatter MONTH = form("MMMM uuuu");
    static final DateTimeFormatter CLOCK = form("HH:mm");
    static final DateTimeFormatter MOMENT = form("d MMM HH:mm");
    static final DateTimeFormatter FULL = form("d MMM uuuu HH:mm");
    private static final int MAX_DECIMALS = 4;
    private static final double MAX_PLAIN = 1e12;

    private ReportText() {
    }

    private static DateTimeFormatter form(String pattern) {
        return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH);
    }

    /** Formats a local time. Appends the UTC offset if the time is ambiguous, as in the hour when daylight saving time ends. */
    static String time(long time, ZoneId zone, DateTimeFormatter form) {
        ZonedDateTime local = Instant.ofEpochMilli(time).atZone(zone);
        boolean isAmbiguous = zone.getRules().getValidOffsets(local.toLocalDateTime()).size() > 1;
        return form.format(local) + (isAmbiguous ? " (" + local.getOffset() + ")" : "");
    }

    /** Formats a duration in minutes, rounded to a tenth. A nonzero duration is shown as at least 0.1. */
    static String minutes(long ms) {
        return CellText.number(ms == 0 ? 0 : Math.max(1, Math.round(ms / 6_000.0)) / 10.0);
    }

    /**
     * Formats a value with fixed decimals, so that a column lines up. Uses scientific notation for huge values, and for tiny values that
     * need more than {@link #MAX_DECIMALS}.
     */
    static String fixed(double value, int decimals) {
        if (!Double.isFinite(value)) {
            return NONE;
        }
        BigDecimal rounded = BigDecimal.valueOf(value).setScale(Math.min(decimals, MAX_DECIMALS), RoundingMode.HALF_UP);
        boolean losesDigits = decimals > MAX_DECIMALS && value != 0 && Math.abs(value) < 0.01;
        return losesDigits || Math.abs(value) >= MAX_PLAIN ? String.format(Locale.ROOT, "%.3e", value) : rounded.toPlainString();
    }

    static String count(long count) {
        return String.format(Locale.ENGLISH, "%,d", count);
    }

    /** Formats a count with its noun, such as "1 sensor" or "2 sensors". */
    static String count(long count, String noun) {
        return count(count) + " " + noun + (count == 1 ? "" : "s");
    }

    /** Joins a non-empty list as in "a, b and c". */
    static String listed(List<String> items) {
        int last = items.size() - 1;
        return last == 0 ? items.get(0) : String.join(", ", items.subList(0, last)) + " and " + items.get(last);
    }

    /** Highlights the HTML as a problem, unless it is "0". */
    static String marked(String html) {
        return html.equals("0") ? html : "<b class=\"bad\">" + html + "</b>";
    }

    /** Escapes text for HTML content or a double-quoted attribute. */
    static String html(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;").replace("\"", "&quot;");
    }

    /** Escapes user text and wraps it in {@code <bdi>}, so that right-to-left text cannot reorder the text around it. */
    static String isolated(String text) {
        return "<bdi>" + html(UserText.line(text)) + "</bdi>";
    }
}
