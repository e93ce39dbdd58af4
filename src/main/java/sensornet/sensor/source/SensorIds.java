package sensornet.sensor.source;

import java.nio.charset.StandardCharsets;
import sensornet.model.payload.Ids;

/** Checks ids of sensors, peers and groups that come from users; {@link Ids} has the rule. */
public final class SensorIds {
    /** The rule in words, for messages. */
    public static final String RULE = "1-64 of A-Z a-z 0-9 . _ -, starting with a letter or digit";

    private SensorIds() {
    }

    public static boolean isValid(String id) {
        return Ids.isId(id) && !isDevice(id);
    }

    /**
     * Returns the id if it is valid.
     *
     * @param what the noun of the message, such as "sensor id"
     * @throws IllegalArgumentException with one line that says the rule
     */
    public static String check(String what, String id) {
        if (isValid(id)) {
            return id;
        }
        if (isDevice(id)) {
            throw new IllegalArgumentException(what + " " + Texts.shown(id) + " is a device name on Windows: choose another");
        }
        throw new IllegalArgumentException(what + " " + Texts.shown(id) + " must be " + RULE);
    }

    /**
     * A valid id that is as similar to the text as possible: forbidden characters become dashes, and a text that is too
     * long is cut.
     */
    public static String safe(String text) {
        if (isValid(text) && Ids.isFirst(text.charAt(text.length() - 1))) {
            return text; // as most are
        }
        String id = text.replaceAll("[^A-Za-z0-9._-]+", "-").replaceAll("^[._-]+", "");
        id = id.substring(0, Math.min(id.length(), Ids.MAX_LENGTH)).replaceAll("[._-]+$", "");
        return isValid(id) ? id : id.isEmpty() ? "sensor" : "sensor-" + id;
    }

    private static boolean isDevice(String id) {
        byte[] bytes = id.getBytes(StandardCharsets.UTF_8);
        return Ids.isDevice(bytes, 0, bytes.length);
    }
}
