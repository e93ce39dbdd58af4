package sensornet.monitor.report;

import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import sensornet.monitor.export.Intervals;
import sensornet.monitor.export.RequestOptions;
import sensornet.monitor.export.RequestRefused;
import sensornet.monitor.export.SensorChoice;

/**
 * The options of a {@code peer report} request. Times are milliseconds since 1970.
 *
 * @param to the exclusive end of the period
 * @param withFullHash whether to hash the whole history, however long that takes
 * @param fahrenheit whether to show °F, or empty to use the group's setting
 */
public record ReportRequest(SensorChoice choice, long from, long to, ZoneId zone, boolean isCsv, boolean withFullHash,
        Optional<Boolean> fahrenheit) {
    public static final List<String> OPTIONS =
            List.of("sensor", "quantity", "hidden", "month", "from", "to", RequestOptions.ZONE, "format", "full-hash", "unit");
    private static final int MAX_DAYS = 3_700;

    /** Parses the options. The period defaults to the previous calendar month; with only {@code --from}, it ends at {@code now}. */
    public static ReportRequest of(RequestOptions options, long now) throws RequestRefused {
        ZoneId zone = options.zone();
        if (options.has("month") && (options.has("from") || options.has("to"))) {
            throw options.refuse("month", "cannot be combined with --from or --to");
        }
        if (options.has("to") && !options.has("from")) {
            throw options.refuse("to", "needs --from");
        }
        String text = options.text("month", YearMonth.from(Instant.ofEpochMilli(now).atZone(zone)).minusMonths(1).toString());
        if (!text.matches("\\d{4}-(0[1-9]|1[0-2])")) {
            throw options.refuse("month", "must be a year and a month, such as 2026-11");
        }
        YearMonth month = YearMonth.parse(text);
        long from = options.time("from").orElse(beginning(month, zone));
        long to = options.time("to").orElse(options.has("from") ? now : beginning(month.plusMonths(1), zone));
        if (from >= to) {
            throw options.refuse("from", options.has("to") ? "must be before --to (the end time is exclusive)" : "is in the future");
        }
        if (to - from > MAX_DAYS * Intervals.DAY) {
            throw options.refuse("from", "gives a period of more than ten years: choose a shorter one");
        }
        boolean isCsv = options.choice("format", "html", "csv").equals("csv");
        if (isCsv && options.fahrenheit().orElse(false)) {
            throw options.refuse("unit", "applies only to HTML, and a CSV report is always in °C: use export --every 1d --unit F");
        }
        return new ReportRequest(SensorChoice.of(options), from, to, zone, isCsv, options.flag("full-hash"), options.fahrenheit());
    }

    private static long beginning(YearMonth month, ZoneId zone) {
        return month.atDay(1).atStartOfDay(zone).toInstant().toEpochMilli();
    }
}
