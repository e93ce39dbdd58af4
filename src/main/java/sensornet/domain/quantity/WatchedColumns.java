package sensornet.domain.quantity;

import java.util.Collection;
import java.util.List;

/** Selects the sensor columns that a rule monitors: the column named like the rule's quantity, or else its equivalents. */
public final class WatchedColumns {
    private static final String TEMPERATURE = "temperature_c";
    private static final List<String> ANY_STATE = List.of("state", "status", "value");

    private WatchedColumns() {
    }

    /** Returns the columns to monitor for the quantity, given the {@code columns} in which the sensor has reported values. */
    public static List<String> of(String quantity, Collection<String> columns) {
        if (quantity.isEmpty() || columns.contains(quantity)) {
            return List.of(quantity);
        }
        if (quantity.equals(TEMPERATURE)) {
            return columns.stream().filter(column -> ColumnMeaning.of(column).isTemperature()).toList();
        }
        if (ColumnMeaning.of(quantity).states().filter(words -> words.one().equals(quantity)).isEmpty()) {
            return List.of();
        }
        List<String> named = columns.stream().filter(column -> !ColumnMeaning.of(column).isHousekeeping() && ColumnMeaning.of(column)
                .states().filter(words -> words.one().equals(quantity) || words.zero().equals(quantity)).isPresent()).toList();
        return named.isEmpty() ? ANY_STATE.stream().filter(columns::contains).limit(1).toList() : named;
    }

    /** Converts a column's value to the rule's quantity: {@code probe_f} to °C, or {@code door_closed} to {@code open}. */
    public static double value(String quantity, String column, double recorded) {
        if (quantity.equals(column)) {
            return recorded;
        }
        ColumnMeaning meaning = ColumnMeaning.of(column);
        return meaning.states().filter(words -> words.zero().equals(quantity)).isPresent() ? 1 - recorded : meaning.toCelsius(recorded);
    }

    /** The reverse of {@link #value}. */
    public static double recorded(String quantity, String column, double value) {
        return quantity.equals(TEMPERATURE) ? ColumnMeaning.of(column).typed(value, "C").orElse(value) : value(quantity, column, value);
    }
}
