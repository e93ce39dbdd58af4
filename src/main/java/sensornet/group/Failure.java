package sensornet.group;

/**
 * Why a member is taken for failed.
 *
 * @param silentMs for how long it had not answered, if that is known; else 0
 * @param text for the log
 */
public record Failure(Kind kind, long silentMs, String text) {
    public static final Failure KILLED = new Failure(Kind.ENDED, 0, "killed");
    static final Failure REFUSES = new Failure(Kind.ENDED, 0, "its address refuses");
    static final Failure RESTARTED = new Failure(Kind.RESTARTED, 0, "its id came back");
    static final Failure SUSPECTED = new Failure(Kind.SILENT, 0, "suspected by others and silent");
    static final Failure NOT_IN_VIEW = new Failure(Kind.DROPPED, 0, "not in the new view");

    public enum Kind {
        /** Its process has ended. */
        ENDED,
        /** Another process has its id. */
        RESTARTED,
        /** It does not answer. */
        SILENT,
        /** It answers, and stores nothing. */
        STUCK,
        /** The others have given it up, and this peer does not know why. */
        DROPPED,
        OTHER
    }

    static Failure silent(long ms) {
        return new Failure(Kind.SILENT, ms, "silent for " + ms + "ms");
    }

    static Failure stuck(String text) {
        return new Failure(Kind.STUCK, 0, text);
    }

    /** For the public methods of release 0.2.0, which take the text of the log. The protocol does not use it. */
    public static Failure ofText(String text) {
        for (Failure known : new Failure[] {KILLED, REFUSES, RESTARTED, SUSPECTED, NOT_IN_VIEW}) {
            if (known.text.equals(text)) {
                return known;
            }
        }
        if (text.matches("silent for \\d{1,9}ms")) {
            return silent(Long.parseLong(text.replaceAll("\\D", "")));
        }
        return text.startsWith("commits nothing") ? stuck(text) : new Failure(Kind.OTHER, 0, text);
    }

    @Override
    public String toString() {
        return text;
    }
}
