package sensornet.monitor.notify.message;

/**
 * The display name and details of the sensor or host that a message is about.
 *
 * @param place its location, or empty if none is set
 * @param instruction what to do when it raises an alarm, or empty if none is set
 */
public record SensorLabel(String name, String place, String instruction) {
    public static final SensorLabel NONE = new SensorLabel("", "");

    public SensorLabel(String name, String place) {
        this(name, place, "");
    }
}
