package sensornet.cli;

import java.time.Instant;
import sensornet.base.text.MomentText;

/** A duration in place of a time means so long ago. The command works it out, so that peers of any release get a time. */
public final class RelativeTime {
    private RelativeTime() {
    }

    /** The time in ISO 8601 for a duration with a unit. Any other text, and null, comes back as it is. */
    public static String resolve(String text, Instant now) {
        return text == null ? null : MomentText.ago(text, now).map(Instant::toString).orElse(text);
    }
}
