package sensornet.monitor.alarm.judge;

import java.util.ArrayDeque;
import java.util.Deque;
import sensornet.monitor.alarm.rule.Condition;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.Spans;

/**
 * Tracks the fraction of a sliding window in which a temperature was out of range. The window is three times the rule's delay: with
 * {@code for 20m}, 48 bad minutes in the last hour give 0.8. Times are on the internal clock of the owning {@link Judge}.
 */
public final class OutOfRangeRatio {
    public static final int WINDOWS = 3;

    /** Stretches that begin less than {@code windowMs / PARTS} apart are merged, to bound memory. */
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

    /** Returns how far back earlier readings can affect whether the current reading breaks the rule. */
    public static long memoryMs(Rule rule) {
        return (WINDOWS + 1) * rule.forMs() + Spans.MINUTE;
    }

    /** Returns whether the rule can have intermittent excursions. */
    public static boolean appliesTo(Rule rule) {
        return rule.condition() instanceof Condition.Limits && rule.forMs() > 0 && rule.isAboutTemperature();
    }

    /** Records that the sample's out-of-range value held during the given period. */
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

    /** Slides the window to end at the given time, and drops the stretches that have left the window. */
    void moveTo(long time) {
        windowFrom = time - windowMs;
        while (!stretches.isEmpty() && oldest().to() <= windowFrom) {
            badMs -= stretches.remove().badMs();
        }
    }

    /** Returns the out-of-range fraction of the window, from 0 to 1. */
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

    /** Returns the oldest out-of-range stretch in the window, or null if there is none. */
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
