package sensornet.internal.message;

/**
 * What people call the sensor or the host that a message is about.
 *
 * @param place empty if it has none
 * @param instruction what to do at its alarm; empty if nobody has said so
 */
public record SensorLabel(String name, String place, String instruction) {
    public static final SensorLabel NONE = new SensorLabel("", "");

    public SensorLabel(String name, String place) {
        this(name, place, "");
    }
}
