package sensornet.monitor.alarm;

import java.util.ArrayList;
import java.util.List;
import sensornet.monitor.alarm.rule.Alarm;
import sensornet.monitor.alarm.rule.Now;
import sensornet.monitor.alarm.rule.Spans;

/** The time spans of one series that may contain an unreported excursion, and so must be read again from the history. */
final class SpansToRecheck {
    /** How long a standby host keeps a span, in case it must take over from the host that raises alarms. */
    private static final long KEPT_MS = 3 * Alarm.FLAPPING_MS;
    /** The longest wait for an upload to finish. After this time, its rows are evaluated even if more keep arriving. */
    private static final long MAX_WAIT_MS = Spans.MINUTE;
    private static final int MAX_SPANS = 5;

    /** {@code from} and {@code to} are on the sensor's clock; {@code noted} is the steady time at which the span was added. */
    private record Span(long from, long to, long noted) {
    }

    private final List<Span> all = new ArrayList<>(0);
    private long waitingSince;
    private long settled;
    private long notBefore = Now.LONG_AGO;

    /** @param settleMs how long to wait for more rows before the span is rechecked */
    void add(long from, long to, long now, long settleMs) {
        waitingSince = all.isEmpty() ? now : waitingSince;
        settled = Math.max(settled, now + settleMs);
        Span last = all.isEmpty() ? null : all.getLast();
        if (last != null && (now - last.noted() < Alarm.FLAPPING_MS || all.size() == MAX_SPANS)) {
            all.set(all.size() - 1, new Span(Math.min(from, last.from()), Math.max(to, last.to()), last.noted()));
        } else {
            all.add(new Span(from, to, now));
        }
    }

    /** Returns the steady time at which to recheck the spans, or {@link Now#NEVER} if there are none. */
    long due() {
        return all.isEmpty() ? Now.NEVER : Math.max(notBefore, Math.min(settled, waitingSince + MAX_WAIT_MS));
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    /** Returns whether any span ends after the given time on the sensor's clock. */
    boolean reachPast(long time) {
        return !isEmpty() && to() > time;
    }

    /** Returns the steady time since which spans have been waiting. */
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

    /** Drops everything before the given time on the sensor's clock, because nothing there is left to report. */
    void resolveBefore(long time) {
        all.removeIf(span -> span.to() < time);
        all.replaceAll(span -> new Span(Math.max(time, span.from()), span.to(), span.noted()));
    }

    void expire(long now) {
        all.removeIf(span -> now - span.noted() > KEPT_MS);
    }
}
