package sensornet.monitor.report;

import java.util.List;
import java.util.Optional;
import sensornet.domain.series.SilenceLimit;
import sensornet.monitor.query.Selection.Span;

/**
 * Classifies the gaps of one quantity in a period. A gap beyond the silence limit is a <i>silence</i>, which would have raised an alarm.
 * Shorter gaps are normal for radio sensors, and are totalled separately so that silences stand out.
 */
final class Silences {
    private final ReportPeriod period;
    private final List<Span> service;
    private final long monitoredUntil;
    private boolean hasBegun;
    /** The last reading's time, the time until which its value holds, and the silence limit that applies after it. */
    private long lastReadingAt;
    private long knownUntil;
    private long limitMs = SilenceLimit.MIN_MS;
    private long briefMs;
    private long count;
    private Span longest;

    /**
     * @param service the spans in which the sensor was in service; gaps outside them are ignored
     * @param monitoredUntil the current time, or the earlier time from which no rule monitors the quantity
     * @param hasBegun whether the quantity has a reading before the period; the time before its first reading is not a silence
     */
    Silences(ReportPeriod period, List<Span> service, long monitoredUntil, boolean hasBegun) {
        this.period = period;
        this.service = service;
        this.monitoredUntil = monitoredUntil;
        this.hasBegun = hasBegun;
    }

    /** Adds a reading, with the time until which its value holds and the silence limit that applies after it. */
    void take(long time, long until, long silenceLimitMs) {
        endPause(time);
        hasBegun = true;
        lastReadingAt = time;
        knownUntil = until;
        limitMs = silenceLimitMs;
    }

    /** Classifies the pause after the last reading. {@code next} is the next reading's time, or the end of observation. */
    void endPause(long next) {
        if (next <= knownUntil || !hasBegun) {
            return;
        }
        long end = Math.min(next, monitoredUntil);
        for (Span inService : service) {
            Span pause = new Span(Math.max(lastReadingAt, inService.from()), Math.min(end, inService.to()));
            Span gap = new Span(Math.max(Math.max(pause.from(), knownUntil), period.from()), Math.min(pause.to(), period.to()));
            if (gap.from() < gap.to()) {
                add(gap, length(pause) > limitMs);
            }
        }
    }

    private void add(Span gap, boolean isSilence) {
        if (!isSilence) {
            briefMs += length(gap);
            return;
        }
        count++;
        if (longest == null || length(gap) > length(longest)) {
            longest = gap;
        }
    }

    static long length(Span span) {
        return span.to() - span.from();
    }

    /** Returns the total duration of the gaps that stayed within the silence limit. */
    long briefMs() {
        return briefMs;
    }

    long count() {
        return count;
    }

    Optional<Span> longest() {
        return Optional.ofNullable(longest);
    }
}
