package sensornet.cli.common;

import java.time.Instant;
import sensornet.base.text.MomentText;

/** Converts a duration such as "7d" to the time that long ago. The client does this, so it works with peers of any release. */
public final class RelativeTime {
    private RelativeTime() {
    }

    /** Returns {@code now} minus the duration, in ISO 8601. Returns the text unchanged if it is null or not a duration with a unit. */
    public static String resolve(String text, Instant now) {
        return text == null ? null : MomentText.ago(text, now).map(Instant::toString).orElse(text);
    }
}
