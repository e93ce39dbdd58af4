package sensornet.export.table;

import java.util.List;

/**
 * Which sensors and quantities are wanted.
 *
 * @param sensors ids, names or patterns; empty for all
 * @param quantities names of columns; empty for all that were measured
 * @param withHidden whether a pattern, or no choice, takes hidden sensors too
 */
public record SensorChoice(List<String> sensors, List<String> quantities, boolean withHidden) {
    public static SensorChoice of(RequestOptions options) throws RequestRefused {
        return new SensorChoice(options.all("sensor"), options.all("quantity").stream().map(SensorChoice::column).distinct().toList(),
                options.flag("hidden"));
    }

    /** The usual quantities need no unit. */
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
