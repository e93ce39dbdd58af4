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

    /**
     * Parses an option value such as {@code milli-celsius}.
     *
     * @throws IllegalArgumentException if the word is unknown; the caller prefixes the message with the rejected value
     */
    static TemperatureUnit named(String word) {
        return Arrays.stream(values()).filter(unit -> unit.word().equals(word)).findFirst().orElseThrow(() ->
                new IllegalArgumentException("must be one of "
                        + Arrays.stream(values()).map(TemperatureUnit::word).collect(Collectors.joining(", "))));
    }

    /**
     * Returns the power of ten that converts a raw value to °C, such as -3 for millidegrees.
     *
     * @param ofDriver the power of ten known for the kernel driver, which {@link #AUTO} uses
     */
    public int shift(int ofDriver) {
        return switch (this) {
            case AUTO -> ofDriver;
            case CELSIUS -> 0;
            case MILLI_CELSIUS -> -3;
        };
    }
}
