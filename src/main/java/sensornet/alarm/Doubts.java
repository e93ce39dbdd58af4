package sensornet.alarm;

import java.util.ArrayList;
import java.util.List;

/** The spans of one series that may hold an excursion which nobody has been told of. {@link LateCheck} reads them from the record. */
final class Doubts {
    /** A member that takes no part in deciding keeps a span so long, in case the watcher dies. */
    private static final long KEPT_MS = 3 * Assessment.FLAPPING_MS;
    /** An upload that never pauses is judged after this time all the same. */
    private static final long LONGEST_WAIT_MS = Spans.MINUTE;
    private static final int MOST = 5;

    /** From and to on the sensor's clock, and when it was noted in steady time. */
    private record Doubt(long from, long to, long noted) {
    }

    private final List<Doubt> all = new ArrayList<>(0);
    private long waitingSince;
    private long settled;
    private long notBefore = Now.LONG_AGO;

    /** @param settleMs for how long more rows may follow */
    void add(long from, long to, long now, long settleMs) {
        waitingSince = all.isEmpty() ? now : waitingSince;
        settled = Math.max(settled, now + settleMs);
        Doubt last = all.isEmpty() ? null : all.get(all.size() - 1);
        if (last != null && (now - last.noted() < Assessment.FLAPPING_MS || all.size() == MOST)) {
            all.set(all.size() - 1, new Doubt(Math.min(from, last.from()), Math.max(to, last.to()), last.noted()));
        } else {
            all.add(new Doubt(from, to, now));
        }
    }

    /** The steady time at which to read them; {@link Long#MAX_VALUE} if there is none. */
    long due() {
        return all.isEmpty() ? Long.MAX_VALUE : Math.max(notBefore, Math.min(settled, waitingSince + LONGEST_WAIT_MS));
    }

    /** The steady time at which the oldest was noted. */
    long since() {
        return waitingSince;
    }

    long from() {
        return all.stream().mapToLong(Doubt::from).min().orElseThrow();
    }

    long to() {
        return all.stream().mapToLong(Doubt::to).max().orElseThrow();
    }

    void postpone(long until) {
        notBefore = until;
    }

    /** Nothing is left to tell before that time of the sensor's clock. */
    void resolveBefore(long time) {
        all.removeIf(doubt -> doubt.to() < time);
        all.replaceAll(doubt -> new Doubt(Math.max(time, doubt.from()), doubt.to(), doubt.noted()));
    }

    void expire(long now) {
        if (!all.isEmpty()) {
            all.removeIf(doubt -> now - doubt.noted() > KEPT_MS);
        }
    }
}
