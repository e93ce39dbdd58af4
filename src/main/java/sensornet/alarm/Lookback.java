package sensornet.alarm;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.feed.CommittedReading;
import sensornet.feed.ImportedRows;
import sensornet.feed.PastReadings;
import sensornet.internal.quantity.WatchedColumns;

/**
 * Finds in the record what a member would know had it watched all along. That is why timers need no place in the logbook. Each method
 * throws UncheckedIOException if the record cannot be read.
 */
public record Lookback(PastReadings past, ImportedRows imported, SensorNames names) {
    /** So many of a sensor's last rows are read at least, at most, and of all sensors together. */
    static final int LEAST_DEPTH = 32;
    private static final int MOST_DEPTH = 512;
    private static final int ALL_ROWS = 50_000;
    private static final int NARROWER = 8;
    private static final int SORTED = 10_000;

    List<String> sensors() {
        try {
            return past.sensors().stream().sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** How many rows to read of each of so many sensors. Long bursts need many to show their pauses. */
    static int depth(int sensors) {
        return Math.max(LEAST_DEPTH, Math.min(MOST_DEPTH, ALL_ROWS / Math.max(1, sensors)));
    }

    /** The rows that led up to its present value, and the late ones that were recorded last, by time. Imported ones too. */
    List<CommittedReading> lately(String id, int depth, Now now) {
        try {
            List<CommittedReading> recent = past.recent(id, depth, now.wall());
            SortedMap<Alarm.Mark, CommittedReading> rows = new TreeMap<>(Alarm.Mark.ORDER);
            recent.forEach(row -> rows.put(new Alarm.Mark(row.millis(), row.sequence()), row));
            if (!rows.isEmpty()) {
                long present = rows.lastKey().time();
                past.after(id, 0, depth).stream().filter(row -> row.millis() < present)
                        .forEach(row -> rows.put(new Alarm.Mark(row.millis(), row.sequence()), row));
            }
            return List.copyOf(rows.values());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Those in which it has given values lately. */
    Set<String> columns(String id, int depth, Now now) {
        return lately(id, depth, now).stream().flatMap(row -> names.quantities(row).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Which of an id's columns a rule about that quantity watches. */
    List<String> watched(String id, String quantity, Set<String> columns) {
        return watched(names, id, quantity, columns);
    }

    static List<String> watched(SensorNames names, String id, String quantity, Collection<String> columns) {
        return Stream.concat(WatchedColumns.of(quantity, columns).stream(), names.rivals(id, quantity).stream()).distinct().toList();
    }

    boolean isMeasured(CommittedReading row) {
        long time = row.millis();
        return time != CommittedReading.NO_TIME && !imported.contains(row.sensor(), time);
    }

    /** In the order of the record, until the sink returns false. Returns whether it never did. */
    boolean between(String id, long from, long to, Predicate<CommittedReading> sink) {
        try {
            past.between(id, from, to, row -> {
                if (!sink.test(row)) {
                    throw new Enough();
                }
            });
            return true;
        } catch (Enough e) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static final class Enough extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** As {@link #between}, but by time, so that late and imported rows stand where they belong. It sorts spans that fit into memory. */
    boolean inTimeOrder(String id, long from, long to, Predicate<CommittedReading> sink) {
        long span = Math.min(to - from, Spans.DAY);
        for (long start = from; start < to; ) {
            long end = Math.min(to, start + span);
            List<Map.Entry<Long, CommittedReading>> rows = new ArrayList<>();
            boolean fits = between(id, start, end, row -> rows.add(Map.entry(row.millis(), row)) && rows.size() < SORTED);
            if (!fits && span > Spans.MINUTE) {
                span /= NARROWER;
                continue;
            }
            rows.sort(Map.Entry.comparingByKey());
            // What does not fit is a flood, which no logger's file is.
            if (!(fits ? rows.stream().map(Map.Entry::getValue).allMatch(sink) : between(id, start, end, sink))) {
                return false;
            }
            span = rows.size() < SORTED / NARROWER ? Math.min(2 * span, to - from) : span;
            start = end;
        }
        return true;
    }

    /** That column's value as one of the quantity; NaN if the reading lacks it. Every reading has {@link Rule#ANY}. */
    double value(CommittedReading reading, String quantity, String column) {
        double value = column.isEmpty() ? 0 : names.value(reading, column);
        return Double.isFinite(value) ? WatchedColumns.value(quantity, column, value) : Double.NaN;
    }
}
