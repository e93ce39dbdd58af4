package sensornet.alarm;

import java.util.Locale;
import java.util.Map;
import sensornet.base.Internal;

/**
 * How a sensor is at this moment. If several states apply, it has the one that is listed first. {@link SensorStates} decides it, so that
 * the page, the commands and the messages all show the same.
 */
@Internal
public enum PresentState {
    /** It has an open alarm, acknowledged or not. */
    ALARM,
    /** Its value is beyond a limit, and the rule's delay is running. */
    PAST_LIMIT,
    /** It has missed three readings, or as many as its rule {@code silent} allows. */
    SILENT,
    /** It was measured just now, and keeps its rules. */
    OK,
    NO_RULE;

    /**
     * The watcher follows only what rules name. Of any other sensor, the table of values knows whether it has missed three readings.
     *
     * @param watched by name
     */
    public static PresentState of(String name, Map<String, PresentState> watched, boolean hasMissedThree) {
        return watched.getOrDefault(name, hasMissedThree ? SILENT : NO_RULE);
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
