package sensornet.internal.choice;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import sensornet.internal.quantity.Conversion;
import sensornet.internal.quantity.UnitOfMeasure;

/**
 * A field that fills a main column because of its title, as {@code freezer_temp} fills {@code temperature_c}. Rules and queries also find
 * it under its own name, since release 0.3.0 gave it a column of that name.
 *
 * @param name of that column; that of the main column once a field with a plain name has taken it
 * @param unit in which the device sends it
 * @param hasPlace whether the title names one of several possible temperatures, as "Box temp" does
 * @param rivals the columns of temperatures that had the same claim and came later. A rule without a quantity watches them too
 */
public record ChosenTitle(String column, String name, UnitOfMeasure unit, boolean hasPlace, List<String> rivals) {
    public static final List<String> COLUMNS = List.of("temperature_c", "humidity_pct", "pressure_hpa");

    /** Empty if these are not the {@link #fields} of one, as a later release may write them. */
    public static Optional<ChosenTitle> of(Map<String, String> fields) {
        String column = fields.getOrDefault("column", "");
        List<String> rivals = Stream.of(fields.getOrDefault("rivals", "").split(" ")).filter(each -> !each.isEmpty()).toList();
        return !COLUMNS.contains(column) || !fields.containsKey("name") ? Optional.empty()
                : UnitOfMeasure.parse(fields.getOrDefault("unit", "")).filter(unit -> unit.conversion().isPresent())
                        .map(unit -> new ChosenTitle(column, fields.get("name"), unit, "true".equals(fields.get("place")), rivals));
    }

    public Map<String, String> fields() {
        return Map.of("column", column, "name", name, "unit", unit.ending(), "place", Boolean.toString(hasPlace),
                "rivals", String.join(" ", rivals));
    }

    /** A value of the main column in the device's unit. It is rounded, since 33 °F is recorded as 0.56 °C and must not become 33.01. */
    public double asSent(double recorded) {
        Conversion sent = unit.conversion().orElseThrow();
        double shift = unit == UnitOfMeasure.FAHRENHEIT ? 10 : 100;
        return sent.isIdentity() || !Double.isFinite(recorded) ? recorded
                : Math.rint(UnitOfMeasure.CELSIUS.conversion().orElseThrow().into(sent, recorded, false) * shift) / shift;
    }
}
