package sensornet.cli;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** A duration in place of a time means so long ago. The command works it out, so that peers of any release get a time. */
public final class RelativeTime {
    private static final Duration LONGEST = Duration.ofDays(100 * 366);

    private RelativeTime() {
    }

    /** The time in ISO 8601 for a duration with a unit. Any other text, and null, comes back as it is. */
    public static String resolve(String text, Instant now) {
        if (text == null || !text.matches(".*[dhms]")) {
            return text;
        }
        try {
            return now.minus(Durations.parse(text, LONGEST)).truncatedTo(ChronoUnit.SECONDS).toString();
        } catch (IllegalArgumentException e) {
            return text; // whoever reads the time refuses it
        }
    }
}
