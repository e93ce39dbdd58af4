package sensornet.monitor.export;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import sensornet.base.text.DurationText;
import sensornet.domain.quantity.TemperatureScale;

/**
 * The parsed options of {@code peer export}. Times are milliseconds since 1970.
 *
 * @param from the start time, or empty to start at the first reading
 * @param to the exclusive end time, or empty to continue through the last reading
 * @param everyMs the length of the aggregation interval, or 0 to export individual readings
 */
public record ExportRequest(SensorChoice choice, OptionalLong from, OptionalLong to, long everyMs, List<Statistic> statistics, ZoneId zone,
        boolean isXlsx, boolean fahrenheit) {
    public static final List<String> OPTIONS =
            List.of("sensor", "quantity", "hidden", "from", "to", "every", "stat", RequestOptions.ZONE, "format", "unit");

    public static ExportRequest of(RequestOptions options) throws RequestRefused {
        OptionalLong from = options.time("from");
        OptionalLong to = options.time("to");
        if (from.orElse(Long.MIN_VALUE) >= to.orElse(Long.MAX_VALUE)) {
            throw options.refuse("from", "must be before --to, which is exclusive");
        }
        if (options.has("stat") && !options.has("every")) {
            throw options.refuse("stat", "needs intervals: add --every, such as --every 1h");
        }
        return new ExportRequest(SensorChoice.of(options), from, to, options.has("every") ? every(options) : 0, statistics(options),
                options.zone(), options.choice("format", "csv", "xlsx").equals("xlsx"), options.fahrenheit().orElse(false));
    }

    private static long every(RequestOptions options) throws RequestRefused {
        String text = options.text("every", "");
        String rule = "must be a duration such as 30s, 15m, 1h or 1d: less than a day, or up to 366 whole days";
        try {
            long length = DurationText.millis(DurationText.parse(text));
            if (length < 1 || (length > Intervals.DAY && length % Intervals.DAY != 0)) {
                throw options.refuse("every", rule);
            }
            return length;
        } catch (IllegalArgumentException e) {
            throw options.refuse("every", rule);
        }
    }

    private static List<Statistic> statistics(RequestOptions options) throws RequestRefused {
        List<Statistic> statistics = new ArrayList<>();
        for (String word : (options.has("stat") ? String.join(",", options.all("stat")) : "mean").split(",", -1)) {
            statistics.add(Arrays.stream(Statistic.values()).filter(known -> known.word().equals(word.strip())).findAny()
                    .orElseThrow(() -> options.refuse("stat", "must be a comma-separated list of mean, time-mean, min, max or count")));
        }
        return statistics.stream().distinct().toList();
    }

    long start() {
        return from.orElse(Long.MIN_VALUE);
    }

    long end() {
        return to.orElse(Long.MAX_VALUE);
    }

    TemperatureScale scale() {
        return fahrenheit ? TemperatureScale.F : TemperatureScale.C;
    }
}
