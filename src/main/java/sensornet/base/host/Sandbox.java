package sensornet.base.host;

import java.util.regex.Pattern;
import sensornet.base.Internal;

/** The limits of the systemd unit. What fails because of them works in the owner's terminal, so a message has to name them. */
@Internal
public final class Sandbox {
    /** Set by the unit. */
    private static final String VARIABLE = "SENSORNET_SANDBOX";
    private static final Pattern SYMPTOM = Pattern.compile("(?i)permission|not permitted|denied|read-only|no such file|not found"
            + "|does not exist|(cannot|can't|could not|unable to|failed to) open|no new privileges|sudo:|exit code 12[67]|/tmp/|/dev/");
    /** Where the system does not speak English, every failure of a file or a program may be one. */
    private static final Pattern FILE_OR_PROGRAM = Pattern.compile("(^|[ '(])/\\w|exit code");

    private Sandbox() {
    }

    /** To be appended to a failure of unknown cause; empty outside the unit. */
    public static String hint() {
        return System.getenv(VARIABLE) == null ? "" : "; the service's sandbox may be the cause (user sensornet, working directory /,"
                + " read-only files, a /tmp of its own, few devices): see 'The sandbox' in operate.md";
    }

    /** The failure, with the hint if it looks like one that the sandbox causes. Null stays null. */
    public static String explain(String failure) {
        return failure != null && !hint().isEmpty() && looksLikeSandbox(failure) ? failure + hint() : failure;
    }

    private static boolean looksLikeSandbox(String failure) {
        return SYMPTOM.matcher(failure).find() || (FILE_OR_PROGRAM.matcher(failure).find() && SystemFailure.isTranslated());
    }
}
