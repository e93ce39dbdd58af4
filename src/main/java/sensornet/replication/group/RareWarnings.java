package sensornet.replication.group;

/** Limits how often a line is logged, whatever other peers do. Guarded by the GroupView monitor. */
final class RareWarnings {
    private final long everyMs;
    private long nextAt;

    RareWarnings(long everyMs) {
        this.everyMs = everyMs;
    }

    /** Whether a line may be logged now; if so, it counts as logged. */
    boolean allows(long now) {
        if (now < nextAt) {
            return false;
        }
        nextAt = now + everyMs;
        return true;
    }
}
