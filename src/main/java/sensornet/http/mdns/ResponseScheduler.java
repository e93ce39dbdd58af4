package sensornet.http.mdns;

/**
 * Decides when this host answers for the group's name. The leader answers at once. Every other member waits according to its rank, and
 * stays silent if it receives an answer meanwhile. So the name still resolves if the leader has failed but is still in the view, or runs
 * without {@code --mdns}. This class does no I/O and is not thread-safe. Times are monotonic milliseconds.
 */
final class ResponseScheduler {
    static final long NEVER = Long.MAX_VALUE;
    static final long PER_RANK_MS = 200;
    /** The minimum time between answers, which limits the traffic that a flood of queries can cause. */
    static final long MIN_GAP_MS = 50;

    /** This host's position in the view, where the leader is 0, or -1 if there is no view. */
    private int rank = -1;
    private long due = NEVER;
    private long nextAllowed = Long.MIN_VALUE;

    /** Schedules an announcement after a view change, because the host that answered for the name may be gone. */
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

    /**
     * Schedules an immediate answer to a host that is checking whether the name is free. If this member waited its turn, as it does for
     * ordinary queries, that host might take the name in the meantime.
     */
    void onProbe(long now) {
        due = Math.min(due, Math.max(nextAllowed, now));
    }

    void onMemberAnswer() {
        if (rank != 0) {
            due = NEVER;
        }
    }

    /** Returns the time at which the next answer is due, or {@link #NEVER}. */
    long due() {
        return due;
    }

    /** Returns whether an answer is due, and if so treats it as sent. */
    boolean takeTurn(long now) {
        if (now < due) {
            return false;
        }
        due = NEVER;
        nextAllowed = now + MIN_GAP_MS;
        return true;
    }
}
