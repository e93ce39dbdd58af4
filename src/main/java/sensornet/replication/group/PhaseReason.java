package sensornet.replication.group;

/**
 * The reason why a peer enters a {@link Phase}.
 *
 * @param leader for {@link Kind#OFFER}, the id of the leader that made the offer; otherwise empty
 * @param text the reason as it appears in log messages
 */
public record PhaseReason(Kind kind, String leader, String text) {
    static final PhaseReason START = new PhaseReason(Kind.START, "", "start");

    /** The kinds of reason that listeners need to distinguish. */
    public enum Kind {
        /** The process has started. */
        START,
        /** The peer has accepted a leader's offer to join its group. */
        OFFER,
        /** The leader is running a view change round to admit new members. */
        ADMISSION,
        OTHER
    }

    static PhaseReason other(String text) {
        return new PhaseReason(Kind.OTHER, "", text);
    }

    @Override
    public String toString() {
        return text;
    }
}
