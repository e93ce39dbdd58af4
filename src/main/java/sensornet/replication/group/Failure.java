package sensornet.replication.group;

/**
 * The reason why a member is considered failed.
 *
 * @param silentMs how long the member had not answered, or 0 if unknown
 * @param text the reason as it appears in log messages
 */
public record Failure(Kind kind, long silentMs, String text) {
    public static final Failure KILLED = new Failure(Kind.ENDED, 0, "killed");
    static final Failure REFUSES = new Failure(Kind.ENDED, 0, "its address refuses");
    static final Failure RESTARTED = new Failure(Kind.RESTARTED, 0, "its id came back");
    static final Failure SUSPECTED = new Failure(Kind.SILENT, 0, "suspected by others and silent");
    static final Failure NOT_IN_VIEW = new Failure(Kind.DROPPED, 0, "not in the new view");

    public enum Kind {
        /** The member's process has ended. */
        ENDED,
        /** A new process has the member's id. */
        RESTARTED,
        /** The member does not answer. */
        SILENT,
        /** The member answers, but has stopped storing or committing readings. */
        STUCK,
        /** The other members have removed the member from the view, for a reason unknown to this peer. */
        DROPPED,
        OTHER
    }

    static Failure silent(long ms) {
        return new Failure(Kind.SILENT, ms, "silent for " + ms + "ms");
    }

    static Failure stuck(String text) {
        return new Failure(Kind.STUCK, 0, text);
    }

    @Override
    public String toString() {
        return text;
    }
}
