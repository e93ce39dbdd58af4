package sensornet.group;

/**
 * Why a peer enters a phase.
 *
 * @param leader with {@link Kind#OFFER} the id of the leader that made it, else empty
 * @param text for the log
 */
public record PhaseReason(Kind kind, String leader, String text) {
    static final PhaseReason START = new PhaseReason(Kind.START, "", "start");

    /** The reasons that listeners tell apart. */
    public enum Kind {
        /** The process has started. */
        START,
        /** It has taken a leader's offer. */
        OFFER,
        /** The leader holds a round for newcomers. */
        ADMISSION,
        OTHER
    }

    static PhaseReason other(String text) {
        return new PhaseReason(Kind.OTHER, "", text);
    }

    /** For the public methods of release 0.2.0, which take the text of the log. The protocol does not use it. */
    public static PhaseReason ofText(String text) {
        if (text.equals(START.text)) {
            return START;
        }
        if (text.startsWith("to admit")) {
            return new PhaseReason(Kind.ADMISSION, "", text);
        }
        if (text.startsWith("offer of ")) {
            return new PhaseReason(Kind.OFFER, text.replaceAll("^offer of |/.*", ""), text);
        }
        return other(text);
    }

    @Override
    public String toString() {
        return text;
    }
}
