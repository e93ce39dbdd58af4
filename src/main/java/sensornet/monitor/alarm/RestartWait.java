package sensornet.monitor.alarm;

import java.util.List;
import java.util.Optional;
import sensornet.domain.series.SilenceLimit;
import sensornet.feed.SensorClock;
import sensornet.monitor.alarm.judge.Sample;
import sensornet.monitor.alarm.rule.Now;
import sensornet.monitor.alarm.rule.RuleParser;
import sensornet.monitor.alarm.rule.Spans;

/**
 * Gives a silent sensor a grace period to report after its host or the group returns. The logbook counts these periods, so that a host that
 * keeps restarting cannot postpone a silence alarm forever.
 */
record RestartWait(HostPresence presence, Assessment result) {
    static final long REMEMBERED_MS = 15 * Spans.MINUTE;

    private static final long MIN_WAIT_MS = 30_000;
    private static final int MAX_WAITS = 2;

    /**
     * A running grace period, in steady time.
     *
     * @param countedFrom when to count the period in the logbook, or {@link Now#NEVER} if that is unnecessary or already done
     */
    private record Wait(long until, long countedFrom) {
    }

    /** Runs the action for a silence alarm that was due at the given steady time, unless the sensor is in a grace period. */
    void whenOver(WatchedSeries series, long due, long limitMs, Runnable action) {
        String host = series.owner.host();
        Optional<Wait> wait = after(presence.recordingChanged(), presence.unrecordedMs(), series, due, limitMs);
        if (wait.isEmpty() && presence.isMember(host)) {
            wait = after(presence.joinedAt(host), presence.awayMs(host), series, due, limitMs);
        }
        if (wait.isEmpty()) {
            action.run();
        } else {
            result.lookAgainAt(wait.get().until());
            result.whenDue(wait.get().countedFrom(), result::noteRestartWait);
        }
    }

    /** Returns the running grace period, if any, after the host or the group returned at the steady time {@code returnedAt}. */
    private Optional<Wait> after(long returnedAt, long awayMs, WatchedSeries series, long due, long limitMs) {
        long usual = series.silence().usualMs();
        // The host or group was down long enough to raise its own alarm and to miss a reading. The sensor's next reading may be a whole
        // interval away, so allow a longer wait.
        if (awayMs >= Math.max(RuleParser.MISSING_MS, usual)) {
            long until = returnedAt + Math.min(limitMs, Math.max(SilenceLimit.MIN_MS, usual * 3 / 2));
            return result.isDue(until) ? Optional.empty() : Optional.of(new Wait(until, Now.NEVER));
        }
        long length = Math.clamp(usual + SensorClock.PUNCTUAL_MS, MIN_WAIT_MS, RuleParser.MISSING_MS);
        long until = returnedAt + Math.min(limitMs, length);
        if (series.lastSign().heard() > returnedAt || result.isDue(until)) {
            return Optional.empty();
        }
        List<Long> given = result.book.restartWaits.all().stream().map(entry -> entry.at(result.now)).filter(at -> at >= due).toList();
        if (given.stream().filter(at -> at < returnedAt).count() >= MAX_WAITS) {
            return Optional.empty();
        }
        boolean isCounted = given.stream().anyMatch(at -> at >= returnedAt);
        // Count the wait only after a few seconds, so that a sensor that reports promptly causes no logbook entry.
        return Optional.of(new Wait(until, isCounted ? Now.NEVER : returnedAt + Sample.SETTLE_MS));
    }
}
