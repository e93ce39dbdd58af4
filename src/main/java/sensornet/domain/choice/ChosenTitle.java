package sensornet.domain.choice;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import sensornet.domain.quantity.Conversion;
import sensornet.domain.quantity.UnitOfMeasure;

/**
 * A device field that was chosen by its title to fill a main column, as {@code freezer_temp} fills {@code temperature_c}. Rules and queries
 * also accept the field's own name, because release 0.3.0 gave it a column of that name.
 *
 * @param name the field's own name, or the main column's name once a plainly named field has taken that column over
 * @param unit the unit in which the device sends the field
 * @param hasPlace whether the title names one of several possible temperatures, as "Box temp" does
 * @param rivals equally suitable temperature columns that appeared later. A rule without a quantity monitors them too
 */
public record ChosenTitle(String column, String name, UnitOfMeasure unit, boolean hasPlace, List<String> rivals) {
    public static final List<String> COLUMNS = List.of("temperature_c", "humidity_pct", "pressure_hpa");

    /** Parses the output of {@link #fields}. Returns empty for any other format, such as one from a later release. */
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

    /** Converts a recorded value back to the device's unit. It rounds, so that 33 °F, recorded as 0.56 °C, does not become 33.01. */
    public double asSent(double recorded) {
        Conversion sent = unit.conversion().orElseThrow();
        double shift = unit == UnitOfMeasure.FAHRENHEIT ? 10 : 100;
        return sent.isIdentity() || !Double.isFinite(recorded) ? recorded
                : Math.rint(UnitOfMeasure.CELSIUS.conversion().orElseThrow().into(sent, recorded, false) * shift) / shift;
    }
}
