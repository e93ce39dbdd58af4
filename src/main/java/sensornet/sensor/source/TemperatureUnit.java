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

    /** @throws IllegalArgumentException with the rest of a sentence that begins with the value */
    static TemperatureUnit named(String word) {
        return Arrays.stream(values()).filter(unit -> unit.word().equals(word)).findFirst().orElseThrow(() ->
                new IllegalArgumentException("must be one of "
                        + Arrays.stream(values()).map(TemperatureUnit::word).collect(Collectors.joining(", "))));
    }

    /**
     * How many places the decimal point moves to the right to give degrees.
     *
     * @param ofDriver the same by what is known of the driver
     */
    public int shift(int ofDriver) {
        return switch (this) {
            case AUTO -> ofDriver;
            case CELSIUS -> 0;
            case MILLI_CELSIUS -> -3;
        };
    }
}
