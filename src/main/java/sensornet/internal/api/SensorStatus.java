package sensornet.internal.api;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One sensor of {@code /status} or {@code /sensors}. A number that it does not have is null.
 *
 * @param quietSince empty unless it is quiet
 * @param further its other quantities that have a value
 */
public record SensorStatus(List<String> ids, String name, boolean hidden, long sequence, Number ageSeconds, String quietSince,
        Number temperature, Number humidity, Number pressure, Map<String, Number> further) {

    static SensorStatus read(Answer sensor) {
        Map<String, Number> further = new LinkedHashMap<>();
        sensor.object("further").members().forEach((column, value) -> {
            if (value instanceof Number number) {
                further.put((String) column, number);
            }
        });
        return new SensorStatus(sensor.texts("ids"), sensor.text(sensor.text("name").isEmpty() ? "id" : "name"), sensor.is("hidden"),
                sensor.whole("sequence"), sensor.number("age_seconds"), sensor.text("quiet_since"), sensor.number("temperature_c"),
                sensor.number("humidity_pct"), sensor.number("pressure_hpa"), further);
    }
}
