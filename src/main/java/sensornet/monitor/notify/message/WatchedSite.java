package sensornet.monitor.notify.message;

import java.util.List;
import java.util.Map;

/** Callbacks from notification channels to the running peer. Several threads may call them at the same time. */
public interface WatchedSite {
    String group();

    /** Returns the sensor's label. Must not block, because that would delay alarms. */
    SensorLabel label(String sensor);

    /**
     * Acknowledges the open, unacknowledged alarms whose ids match exactly, and returns their ids.
     *
     * @param shown maps each alarm id to the value that the message showed, or to NaN if it showed none
     */
    List<String> acknowledge(Map<String, Double> shown, String by);

    /** Returns the open alarms and current values, one per line. */
    String status();

    /** Returns lines for the {@code dark=} message: the time, then each sensor's last value, with monitored sensors first. */
    List<String> lastValues();

    /** Adds one to a counter of the peer. */
    void count(String name);
}
