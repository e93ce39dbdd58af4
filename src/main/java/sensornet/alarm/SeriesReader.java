package sensornet.alarm;

import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import sensornet.csvfile.DamagedFile;
import sensornet.feed.CommittedReading;
import sensornet.internal.quantity.ColumnMeaning;
import sensornet.internal.series.HeldState;
import sensornet.internal.series.IntervalEstimator;

/** Reads the past of watched series from the record. A file that cannot be read must not keep new readings, or others, from ringing. */
final class SeriesReader {
    private static final long TROUBLE_MS = Spans.HOUR;
    private static final long RETRY_MS = 2_000;
    /** The start of an excursion is looked for in ever longer spans, until one holds this many readings. */
    private static final int ENOUGH = 2_000;
    private static final int WIDENINGS = 5;
    private static final int WIDER = 8;
    private static final int MOST_REPLAYED = 500_000;
    /** So many rows are read to learn silence limits: in one step, of all sensors together, and of each at least. */
    private static final long LEARNED_A_STEP = IntervalEstimator.MOST_ROWS;
    private static final long ALL_LEARNED = 2_000_000;
    private static final long LEAST_LEARNED = 1_000;

    final Lookback lookback;
    /** The series that were filled with less than a week of their rows, and the mean time between those. */
    private final Map<WatchedSeries, Long> unlearned = new LinkedHashMap<>();
    /** By id, a read that has failed. A start leaves old rows unread, so the alarms are often the first to meet damage in them. */
    private final Map<String, Supplier<?>> failed = new LinkedHashMap<>();
    private long retryAt = Now.NEVER;
    private String trouble;
    private long troubleEnds = Now.LONG_AGO;

    SeriesReader(Lookback lookback) {
        this.lookback = lookback;
    }

    <T> T orElse(Supplier<T> fromRecord, Supplier<T> without, Now now) {
        try {
            return fromRecord.get();
        } catch (UncheckedIOException e) {
            trouble = e.getCause() instanceof DamagedFile
                    ? "a damaged CSV file could not be read, which may delay alarms; the host rebuilds it from its journal automatically"
                    : "the history cannot be read (" + e.getCause().getMessage() + "), so alarm delays start over: run peer verify";
            troubleEnds = now.steady() + TROUBLE_MS;
            return without.get();
        }
    }

    /** The same for a read that only looks, and that {@link #repaired} may therefore repeat. */
    private <T> T orElse(String id, Supplier<T> fromRecord, Supplier<T> without, Now now) {
        return orElse(fromRecord, () -> {
            failed.putIfAbsent(id, fromRecord);
            retryAt = Math.min(retryAt, now.steady() + RETRY_MS);
            return without.get();
        }, now);
    }

    /** The ids whose past can be read again. Only the very read that failed shows that: the rest of a damaged file may be sound. */
    List<String> repaired(Now now) {
        if (now.steady() < retryAt) {
            return List.of();
        }
        List<String> ids = failed.keySet().stream().filter(id -> orElse(() -> failed.get(id).get() != null, () -> false, now)).toList();
        ids.forEach(failed::remove);
        retryAt = failed.isEmpty() ? Now.NEVER : now.steady() + RETRY_MS;
        troubleEnds = failed.isEmpty() ? Now.LONG_AGO : troubleEnds;
        return ids;
    }

    /** The steady time at which {@link #repaired} should be asked. */
    long retryAt() {
        return retryAt;
    }

    /** Null unless reading the record has failed lately. */
    String trouble(Now now) {
        return now.steady() < troubleEnds ? trouble : null;
    }

    /** The ids in the record. */
    List<String> ids(Now now) {
        return orElse(lookback::sensors, List::of, now);
    }

    /** See {@link Lookback#lately}. */
    List<CommittedReading> lately(String id, int depth, Now now) {
        return orElse(id, () -> lookback.lately(id, depth, now), List::of, now);
    }

    /** Gives a new series its last rows. They count as having arrived at that steady time. */
    void fill(WatchedSeries series, List<CommittedReading> rows, long arrived, Now now) {
        List<CommittedReading> measured = rows.stream().filter(lookback::isMeasured).toList();
        series.owner.recall(series, measured, arrived, now);
        if (measured.isEmpty()) {
            rows.stream().filter(row -> !Double.isNaN(series.owner.value(row, series))).findAny()
                    .ifPresent(row -> series.noteImportedOnly());
            return;
        }
        long spanMs = measured.get(measured.size() - 1).millis() - measured.get(0).millis();
        if (rows.size() >= Lookback.LEAST_DEPTH && spanMs < IntervalEstimator.MEMORY_MS) {
            unlearned.put(series, spanMs / measured.size());
        }
    }

