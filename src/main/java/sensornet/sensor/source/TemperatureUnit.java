package sensornet.sensor.source;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** The unit in which a kernel driver states temperatures. */
public enum TemperatureUnit {
    /** Thousandths of a degree, except for drivers that are known to give degrees. */
    AUTO,
    CELSIUS,
    MILLI_CELSIUS;

    private String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** @throws IllegalArgumentException if the word is unknown; the caller prefixes the message with the rejected value */
    static TemperatureUnit named(String word) {
        return Arrays.stream(values()).filter(unit -> unit.word().equals(word)).findFirst().orElseThrow(() ->
                new IllegalArgumentException("must be one of "
                        + Arrays.stream(values()).map(TemperatureUnit::word).collect(Collectors.joining(", "))));
    }

    /**
     * Returns how many places to move the decimal point to the right to get degrees.
     *
     * @param ofDriver the shift known for the driver, which {@link #AUTO} uses
     */
    public int shift(int ofDriver) {
        return switch (this) {
            case AUTO -> ofDriver;
            case CELSIUS -> 0;
            case MILLI_CELSIUS -> -3;
        };
    }
}
