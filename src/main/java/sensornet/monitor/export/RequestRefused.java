package sensornet.monitor.export;

import java.io.IOException;

/** Thrown if an export or report cannot be produced as requested. The message is one line that tells the user what to change. */
public final class RequestRefused extends IOException {
    private static final long serialVersionUID = 1;
    private static final int MAX_SHOWN = 40;

    public RequestRefused(String message) {
        super(message);
    }

    /** Quotes user input for an error message, replacing control characters and truncating long text. */
    public static String shown(String text) {
        String printable = text.replaceAll("\\p{C}", "?");
        return "'" + (printable.length() > MAX_SHOWN ? printable.substring(0, MAX_SHOWN) + "..." : printable) + "'";
    }
}
