package sensornet.sensor.guard;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import sensornet.base.ThisRelease;

/** When this program was built. This is the time of its git commit, so that builds of the same commit are equal. */
public final class BuildTime {
    private BuildTime() {
    }

    /** The time; null if it is not known, as in a build without Maven. */
    public static Instant get() {
        return parse(ThisRelease.time());
    }

    static Instant parse(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException e) {
            return null;
        }
    }
}
