package sensornet.domain.quantity;

import java.util.Optional;

/** The scale in which temperatures are displayed. It does not affect the recorded values. */
public enum TemperatureScale {
    C, F;

    /** Parses {@code F}, {@code °f}, {@code Fahrenheit} and the like. Returns empty unless the text means °C or °F. */
    public static Optional<TemperatureScale> parse(String text) {
        return UnitOfMeasure.parse(text).map(unit -> switch (unit) {
            case CELSIUS -> C;
            case FAHRENHEIT -> F;
            default -> null;
        });
    }
}