    /** Reads the last week of some series of these ids, so that neither a start nor a new rule forgets their routine gaps. */
    void learn(Map<String, WatchedId> ids, Now now) {
        long each = Math.max(LEAST_LEARNED, Math.min(LEARNED_A_STEP, ALL_LEARNED / Math.max(1, ids.size())));
        Iterator<Map.Entry<WatchedSeries, Long>> waiting = unlearned.entrySet().iterator();
        for (long rows = 0; rows < LEARNED_A_STEP && waiting.hasNext(); waiting.remove()) {
            Map.Entry<WatchedSeries, Long> next = waiting.next();
            WatchedSeries series = next.getKey();
            long span = Math.min(IntervalEstimator.MEMORY_MS + Spans.DAY, each * next.getValue());
            if (series.newest() != null && span > 0 && ids.get(series.owner.id) == series.owner) {
                IntervalEstimator estimator = new IntervalEstimator();
                if (orElse(series.owner.id, () -> replay(series, series.newest().time() - span, sample -> {
                    estimator.take(sample.time());
                    return true;
                }), () -> false, now)) {
                    series.learn(estimator);
                }
                rows += span / next.getValue();
            }
        }
    }

    /** Whether another {@link #learn} has more to read. */
    boolean isLearning() {
        return !unlearned.isEmpty();
    }

    /**
     * Hands over the measured values from that time of the sensor's clock up to the newest, until the sink returns false.
     *
     * @return false if it stopped early, which it also does in a span so full that it would hold up all other alarms
     * @throws UncheckedIOException the record cannot be read
     */
    boolean replay(WatchedSeries series, long from, Predicate<Sample> sink) {
        Sample newest = series.newest();
        int[] rows = {0};
        HeldState state = new HeldState(ColumnMeaning.of(series.column));
        return lookback.inTimeOrder(series.owner.id, from, newest.time() + 1, row -> {
            long time = row.millis();
            double value = state.next(time, series.owner.value(row, series));
            boolean counts = !Double.isNaN(value) && !lookback.imported().contains(row.sensor(), time)
                    && (time < newest.time() || row.sequence() < newest.sequence());
            return ++rows[0] <= MOST_REPLAYED
                    && (!counts || sink.test(new Sample(row.sequence(), time, value, series.toSteady(time), newest.arrived(), false)));
        }) && sink.test(newest);
    }

    /**
     * The judge that ends with the newest value. At worst it knows nothing before that.
     *
     * @param alarmFrom on the sensor's clock, when an alarm began that is still open; {@link Now#NEVER} if none is
     */
    Judge judge(WatchedSeries series, Rule rule, long alarmFrom, Now now) {
        return orElse(series.owner.id, () -> replayed(series, rule, alarmFrom, now), Optional::<Judge>empty, now).orElseGet(() -> {
            Judge judge = new Judge(rule, now);
            judge.take(series.newest(), Long.MAX_VALUE);
            return judge;
        });
    }

    private Optional<Judge> replayed(WatchedSeries series, Rule rule, long alarmFrom, Now now) {
        long newest = series.newest().time();
        long standsMs = series.standsMs(now);
        long span = newest - Math.min(alarmFrom, newest) + Judge.memoryMs(rule);
        boolean mayWiden = true;
        for (int i = 0; span > 0; i++) {
            Judge judge = new Judge(rule, now);
            LongSummaryStatistics times = new LongSummaryStatistics();
            boolean isWhole = replay(series, newest - span, sample -> {
                times.accept(sample.time());
                judge.noteAlarm(sample.time() >= alarmFrom);
                judge.take(sample, standsMs);
                return true;
            });
            boolean mayBeLonger = times.getCount() == 1 || (judge.present() != null && judge.present().first().time() == times.getMin());
            boolean looksFurtherBack = mayBeLonger && mayWiden && times.getCount() < ENOUGH && i != WIDENINGS;
            if (isWhole && !looksFurtherBack) {
                return Optional.of(judge);
            }
            mayWiden = isWhole;
            span = isWhole ? span * WIDER : span / (WIDER * WIDER);
        }
        return Optional.empty();
    }
}
