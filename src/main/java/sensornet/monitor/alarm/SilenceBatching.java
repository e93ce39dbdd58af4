package sensornet.monitor.alarm;

import java.util.List;
import sensornet.monitor.alarm.book.LogbookEntry;
import sensornet.monitor.alarm.rule.Alarm;
import sensornet.monitor.alarm.rule.Now;
import sensornet.monitor.alarm.rule.Spans;

/**
 * Batches the alarms of sensors that fall silent together into one message. When a radio receiver fails, its sensors raise their alarms,
 * and later recover, at different times. This class decides how long each message may wait for the other sensors. The last sensor's message
 * has nothing to wait for, so it is sent at once, together with the waiting messages.
 */
final class SilenceBatching {
    private static final long MAX_WAIT_MS = 10 * Spans.MINUTE;
    /** How many other sensors must be about to raise an alarm before the first message is delayed. Fewer may be coincidence. */
    private static final int MIN_OTHER_SENSORS = 2;

    private final WatchList watched;
    private final Assessment result;
    private final Now now;
    /** The series that are at least halfway to their silence limit, and the open silence alarms. Both are computed lazily. */
    private List<WatchedSeries> overdue;
    private List<LogbookEntry<Alarm>> silent;

    SilenceBatching(WatchList watched, Assessment result) {
        this.watched = watched;
        this.result = result;
        this.now = result.now;
    }

    /** Returns how many ms a new alarm's message may wait for other sensors that are about to raise a silence alarm, or 0. */
    long forAlarm(Alarm alarm) {
        if (!alarm.source().isSilence()) {
            return 0;
        }
        if (overdue == null) {
            overdue = watched.activeSeries().stream()
                    .filter(series -> isAlive(series, 0) && !isAlive(series, now.steady() - series.newest().heard())).toList();
        }
        boolean follows = silent().stream().anyMatch(open -> now.steady() - open.at(now) < MAX_WAIT_MS);
        long waitMs = follows ? MAX_WAIT_MS : batchWaitMs(alarm);
        int needed = follows ? 1 : MIN_OTHER_SENSORS;
        return overdue.stream().filter(series -> !isAlive(series, waitMs)).map(series -> series.owner.sensor()).distinct().limit(needed)
                .count() == needed ? waitMs : 0;
    }

    /** Returns how many ms an all-clear may wait for other sensors that fell silent at about the same time, or 0. */
    long forAllClear(Alarm ending) {
        return !ending.source().isSilence() ? 0 : silent().stream().map(LogbookEntry::value)
                .filter(other -> Math.abs(other.since() - ending.since()) <= Math.min(other.lastedMs(), 2 * MAX_WAIT_MS))
                .mapToLong(SilenceBatching::batchWaitMs).max().orElse(0);
    }

    /**
     * Returns how long to wait for other sensors: half as long as the silence before the alarm, up to {@link #MAX_WAIT_MS}. An alarm is
     * raised after two or three reporting intervals, so half of the silence covers at least one interval.
     */
    private static long batchWaitMs(Alarm raised) {
        return Math.min(MAX_WAIT_MS, raised.lastedMs() / 2);
    }

    private boolean isAlive(WatchedSeries series, long inMs) {
        return series.isAlive(new Now(now.steady() + inMs, now.wall() + inMs));
    }

    private List<LogbookEntry<Alarm>> silent() {
        if (silent == null) {
            silent = result.book.raised.all().stream()
                    .filter(open -> open.value().source().isSilence() && !result.isEnding(open.value())).toList();
        }
        return silent;
    }
}
