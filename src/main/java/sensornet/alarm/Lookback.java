package sensornet.alarm;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import sensornet.feed.CommittedReading;
import sensornet.feed.ImportedRows;
import sensornet.feed.PastReadings;
import sensornet.internal.quantity.ColumnMeaning;
import sensornet.internal.quantity.WatchedColumns;
import sensornet.internal.series.HeldState;
import sensornet.internal.series.Rhythm;

/**
 * Finds in the record what a member would know had it watched all along. That is why timers need no place in the logbook. Each method
 * throws UncheckedIOException if the record cannot be read.
 */
public record Lookback(PastReadings past, ImportedRows imported, SensorNames names) {
    /** So many of a sensor's last rows are read at least, at most, and of all sensors together. */
    static final int LEAST_DEPTH = 32;
    private static final int MOST_DEPTH = 512;
    private static final int ALL_ROWS = 50_000;
    /** The start of an excursion is looked for in ever longer spans, until one holds this many readings. */
    private static final int ENOUGH = 2_000;
    private static final int WIDENINGS = 5;
    private static final int WIDER = 8;
    private static final int MOST_REPLAYED = 500_000;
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
                span /= WIDER;
                continue;
            }
            rows.sort(Map.Entry.comparingByKey());
            // What does not fit is a flood, which no logger's file is.
            if (!(fits ? rows.stream().map(Map.Entry::getValue).allMatch(sink) : between(id, start, end, sink))) {
                return false;
            }
            span = rows.size() < SORTED / WIDER ? Math.min(2 * span, to - from) : span;
            start = end;
        }
        return true;
    }

    /** That column's value as one of the quantity; NaN if the reading lacks it. Every reading has {@link Rule#ANY}. */
    double value(CommittedReading reading, String quantity, String column) {
        double value = column.isEmpty() ? 0 : names.value(reading, column);
        return Double.isFinite(value) ? WatchedColumns.value(quantity, column, value) : Double.NaN;
    }

    /**
     * Hands over a track's measured values from that time of the sensor's clock up to its newest, until the sink returns false.
     *
     * @return false if it stopped early, which it also does in a span so full that it would hold up all other alarms
     */
    boolean replay(Track track, long from, Predicate<Sample> sink) {
        Sample newest = track.newest;
        AtomicInteger rows = new AtomicInteger();
        HeldState state = new HeldState(ColumnMeaning.of(track.column));
        return inTimeOrder(track.owner.id, from, newest.time() + 1, row -> {
            long time = row.millis();
            double value = state.next(time, value(row, track.rules.quantity(), track.column));
            boolean counts = !Double.isNaN(value) && !imported.contains(row.sensor(), time)
                    && (time < newest.time() || row.sequence() < newest.sequence());
            return rows.incrementAndGet() <= MOST_REPLAYED && (!counts || sink.test(new Sample(row.sequence(), time, value,
                    newest.heard() - (newest.time() - time), newest.arrived(), false)));
        }) && sink.test(newest);
    }

    /** What a track would have learned in that time before its newest value. */
    Rhythm rhythm(Track track, long spanMs) {
        Rhythm rhythm = new Rhythm();
        return replay(track, track.newest.time() - spanMs, sample -> {
            rhythm.take(sample.time());
            return true;
        }) ? rhythm : track.rhythm;
    }

    /**
     * The judge that ends with the track's newest value.
     *
     * @param alarmFrom on the sensor's clock, when an alarm began that is still open; {@link Long#MAX_VALUE} if none is
     */
    Judge judge(Track track, Rule rule, long alarmFrom, Now now) {
        Sample newest = track.newest;
        long standsMs = track.standsMs(now);
        long span = Math.max(rule.memoryMs(), alarmFrom <= newest.time() ? newest.time() - alarmFrom + Judge.RELAPSE_MS : 0);
        boolean mayWiden = true;
        for (int i = 0; span > 0; i++) {
            Judge judge = new Judge(rule, now);
            LongSummaryStatistics times = new LongSummaryStatistics();
            boolean isWhole = replay(track, newest.time() - span, sample -> {
                times.accept(sample.time());
                judge.hasAlarm(sample.time() >= alarmFrom);
                judge.take(sample, standsMs);
                return true;
            });
            boolean mayBeLonger = times.getCount() == 1 || judge.present() != null && judge.present().first().time() == times.getMin();
            if (isWhole && (!mayBeLonger || !mayWiden || times.getCount() >= ENOUGH || i == WIDENINGS)) {
                return judge;
            }
            mayWiden = isWhole;
            span = isWhole ? span * WIDER : span / (WIDER * WIDER);
        }
        return judgeNewest(track, rule, now);
    }

    /** One that knows nothing before the track's newest value. */
    static Judge judgeNewest(Track track, Rule rule, Now now) {
        Judge judge = new Judge(rule, now);
        judge.take(track.newest, Long.MAX_VALUE);
        return judge;
    }
}
