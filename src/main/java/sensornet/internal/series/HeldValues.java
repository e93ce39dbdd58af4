package sensornet.internal.series;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.function.LongFunction;
import sensornet.internal.quantity.ColumnMeaning;
import sensornet.internal.series.LatestProbeValues.Standing;

/**
 * Decides how long each reading of a quantity stands for its value: until the next one, or for one interval if a gap
 * longer than its {@link SilenceLimit} follows. Times are milliseconds since 1970, and must not fall.
 */
public final class HeldValues {
    /** A daily reading on the longest day, with some slack. */
    private static final long MAX_HOLD_MS = 26 * 3_600_000L;
    /** A door may stay shut over the holidays, but a dead contact must show in a month's report. */
    private static final long MAX_STATE_MS = 7 * 24 * 3_600_000L;
    /** A power of two, above the readings on both sides. */
    private static final int RING = 256;

    /** The readings of one time, and the values of other probes that stand beside them; usually there is one. */
    public static final class Held {
        private long time;
        private double sum;
        private int count;
        private double low;
        private double high;
        private double last;
        /** The last reading of its device that has confirmed it as a state. */
        private long confirmed;
        private List<Standing> standing;
        private long silenceLimitMs;

        private void include(double value) {
            sum += value;
            count++;
            low = Math.min(low, value);
            high = Math.max(high, value);
        }

        /** Includes the earlier values of other probes, if they stand for as long as this reading does. */
        private void includeOtherProbes(long until) {
            for (Standing other : standing) {
                if (other.time() < time && other.countsUpTo(until)) {
                    include(other.value());
                }
            }
        }

        /** Two probes that take turns halve the pauses. A longer pause is no gap while one of them keeps its own pace. */
        private boolean hasLivingProbeUpTo(long end) {
            return !standing.isEmpty() && standing.stream().anyMatch(each -> each.countsUpTo(end));
        }

        /** For how long the sensor could be silent after it without an alarm. */
        public long silenceLimitMs() {
            return silenceLimitMs;
        }

        public double last() {
            return last;
        }

        public long time() {
            return time;
        }

        public double mean() {
            return sum / count;
        }

        public double low() {
            return low;
        }

        public double high() {
            return high;
        }
    }

    /** Takes the readings in their order. */
    public interface Sink {
        /** @param held valid only during the call */
        void hold(Held held, long until);
    }

    private final Held[] ring = new Held[RING];
    private final ColumnMeaning meaning;
    private final LongFunction<SilenceLimit.Terms> terms;
    private final Sink sink;
    private final IntervalEstimator estimator = new IntervalEstimator();
    private final HeldState state;
    private long taken;
    private long passed;
    /** The longest of the last pauses that were no gap, and the time in shorter ones since. */
    private long interval;
    private long sinceInterval;
    private boolean awaitsUpload;

    /** @param terms what the sensor's rules said at each time */
    public HeldValues(ColumnMeaning meaning, LongFunction<SilenceLimit.Terms> terms, Sink sink) {
        this.terms = terms;
        state = new HeldState(meaning);
        this.meaning = meaning;
        this.sink = sink;
        Arrays.setAll(ring, i -> new Held());
    }

    private Held at(long index) {
        return ring[(int) (index & RING - 1)];
    }

    /** @param value NaN for a reading of the device that lacks this quantity */
    public void add(long time, double value) {
        add(time, value, List.of());
    }

    /** The same for a sensor that may have several probes, with what {@link LatestProbeValues#take} has returned for this reading. */
    public void add(long time, double value, List<Standing> standing) {
        double confirmed = state.next(time, value);
        if (Double.isNaN(value)) {
            if (!Double.isNaN(confirmed) && time - at(taken - 1).confirmed <= MAX_STATE_MS) {
                at(taken - 1).confirmed = time;
            }
            return;
        }
        if (taken == 0 || at(taken - 1).time != time) {
            if (taken - passed > Gaps.NEIGHBOURS + 1) {
                pass(at(passed + 1).time);
            }
            Held next = at(taken++);
            next.time = time;
            next.confirmed = time;
            next.sum = 0;
            next.count = 0;
            next.low = value;
            next.high = value;
        }
        Held held = at(taken - 1);
        held.include(value);
        held.last = value;
        held.standing = standing;
    }

    /**
     * Nothing can be added after this.
     *
     * @param now the next reading may still come if the last one is recent
     * @param mayUpload the time after the last reading is no gap before the sensor would ring, since a logger may still hold those rows
     */
    public void finish(long now, boolean mayUpload) {
        awaitsUpload = mayUpload;
        while (passed < taken) {
            pass(timeOfNextReading(now));
        }
        Arrays.fill(ring, null); // a report keeps hundreds of these
    }

