package sensornet.monitor.export;

import sensornet.domain.quantity.ColumnMeaning;
import sensornet.domain.quantity.TemperatureScale;

/**
 * A quantity's display label and unit. For example, {@code soil_moisture_pct} is "soil moisture" in "%".
 *
 * @param unit the unit's symbol, or empty if the column name does not end in a known unit
 */
public record QuantityTitle(String label, String unit) {
    static QuantityTitle of(String quantity, TemperatureScale scale) {
        ColumnMeaning meaning = ColumnMeaning.of(quantity);
        return new QuantityTitle(meaning.label(), meaning.symbol(scale));
    }

    /** Returns a column title such as "temperature mean (°C)". The statistic may be empty. */
    public String with(String statistic) {
        return label + (statistic.isEmpty() ? "" : " " + statistic) + (unit.isEmpty() ? "" : " (" + unit + ")");
    }

    /** Appends the unit to a formatted number, as in "-12.5 °C". */
    public String amount(String digits) {
        return unit.isEmpty() ? digits : digits + " " + unit;
    }
}
