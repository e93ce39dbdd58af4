package sensornet.domain.health;

/**
 * A sensor that was configured and has given no value since the peer started.
 *
 * @param source as in the option, {@code iio:bme280}, but without a command: others may read this
 * @param reason the last thing that went wrong, in one line; null if nothing did
 * @param hasHistory whether the group has earlier readings of the sensor
 * @param isTooCold whether it is a DS18B20 whose last value was below its range
 */
public record SilentSensor(String id, String source, String reason, boolean hasHistory, boolean isTooCold) {
    public SilentSensor(String id, String source, String reason) {
        this(id, source, reason, false, false);
    }

    public SilentSensor withHistory() {
        return new SilentSensor(id, source, reason, true, isTooCold);
    }
}
