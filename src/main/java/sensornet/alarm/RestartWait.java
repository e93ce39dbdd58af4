package sensornet.alarm;

import java.util.List;
import java.util.Optional;
import sensornet.feed.SensorClock;
import sensornet.internal.series.SilenceLimit;

/**
 * The time that a sensor gets to report after its host or the group was away. The logbook counts how often it was given, so that a host
 * which restarts again and again cannot put a silence off for ever.
 */
record RestartWait(HostPresence presence, Assessment result) {
    static final long REMEMBERED_MS = 15 * Spans.MINUTE;

    private static final long LEAST_MS = 30_000;
    private static final int MOST_TIMES = 2;

    /**
     * A wait that is running, in steady time.
     *
     * @param countedFrom when the logbook has to count it; {@link Now#NEVER} if it need not, or has done so
     */
    private record Wait(long until, long countedFrom) {
    }

    /** Runs the action for a silence that was due at that steady time, unless the sensor still gets time to report. */
    void whenOver(WatchedSeries series, long due, long limitMs, Runnable action) {
        String host = series.owner.host();
        Optional<Wait> wait = after(presence.recordingChanged(), presence.unrecordedMs(), series, due, limitMs);
        if (wait.isEmpty() && presence.isMember(host)) {
            wait = after(presence.came(host), presence.awayMs(host), series, due, limitMs);
        }
        if (wait.isEmpty()) {
            action.run();
        } else {
            result.lookAgainAt(wait.get().until());
            result.whenDue(wait.get().countedFrom(), result::noteRestartWait);
        }
    }

    /** @param back the steady time at which the host or the group came back */
    private Optional<Wait> after(long back, long awayMs, WatchedSeries series, long due, long limitMs) {
        long usual = series.silence().usualMs();
        // Such an absence was told, and has cost a reading. The next one may take a whole interval.
        if (awayMs >= Math.max(RuleParser.MISSING_MS, usual)) {
            long until = back + Math.min(limitMs, Math.max(SilenceLimit.LEAST_MS, usual * 3 / 2));
            return result.isDue(until) ? Optional.empty() : Optional.of(new Wait(until, Now.NEVER));
        }
        long length = Math.max(LEAST_MS, Math.min(RuleParser.MISSING_MS, usual + SensorClock.PUNCTUAL_MS));
        long until = back + Math.min(limitMs, length);
        if (series.lastSign().heard() > back || result.isDue(until)) {
            return Optional.empty();
        }
        List<Long> given = result.book.restartWaits.all().stream().map(entry -> entry.at(result.now)).filter(at -> at >= due).toList();
        if (given.stream().filter(at -> at < back).count() >= MOST_TIMES) {
            return Optional.empty();
        }
        boolean isCounted = given.stream().anyMatch(at -> at >= back);
        // A sensor that reports in the first seconds needs no entry.
        return Optional.of(new Wait(until, isCounted ? Now.NEVER : back + Sample.SETTLE_MS));
    }
}
