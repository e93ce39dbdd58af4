package sensornet.sensor.imports.plan;

import java.util.List;
import java.util.Optional;
import sensornet.model.payload.QuantityNames;
import sensornet.sensor.imports.cell.Title;
import sensornet.sensor.source.Quantity;
import sensornet.sensor.source.SensorIds;
import sensornet.sensor.text.UnitConversion;

/**
 * A parsed {@code --map TITLE:[SENSOR/]NAME} option, which says what a column contains.
 *
 * @param title the column's title or 1-based number, or {@code *} for all value columns that no other rule matches
 * @param sensor the id of a separate sensor for this column, or empty
 */
public record ColumnRule(String title, String sensor, String name) {
    static final String SKIP = "-";
    static final String TIME = "time";
    static final String SENSOR = "sensor";
    static final String FRACTION = "fraction";
    static final String OTHERS = "*";

    /** @throws IllegalArgumentException with a one-line message for the user, if the text is not a valid rule */
    static ColumnRule parse(String text) {
        int colon = text.lastIndexOf(':');
        int slash = Math.max(colon, text.lastIndexOf('/'));
        String title = text.substring(0, Math.max(0, colon)).strip();
        String sensor = slash > colon ? SensorIds.check("--map " + text + ": the sensor", text.substring(colon + 1, slash)) : "";
        String written = text.substring(slash + 1).strip();
        String name = switch (written) {
            case "timestamp" -> TIME;
            case "sensor_id" -> SENSOR;
            default -> written;
        };
        ColumnRule rule = new ColumnRule(title, sensor, name);
        boolean isValidName = name.equals(SKIP) || rule.quantity().isPresent() || QuantityNames.isName(name);
        if (title.isEmpty() || !isValidName) {
            throw new IllegalArgumentException("--map " + text + " must be TITLE:NAME, where NAME is temperature, humidity, pressure, time,"
                    + " sensor, - to leave the column out, or a name such as co2_ppm");
        }
        return rule;
    }

    /**
     * Returns the last rule that matches the column. A rule that equals no title in the table may also match by column number, by another
     * spelling of the title, or by the title without its unit.
     */
    static Optional<ColumnRule> of(List<ColumnRule> rules, String title, int column, List<String> allTitles) {
        return rules.stream().filter(rule -> rule.matches(title, column, allTitles)).reduce((earlier, later) -> later);
    }

    boolean matches(String other, int column, List<String> allTitles) {
        return title.equals(other) || (!allTitles.contains(title) && (title.equals(String.valueOf(column + 1)) || resembles(other)));
    }

    private boolean resembles(String other) {
        List<String> words = Title.of(title).words();
        return !words.isEmpty() && (words.equals(Title.of(other).words()) || title.equalsIgnoreCase(other.replaceFirst(" *[(\\[].*", "")));
    }

    /** The main quantity that the name stands for, as in {@code temperature} and {@code temperature_f}. */
    Optional<Quantity> quantity() {
        for (Quantity each : Quantity.values()) {
            if (name.equals(each.word) || (name.startsWith(each.word + '_') && hasUnitOf(each))) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }

    private boolean hasUnitOf(Quantity quantity) {
        return UnitConversion.of(quantity, unit()).isPresent() || (quantity == Quantity.HUMIDITY && unit().equals(FRACTION));
    }

    /** Returns the unit suffix of the name, such as "f" for {@code temperature_f}, or an empty string. */
    String unit() {
        return name.contains("_") ? name.substring(name.indexOf('_') + 1) : "";
    }

    boolean isValue() {
        return !name.equals(SKIP) && !name.equals(TIME) && !name.equals(SENSOR);
    }
}
