package sensornet.internal.message;

/**
 * What people call the sensor or the host that a message is about.
 *
 * @param place empty if it has none
 */
public record SensorLabel(String name, String place) {
    public static final SensorLabel NONE = new SensorLabel("", "");
}
