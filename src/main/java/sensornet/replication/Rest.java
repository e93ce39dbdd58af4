package sensornet.replication;

import sensornet.replication.group.GroupView;
import sensornet.replication.group.Phase;

/**
 * How long the timer may rest between two ticks. Each wake-up costs a small board processor time, and most peers are in a calm view
 * most of the time. Short deadlines begin with a message, a broken link or an answer of the disk. So when none of these has come for
 * a while, all deadlines that are left are long, and may pass {@link #LONG_MS} late.
 */
final class Rest {
    private static final long SHORT_MS = 25;
    /** Well below what {@code PauseAwareClock} takes for a pause. */
    private static final long LONG_MS = 200;
    private static final long CALM_AFTER_MS = 5_000;

    private long stirredAt;
    private volatile long ms = SHORT_MS;

    /** Something happened that may have begun a deadline. Call with the monitor held. */
    void stir(long now) {
        stirredAt = now;
    }

    /** Call after each event, with the monitor held. */
    void settle(GroupView group) {
        boolean calm = (group.phase() == Phase.MEMBER || group.phase() == Phase.LEADER) && group.ordering()
                && group.now() - stirredAt >= CALM_AFTER_MS;
        ms = calm ? Math.max(SHORT_MS, Math.min(LONG_MS, group.settings().heartbeatIntervalMs() / 4)) : SHORT_MS;
    }

    /** Milliseconds. Any thread. */
    long ms() {
        return ms;
    }
}
