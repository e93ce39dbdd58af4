package sensornet.sensor.text;

import java.util.Optional;
import sensornet.sensor.source.Quantity;

/**
 * Converts a temperature, humidity or pressure to the unit in which it is stored, for example from °F to °C. Through this class,
 * {@code peer import} uses the same arithmetic and rounding as the parser of device messages. So a value is recorded with the same digits
 * whether a device sent it or it was imported from a file.
 */
public final class UnitConversion {
    private final Unit unit;

    private UnitConversion(Unit unit) {
        this.unit = unit;
    }

    /** @param unit the source unit, in lower case and without symbols, such as {@code f} or {@code inhg} */
    public static Optional<UnitConversion> of(Quantity quantity, String unit) {
        return Optional.ofNullable(unit.isEmpty() ? null : Unit.said(quantity, unit)).map(UnitConversion::new);
    }

    /** Returns whether the source unit is the stored unit, so that values are not changed. */
    public boolean isIdentity() {
        return unit.isOurs();
    }

    /** Returns the value in the stored unit, or null if the number has too many digits. */
    public String convert(String number) {
        return unit.convert(number);
    }
}
