package sensornet.monitor.alarm.notice;

import java.util.Locale;
import java.util.Map;

/**
 * A sensor's current state. If several states apply, the first one listed wins. {@code SensorStates} computes it, so that the dashboard,
 * the commands and the messages agree.
 */
public enum PresentState {
    /** The sensor has an open alarm, acknowledged or not. */
    ALARM,
    /** The sensor's value is beyond a limit, but no alarm has been raised yet. */
    PAST_LIMIT,
    /** The sensor has missed three readings, or has been silent for as long as its {@code silent} rule allows. */
    SILENT,
    /** The sensor is reporting and within its limits. */
    OK,
    NO_RULE;

    /**
     * Returns the named sensor's state. For a sensor without rules, {@code hasMissedThree} decides whether it is silent.
     *
     * @param monitored the states of the monitored sensors, by sensor name
     */
    public static PresentState of(String name, Map<String, PresentState> monitored, boolean hasMissedThree) {
        return monitored.getOrDefault(name, hasMissedThree ? SILENT : NO_RULE);
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
