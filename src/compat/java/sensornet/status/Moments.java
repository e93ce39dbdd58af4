package sensornet.status;

import java.time.Instant;

/** @deprecated the class of release 0.2.0; use {@link sensornet.query.Moments} */
@Deprecated
public final class Moments {
    private Moments() {
    }

    public static Instant parse(String name, String text) {
        return sensornet.query.Moments.parse(name, text);
    }
}
