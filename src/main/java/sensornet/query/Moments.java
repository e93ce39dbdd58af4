package sensornet.query;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import sensornet.base.text.MomentText;

/** Parses times from users: ISO-8601, in UTC if it has no zone. A day means its beginning, and a duration so long ago. */
public final class Moments {
    private Moments() {
    }

    /** @throws IllegalArgumentException with one line that names the parameter */
    public static Instant parse(String name, String text) {
        return parse(name, text, ZoneOffset.UTC);
    }

    /** The same with another zone for times that name none. */
    public static Instant parse(String name, String text, ZoneId zone) {
        return MomentText.parse(name, text, zone, Instant.now());
    }
}
