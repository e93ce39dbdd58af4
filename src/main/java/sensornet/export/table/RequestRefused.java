package sensornet.export.table;

import java.io.IOException;

/** An export or a report cannot be made as it was asked for. The message is one line that says what to change. */
public final class RequestRefused extends IOException {
    private static final long serialVersionUID = 1;
    private static final int MAX_SHOWN = 40;

    public RequestRefused(String message) {
        super(message);
    }

    /** A user's value, fit for a message. */
    public static String shown(String text) {
        String printable = text.replaceAll("\\p{C}", "?");
        return "'" + (printable.length() > MAX_SHOWN ? printable.substring(0, MAX_SHOWN) + "..." : printable) + "'";
    }
}
