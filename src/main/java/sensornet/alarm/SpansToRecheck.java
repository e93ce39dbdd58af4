package sensornet.alarm;

import java.util.ArrayList;
import java.util.List;

/** The spans of one series that may hold an excursion which nobody has been told of. They are read from the record. */
final class SpansToRecheck {
    /** A member that takes no part in deciding keeps a span so long, in case the watcher dies. */
    private static final long KEPT_MS = 3 * Alarm.FLAPPING_MS;
    /** An upload that never pauses is judged after this time all the same. */
    private static final long LONGEST_WAIT_MS = Spans.MINUTE;
    private static final int MOST = 5;

    /** From and to on the sensor's clock, and when it was noted in steady time. */
    private record Span(long from, long to, long noted) {
    }

    private final List<Span> all = new ArrayList<>(0);
    private long waitingSince;
    private long settled;
    private long notBefore = Now.LONG_AGO;

    /** @param settleMs for how long more rows may follow */
    void add(long from, long to, long now, long settleMs) {
        waitingSince = all.isEmpty() ? now : waitingSince;
        settled = Math.max(settled, now + settleMs);
        Span last = all.isEmpty() ? null : all.get(all.size() - 1);
        if (last != null && (now - last.noted() < Alarm.FLAPPING_MS || all.size() == MOST)) {
            all.set(all.size() - 1, new Span(Math.min(from, last.from()), Math.max(to, last.to()), last.noted()));
        } else {
            all.add(new Span(from, to, now));
        }
    }

    /** The steady time at which to read them; {@link Now#NEVER} if there is none. */
    long due() {
        return all.isEmpty() ? Now.NEVER : Math.max(notBefore, Math.min(settled, waitingSince + LONGEST_WAIT_MS));
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    /** Whether one ends after that time of the sensor's clock. */
    boolean reachPast(long time) {
        return !isEmpty() && to() > time;
    }

    /** The steady time at which the oldest was noted. */
    long since() {
        return waitingSince;
    }

    long from() {
        return all.stream().mapToLong(Span::from).min().orElseThrow();
    }

    long to() {
        return all.stream().mapToLong(Span::to).max().orElseThrow();
    }

    void postpone(long until) {
        notBefore = until;
    }

    /** Nothing is left to tell before that time of the sensor's clock. */
    void resolveBefore(long time) {
        all.removeIf(span -> span.to() < time);
        all.replaceAll(span -> new Span(Math.max(time, span.from()), span.to(), span.noted()));
    }

    void expire(long now) {
        all.removeIf(span -> now - span.noted() > KEPT_MS);
    }
}
