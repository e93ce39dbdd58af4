package sensornet.sensor.text;

import java.util.Optional;
import sensornet.sensor.source.Quantity;

/**
 * Converts a temperature, humidity or pressure from one unit to the unit of the record, for example from °F to °C. Through this class,
 * {@code peer import} uses the same arithmetic and rounding as the parser of device messages. So a value is recorded with the same digits
 * whether a device sent it or it was imported from a file.
 */
public final class UnitConversion {
    private final Unit unit;

    private UnitConversion(Unit unit) {
        this.unit = unit;
    }

    /** @param unit in lower case and without signs, such as {@code f} or {@code inhg} */
    public static Optional<UnitConversion> of(Quantity quantity, String unit) {
        return Optional.ofNullable(unit.isEmpty() ? null : Unit.said(quantity, unit)).map(UnitConversion::new);
    }

    /** Whether values keep their digits. */
    public boolean isIdentity() {
        return unit.isOurs();
    }

    /** The value in the unit of the record; null if it has too many digits. */
    public String convert(String number) {
        return unit.convert(number);
    }
}
