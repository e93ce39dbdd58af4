package sensornet.sensor.limit;

/**
 * A reading that {@link SensorLimit} did not pass on.
 *
 * @param index its place in the batch, from 0
 */
public record Refusal(int index, String sensor, Reason reason) {
    /** Why a reading was refused. */
    public enum Reason {
        /** The sensor is new, and the record has {@code --max-sensors} already. */
        TOO_MANY_SENSORS,
        /** The group has decided not to record this id. */
        RECORDING_STOPPED
    }

    /** One line for whoever sent the reading. */
    public String message() {
        return switch (reason) {
            case TOO_MANY_SENSORS -> "sensor " + sensor + " is new, and the record has as many sensors as --max-sensors allows";
            case RECORDING_STOPPED -> "the recording of sensor " + sensor + " was stopped with peer hide --stop-recording";
        };
    }
}
