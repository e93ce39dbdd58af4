package sensornet.alarm;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Says for which share of the recent time a temperature was bad. The window is three times as long as the rule's delay: under
 * {@code for 20m}, 48 bad minutes in the last hour are a share of 0.8. Times are on the own clock of the {@link Judge} that uses it.
 */
final class OutOfRangeRatio {
    static final int WINDOWS = 3;

    /** Stretches that begin within such a part of the window are joined, which bounds memory. */
    private static final int PARTS = 256;

    record Stretch(Sample first, long from, long to, long badMs, double worst) {
    }

    private final Deque<Stretch> stretches = new ArrayDeque<>(2);
    private final Rule rule;
    private final long windowMs;
    private long windowFrom;
    private long badMs;

    OutOfRangeRatio(Rule rule) {
        this.rule = rule;
        this.windowMs = WINDOWS * rule.forMs();
    }

    /** That bad reading stood for this time. */
    void add(Sample sample, long from, long to) {
        Stretch last = stretches.peekLast();
        if (last != null && (last.to() == from || from - last.from() < windowMs / PARTS)) {
            stretches.removeLast();
            stretches.add(new Stretch(last.first(), last.from(), to, last.badMs() + to - from, rule.worse(last.worst(), sample.value())));
        } else {
            stretches.add(new Stretch(sample, from, to, to - from, sample.value()));
        }
        badMs += to - from;
    }

    /** Lets the window end at that time, and forgets what lies before it. */
    void moveTo(long time) {
        windowFrom = time - windowMs;
        while (!stretches.isEmpty() && oldest().to() <= windowFrom) {
            badMs -= stretches.remove().badMs();
        }
    }

    /** From 0 to 1. */
    double fraction() {
        if (isEmpty()) {
            return 0;
        }
        long beforeWindowMs = Math.min(oldest().badMs(), Math.max(0, windowFrom - oldest().from()));
        return (badMs - beforeWindowMs) / (double) windowMs;
    }

    boolean isEmpty() {
        return stretches.isEmpty();
    }

    /** Null if nothing in the window was bad. */
    Stretch oldest() {
        return stretches.peek();
    }

    double worst() {
        return stretches.stream().mapToDouble(Stretch::worst).reduce(Double.NaN, rule::worse);
    }

    long longestGoodMs() {
        long longest = 0;
        long end = Long.MAX_VALUE;
        for (Stretch stretch : stretches) {
            longest = Math.max(longest, stretch.from() - end);
            end = stretch.to();
        }
        return longest;
    }

    void clear() {
        stretches.clear();
        badMs = 0;
    }
}
