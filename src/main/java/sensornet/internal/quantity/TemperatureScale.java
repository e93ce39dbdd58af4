package sensornet.internal.quantity;

import java.util.Optional;

/** The scale in which people see temperatures. The record is always in °C. */
public enum TemperatureScale {
    C, F;

    /** Takes {@code F}, {@code °f}, {@code Fahrenheit} and the like. */
    public static Optional<TemperatureScale> parse(String text) {
        return UnitOfMeasure.parse(text).map(unit -> switch (unit) {
            case CELSIUS -> C;
            case FAHRENHEIT -> F;
            default -> null;
        });
    }
}
