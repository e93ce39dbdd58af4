package sensornet.report;

import java.util.Arrays;

/**
 * Decides how long each reading of a quantity stands for its value: until the next one, or for one usual interval if the next one is more
 * than three late. The usual interval is judged from the readings on either side, so a sensor may change its pace. Times are milliseconds
 * since 1970, and must not fall.
 */
final class HeldValues {
    /** The intervals on each side of a gap that tell whether it is usual. */
    static final int NEIGHBOURS = 8;
    private static final int MIN_NEIGHBOURS = 3;
    private static final int MISSED = 3;
    /** A change of leader or a slow device is no gap. */
    private static final long MIN_GAP_MS = 60_000;
    /** Radio sensors repeat each message within this time. */
    private static final long BURST_MS = 2_000;
    /** The longest usual interval that is believed of a sensor with hardly any readings. */
    private static final long UNPROVEN_MS = 3_600_000;
    /** A daily reading on the longest day, with some slack. */
    private static final long MAX_HOLD_MS = 26 * 3_600_000L;
    /** A power of two, above the readings on both sides. */
    private static final int RING = 32;

    /** The readings of one time; usually there is one. */
    static final class Held {
        private long time;
        private double sum;
        private int count;
        private double low;
        private double high;

        long time() {
            return time;
        }

        double mean() {
            return sum / count;
        }

        double low() {
            return low;
        }

        double high() {
            return high;
        }
    }

    /** Takes the readings in their order. */
    interface Sink {
        /** @param held valid only during the call */
        void hold(Held held, long until);
    }

    private final Held[] ring = new Held[RING];
    private final long[] intervals = new long[NEIGHBOURS];
    private final Sink sink;
    private long taken;
    private long passed;

    HeldValues(Sink sink) {
        this.sink = sink;
        Arrays.setAll(ring, i -> new Held());
    }

    private Held at(long index) {
        return ring[(int) (index & RING - 1)];
    }

    void add(long time, double value) {
        if (taken == 0 || at(taken - 1).time != time) {
            if (taken - passed > NEIGHBOURS + 1) {
                pass(at(passed + 1).time);
            }
            Held next = at(taken++);
            next.time = time;
            next.sum = 0;
            next.count = 0;
            next.low = value;
            next.high = value;
        }
        Held held = at(taken - 1);
        held.sum += value;
        held.count++;
        held.low = Math.min(held.low, value);
        held.high = Math.max(held.high, value);
    }

    /** @param now the next reading may still come if the last one is recent */
    void finish(long now) {
        while (passed < taken) {
            pass(passed + 1 < taken ? at(passed + 1).time : now > at(passed).time ? now : Long.MAX_VALUE);
        }
    }

    private void pass(long next) {
        Held held = at(passed);
        long until = next;
        if (next > held.time + MIN_GAP_MS) {
            int before = (int) Math.min(NEIGHBOURS, passed);
            int after = (int) Math.max(0, Math.min(NEIGHBOURS, taken - passed - 2));
            long usualBefore = usual(passed - before, before);
            long usualAfter = usual(passed + 1, after);
            long usual = before + after == 0 && passed + 1 < taken ? UNPROVEN_MS : Math.max(usualBefore, usualAfter);
            if (next > held.time + Math.min(MAX_HOLD_MS, MISSED * usual)) {
                long own = before >= MIN_NEIGHBOURS || after == 0 ? usualBefore : usualAfter;
                until = Math.min(next, held.time + (own == 0 ? MIN_GAP_MS : Math.min(MAX_HOLD_MS, own)));
            }
        }
        sink.hold(held, until);
        passed++;
    }

    /** The median of the intervals after reading {@code first}, without those inside bursts; 0 if there are none. */
    private long usual(long first, int count) {
        int inBursts = 0;
        for (int i = 0; i < count; i++) {
            intervals[i] = at(first + i + 1).time - at(first + i).time;
            inBursts += intervals[i] < BURST_MS ? 1 : 0;
        }
        Arrays.sort(intervals, 0, count);
        int from = count - inBursts >= 2 ? inBursts : 0; // a single long one is another gap
        long median = count == 0 ? 0 : intervals[from + (count - from) / 2];
        return count < MIN_NEIGHBOURS ? Math.min(median, UNPROVEN_MS) : median;
    }
}