    /** No reading follows the last one, so its pause lasts until now. If it is not in the past, it gets the longest pause that counts. */
    private long timeOfNextReading(long now) {
        if (passed + 1 < taken) {
            return at(passed + 1).time;
        }
        long last = at(passed).time;
        return now > last ? now : last + MAX_STATE_MS;
    }

    /** Hands the oldest waiting reading to the sink. The reading after it has the time {@code next}. */
    private void pass(long next) {
        Held held = at(passed);
        long length = next - held.time;
        int before = (int) Math.min(Gaps.NEIGHBOURS, passed);
        int after = (int) Math.max(0, Math.min(Gaps.NEIGHBOURS, taken - passed - 2));
        IntToLongFunction pauses = k -> k == 0 ? length : pause(k);
        boolean missedThree = taken == 1 || (Gaps.isGap(pauses, before, after) && !held.hasLivingProbeUpTo(next));
        if (missedThree && isIntervalOfSlowerPace(pauses, before, after)) {
            interval = pause(-1);
        }
        estimator.take(held.time);
        SilenceLimit limit = estimator.limit().under(terms.apply(held.time));
        boolean mayStillBeUploaded = awaitsUpload && passed + 1 == taken && length <= limit.millis();
        boolean isGap = limit.isGap(length, missedThree) && !mayStillBeUploaded;
        long most = longestHold(length, isGap, limit, before, after);
        if (held.confirmed > held.time) {
            most = held.confirmed - held.time + Math.max(most, MAX_HOLD_MS);
        }
        if (!isGap && !missedThree) {
            learnInterval(length);
        }
        long until = held.time + Math.min(length, most);
        held.includeOtherProbes(until);
        held.silenceLimitMs = limit.millis();
        sink.hold(held, until);
        passed++;
    }

    /** For how long the reading may stand for its value, if a pause of that length follows it. */
    private long longestHold(long length, boolean isGap, SilenceLimit limit, int before, int after) {
        if (limit.terms().setMs() > 0) { // the owner has said how long the sensor may be silent
            return isGap ? Math.min(limit.millis(), oneInterval(after)) : length;
        }
        if (!isGap && length <= MAX_HOLD_MS) {
            return length;
        }
        return isStateThatReportsChanges(before, after) ? MAX_STATE_MS : Math.min(MAX_HOLD_MS, oneInterval(after));
    }

    /**
     * Whether {@link #interval} was learned before the sensor became faster. After a logger's rows it is still 15 minutes, say, and a
     * reading that stood for so long would cover a gap of four.
     */
    private boolean isIntervalOfSlowerPace(IntToLongFunction pauses, int before, int after) {
        if (before == 0 || interval <= UsualInterval.MISSED * pause(-1)) {
            return false;
        }
        boolean isOlderThanNeighbours = sinceInterval >= at(passed).time - at(passed - before).time;
        return (isOlderThanNeighbours && interval >= pauses.applyAsLong(0)) || Gaps.isBesideSlowerPace(pauses, before, after);
    }

    private void learnInterval(long length) {
        sinceInterval += length;
        if (sinceInterval >= interval) {
            interval = length;
            sinceInterval = 0;
        }
    }

    private long pause(int offset) {
        return at(passed + offset + 1).time - at(passed + offset).time;
    }

    private long oneInterval(int after) {
        if (interval > 0) {
            return interval;
        }
        return after > 1 ? Math.min(pause(1), pause(2)) : Gaps.LEAST_MS;
    }

    /** Its silence means that nothing has changed. A contact that is polled mostly repeats its value, and has gaps like any sensor. */
    private boolean isStateThatReportsChanges(int before, int after) {
        if (!KindEvidence.canBeState(meaning)) {
            return false;
        }
        int changes = 0;
        int repeats = 0;
        long counted = at(passed - before).time;
        for (long i = passed - before + 1; i < Math.min(taken, passed + after + 2); i++) {
            if (!KindEvidence.isBit(at(i).last)) {
                return false;
            }
            boolean isChange = Double.compare(at(i - 1).last, at(i).last) != 0;
            if (isChange || at(i).time - counted > HeldState.REPEAT_MS) {
                changes += isChange ? 1 : 0;
                repeats += isChange ? 0 : 1;
                counted = at(i).time;
            }
        }
        return 2 * changes > repeats;
    }
}
