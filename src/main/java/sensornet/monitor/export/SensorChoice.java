package sensornet.monitor.export;

import java.util.List;

/**
 * The sensors and quantities that the user selected for an export or report.
 *
 * @param sensors ids, names or patterns; empty to select all sensors
 * @param quantities column names; empty to select all measured quantities
 * @param withHidden whether patterns and an empty {@code sensors} list also select hidden sensors
 */
public record SensorChoice(List<String> sensors, List<String> quantities, boolean withHidden) {
    public static SensorChoice of(RequestOptions options) throws RequestRefused {
        return new SensorChoice(options.all("sensor"), options.all("quantity").stream().map(SensorChoice::column).distinct().toList(),
                options.flag("hidden"));
    }

    /** Returns the column name for a quantity that the user typed. Common quantities may be given without their unit suffix. */
    private static String column(String word) {
        return switch (word) {
            case "temperature" -> "temperature_c";
            case "humidity" -> "humidity_pct";
            case "pressure" -> "pressure_hpa";
            case "dew_point" -> "dew_point_c";
            case "vpd" -> "vpd_kpa";
            default -> word;
        };
    }
}
