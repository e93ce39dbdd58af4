package sensornet.export.table;

import java.util.Map;

/**
 * A quantity as people write it: {@code soil_moisture_pct} is "soil moisture" in "%".
 *
 * @param unit empty if the name ends in none that is known
 */
public record QuantityTitle(String label, String unit) {
    private static final Map<String, String> UNITS = Map.ofEntries(Map.entry("c", "°C"), Map.entry("f", "°F"), Map.entry("k", "K"),
            Map.entry("pct", "%"), Map.entry("deg", "°"), Map.entry("lux", "lx"), Map.entry("v", "V"), Map.entry("mv", "mV"),
            Map.entry("a", "A"), Map.entry("ma", "mA"), Map.entry("w", "W"), Map.entry("kw", "kW"), Map.entry("va", "VA"),
            Map.entry("wh", "Wh"), Map.entry("kwh", "kWh"), Map.entry("j", "J"), Map.entry("hz", "Hz"), Map.entry("pa", "Pa"),
            Map.entry("hpa", "hPa"), Map.entry("kpa", "kPa"), Map.entry("db", "dB"), Map.entry("dbm", "dBm"), Map.entry("m3", "m³"),
            Map.entry("m_s", "m/s"), Map.entry("km_h", "km/h"), Map.entry("mi_h", "mi/h"), Map.entry("mm_h", "mm/h"),
            Map.entry("l_min", "l/min"), Map.entry("l_h", "l/h"), Map.entry("m3_h", "m³/h"), Map.entry("ug_m3", "µg/m³"),
            Map.entry("mg_m3", "mg/m³"), Map.entry("w_m2", "W/m²"), Map.entry("us_cm", "µS/cm"));
    private static final String AS_WRITTEN = "ppm|ppb|rpm|mm|cm|m|km|g|kg|l|s|min|h";

    /** @param quantity the name of a column */
    public static QuantityTitle of(String quantity) {
        for (int at = quantity.indexOf('_'); at > 0; at = quantity.indexOf('_', at + 1)) {
            String ending = quantity.substring(at + 1);
            String label = quantity.substring(0, at).replace('_', ' ');
            boolean isPhase = label.endsWith("phase");
            if (!isPhase && (UNITS.containsKey(ending) || ending.matches(AS_WRITTEN))) {
                return new QuantityTitle(label, UNITS.getOrDefault(ending, ending));
            }
        }
        return new QuantityTitle(quantity.replace('_', ' '), "");
    }

    /** Such as "temperature mean (°C)"; the statistic may be empty. */
    public String with(String statistic) {
        return label + (statistic.isEmpty() ? "" : " " + statistic) + (unit.isEmpty() ? "" : " (" + unit + ")");
    }

    /** Such as "-12.5 °C". */
    public String amount(String digits) {
        return unit.isEmpty() ? digits : digits + " " + unit;
    }
}
