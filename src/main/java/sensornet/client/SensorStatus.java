package sensornet.client;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.base.Internal;

/**
 * One sensor of {@code /status} or {@code /sensors}. A number that it does not have is null.
 *
 * @param quietSince empty unless it is quiet
 * @param further its other quantities that have a value
 * @param origin its id, host, probe, model and place in words, as far as they are known; may be empty
 * @param state as {@code /sensors} gives it, or the role of a probe; else empty
 * @param probes as {@code /sensors} lists them, but for those that are gone; else none. Each has its id as its name
 */
@Internal
public record SensorStatus(List<String> ids, String name, boolean hidden, long sequence, Number ageSeconds, String quietSince,
        Number temperature, Number humidity, Number pressure, Map<String, Number> further, String origin, String state,
        List<SensorStatus> probes) {

    static SensorStatus read(Answer sensor) {
        Map<String, Number> further = new LinkedHashMap<>();
        sensor.object("further").members().forEach((column, value) -> {
            if (value instanceof Number number) {
                further.put((String) column, number);
            }
        });
        String name = sensor.text(sensor.text("name").isEmpty() ? "id" : "name");
        String state = sensor.text(sensor.text("role").isEmpty() ? "state" : "role");
        List<SensorStatus> probes = sensor.each("probes", SensorStatus::read).stream()
                .filter(probe -> !probe.state().equals("gone")).toList();
        return new SensorStatus(sensor.texts("ids"), name, sensor.is("hidden"), sensor.whole("sequence"), sensor.number("age_seconds"),
                sensor.text("quiet_since"), sensor.number("temperature_c"), sensor.number("humidity_pct"), sensor.number("pressure_hpa"),
                further, origin(sensor), state, probes);
    }

    private static String origin(Answer sensor) {
        boolean isNamed = !sensor.text("name").isEmpty() && !sensor.text("name").equals(sensor.text("id"));
        return Stream.of("id", "host", "probe", "model", "place").skip(isNamed ? 0 : 1).filter(key -> !sensor.text(key).isEmpty())
                .map(key -> key + " " + sensor.text(key)).collect(Collectors.joining(", "));
    }
}
