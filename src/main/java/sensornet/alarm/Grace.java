package sensornet.alarm;

import java.util.List;
import sensornet.feed.SensorClock;
import sensornet.internal.series.SilenceLimit;

/**
 * The time that a sensor gets to report after its host or the group was away. The logbook counts how often it was given, so that a host
 * which restarts again and again cannot put a silence off for ever.
 */
record Grace(Presence presence, Assessment result) {
    static final long REMEMBERED_MS = 15 * Spans.MINUTE;

    private static final long LEAST_MS = 30_000;
    private static final int MOST_TIMES = 2;

    /** Whether a silence that was due at that steady time has to wait. */
    boolean covers(WatchedSeries series, long due, long limitMs) {
        String host = series.owner.host();
        return covers(presence.recordingChanged(), presence.unrecordedMs(), series, due, limitMs)
                || presence.isMember(host) && covers(presence.came(host), presence.awayMs(host), series, due, limitMs);
    }

    private boolean covers(long back, long awayMs, WatchedSeries series, long due, long limitMs) {
        long usual = series.silence().usualMs();
        // Such an absence was told, and has cost a reading. The next one may take a whole interval.
        if (awayMs >= Math.max(RuleParser.MISSING_MS, usual)) {
            return !result.isDue(back + Math.min(limitMs, Math.max(SilenceLimit.LEAST_MS, usual * 3 / 2)));
        }
        long length = Math.max(LEAST_MS, Math.min(RuleParser.MISSING_MS, usual + SensorClock.PUNCTUAL_MS));
        if (series.lastSign().heard() > back || result.isDue(back + Math.min(limitMs, length))) {
            return false;
        }
        List<Long> given = result.book.graces.all().stream().map(grace -> grace.at(result.now)).filter(at -> at >= due).toList();
        if (given.stream().filter(at -> at < back).count() >= MOST_TIMES) {
            return false;
        }
        // A sensor that reports in the first seconds needs no entry.
        if (given.stream().noneMatch(at -> at >= back) && result.isDue(back + Sample.SETTLE_MS)) {
            result.noteGrace();
        }
        return true;
    }
}
