package sensornet.sensor.text;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sensornet.domain.quantity.Dimension;
import sensornet.domain.quantity.UnitOfMeasure;
import sensornet.sensor.source.FieldNames;

/**
 * Values of further quantities that have their unit behind them: {@code {"battery":"3.28 V"}}. The unit moves into the name, as in
 * {@code battery_v}, since the next value may be in another one.
 */
final class WrittenUnit {
    private static final Pattern VALUE = Pattern.compile("([-+]?\\d{1,9}(?:\\.\\d{1,12}|,\\d{1,2})?) ?([^\\d\\s.,].{0,9})");
    /** 46 dB is a value, and 46dB may be the number of a device. */
    private static final Pattern CODE = Pattern.compile("[0-9A-Fa-f]+");

    private WrittenUnit() {
    }

    /** Other texts begin with a number too, such as "4G", "5K" and "24h". */
    private static boolean isUnit(String text) {
        return UnitOfMeasure.parse(text).filter(unit -> unit != UnitOfMeasure.KELVIN && unit.dimension() != Dimension.DURATION
                && unit != UnitOfMeasure.DEGREE && !text.equals("MB") && (!text.matches("[A-Za-z]") || text.equals(unit.symbol()))).isPresent();
    }

    /**
     * The field with only the number as its value; the same field if that is no number with a unit.
     *
     * @param toName whether the unit belongs into the name. It does not if the user has chosen the name
     */
    static Field moved(Field field, boolean toName) {
        String text = Quantities.withPlainSign(field.text());
        Matcher both = text.isEmpty() || Character.isDigit(text.charAt(text.length() - 1)) && !text.endsWith("m3") ? null : VALUE.matcher(text);
        if (both == null || !both.matches() || !isUnit(both.group(2)) || CODE.matcher(text).matches()) {
            return field;
        }
        boolean isNamed = !toName || FieldNames.of(field.name()).endsWith('_' + FieldNames.of(both.group(2)));
        String unit = isNamed ? "" : " (" + both.group(2) + ")";
        return new Field(field.path() + unit, field.name() + unit, both.group(1).replace(',', '.'), false);
    }
}
