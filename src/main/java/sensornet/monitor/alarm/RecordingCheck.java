package sensornet.monitor.alarm;

import sensornet.monitor.alarm.book.LogbookEntry;
import sensornet.monitor.alarm.rule.Alarm;
import sensornet.monitor.alarm.rule.Lookback;
import sensornet.monitor.alarm.rule.Now;
import sensornet.monitor.alarm.rule.Spans;
import sensornet.monitor.alarm.rule.Wording;

/** Raises an alarm when the group records nothing, because it has no quorum or no sensor is reporting. */
final class RecordingCheck {
    static final long MIN_OUTAGE_MS = 2 * Spans.MINUTE;
    static final String RULE = "group records nothing";

    private final HostPresence presence;
    private final Lookback lookback;
    private final WatchList watched;
    private String lastSensor;
    /** The steady time of the newest reading from any sensor. */
    private long lastHeard = Now.LONG_AGO;
    private long lastSequence;
    /** The cached silence limit of {@link #lastSensor}, or 0 if it is not computed yet. */
    private long silenceLimitMs;
    private boolean isAwaited;

    RecordingCheck(HostPresence presence, Lookback lookback, WatchList watched) {
        this.watched = watched;
        this.presence = presence;
        this.lookback = lookback;
    }

    /** Notes a reading, and returns whether it may end an open alarm. */
    boolean take(String sensor, long sequence, long heard) {
        if (heard < lastHeard) {
            return false;
        }
        lastSensor = sensor;
        lastHeard = heard;
        lastSequence = sequence;
        silenceLimitMs = 0;
        return isAwaited;
    }

    /**
     * @param explainedFrom the latest steady time at which a missing host left or a monitored sensor reported. If all readings stopped
     *     around then, a missing-host or silence alarm covers the outage, so no idle alarm is raised.
     */
    void run(Assessment result, boolean hasChannel, long explainedFrom) {
        long changed = presence.recordingChanged();
        if (hasChannel) {
            if (presence.isRecording()) {
                result.whenDue(Math.max(lastHeard, changed) + MIN_OUTAGE_MS, () -> checkIdle(result, explainedFrom));
            } else {
                result.whenDue(changed + MIN_OUTAGE_MS,
                        () -> found(result, Alarm.Kind.QUORUM, changed, "too few hosts are running for its --quorum"));
            }
            // Poll, because readings may resume and stop again without waking the watcher.
            result.lookAgainAt(result.now.steady() + MIN_OUTAGE_MS);
        }
        for (LogbookEntry<Alarm> open : result.open(Alarm.Kind.QUORUM)) {
            if (presence.isRecording()) {
                recovered(result, open, Math.max(changed, result.since(open)));
            }
        }
        isAwaited = false;
        for (LogbookEntry<Alarm> open : result.open(Alarm.Kind.IDLE)) {
            if (lastHeard >= open.at(result.now)) {
                recovered(result, open, lastHeard);
            } else {
                isAwaited = true;
            }
        }
    }

    /** Call this only after {@link #MIN_OUTAGE_MS} without a reading, because it reads the history to find the last sensor's interval. */
    private void checkIdle(Assessment result, long explainedFrom) {
        long changed = presence.recordingChanged();
        long limitMs = silenceLimitMs(result.now);
        long raiseAt = Math.max(lastHeard, changed) + limitMs;
        result.lookAgainAt(raiseAt);
        boolean hasAlarmOfItsOwn = explainedFrom != Now.LONG_AGO && explainedFrom >= lastHeard - limitMs;
        if (result.isDue(raiseAt) && !hasAlarmOfItsOwn) {
            found(result, Alarm.Kind.IDLE, lastSensor == null ? changed : lastHeard, "no sensor reports");
        }
    }

    boolean isIdle(Now now) {
        long silence = now.steady() - Math.max(lastHeard, presence.recordingChanged());
        return silence >= MIN_OUTAGE_MS && silence >= silenceLimitMs(now);
    }

    private long silenceLimitMs(Now now) {
        if (silenceLimitMs == 0 && lastSensor != null) {
            silenceLimitMs = watched.reader.orElse(() -> watched.allowedSilenceMs(lastSensor,
                    lookback.recentRows(lastSensor, Lookback.depth(1), now).stream().filter(lookback::isMeasured).toList()),
                    () -> MIN_OUTAGE_MS, now); // If the history is unreadable, an early alarm is better than none.
        }
        return silenceLimitMs;
    }

    /**
     * Adds the alarm. Its id includes the start time, to distinguish two outages with no reading in between. The time is rounded so that
     * members usually agree on the id.
     */
    private void found(Assessment result, Alarm.Kind kind, long since, String why) {
        result.found(result.alarm(Alarm.Source.builtIn(kind, RULE, ""),
                lastSequence + " " + result.now.toWall(since) / MIN_OUTAGE_MS, since,
                Alarm.Evidence.NONE, Wording.of("The group has recorded nothing since " + result.clock(since) + ": " + why)));
    }

    private static void recovered(Assessment result, LogbookEntry<Alarm> open, long at) {
        result.recovered(open, at, Alarm.Evidence.NONE, Wording.of("The group records again after " + result.lasted(open, at)));
    }
}
