package sensornet.mdns;

/**
 * Decides when this host answers for the group's name. The leader answers at once. Each other one waits according
 * to its rank, and keeps quiet if it hears an answer meanwhile. So the name survives a leader that is dead and not yet removed,
 * or that runs without {@code --mdns}. Pure; times are monotonic milliseconds.
 */
final class ResponseScheduler {
    static final long NEVER = Long.MAX_VALUE;
    static final long PER_RANK_MS = 200;
    /** Bounds what a flood of questions makes this host send. */
    static final long MIN_GAP_MS = 50;

    /** In the view, from 0; -1 without a view. */
    private int rank = -1;
    private long due = NEVER;
    private long nextAllowed = Long.MIN_VALUE;

    /** A new view is a reason to announce the name: the host that had it may be gone. */
    void onView(int newRank, long now) {
        rank = newRank;
        due = NEVER;
        onQuestion(now);
    }

    void onQuestion(long now) {
        if (rank >= 0) {
            due = Math.min(due, Math.max(nextAllowed, now + rank * PER_RANK_MS));
        }
    }

    /** A stranger who probes waits less long than a member of a high rank. */
    void onProbe(long now) {
        due = Math.min(due, Math.max(nextAllowed, now));
    }

    void onAnswerOfAnother() {
        if (rank != 0) {
            due = NEVER;
        }
    }

    /** When to answer, or {@link #NEVER}. */
    long due() {
        return due;
    }

    /** Whether to answer now. */
    boolean takeTurn(long now) {
        if (now < due) {
            return false;
        }
        due = NEVER;
        nextAllowed = now + MIN_GAP_MS;
        return true;
    }
}
