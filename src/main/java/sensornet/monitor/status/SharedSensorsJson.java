package sensornet.monitor.status;

import java.util.List;
import sensornet.base.json.JsonWriter;
import sensornet.domain.health.SharedSensor;

/** Writes the array {@code shared_sensors} of {@code /status}. */
final class SharedSensorsJson {
    private SharedSensorsJson() {
    }

    static void write(JsonWriter json, List<SharedSensor> sensors) {
        json.beginArray();
        for (SharedSensor sensor : sensors) {
            json.beginObject().member("id", sensor.id()).member("kind", sensor.polled() ? "polled" : "heard");
            json.name("hosts").beginArray();
            sensor.hosts().forEach(json::value);
            json.endArray().name("lost").beginArray();
            sensor.lost().forEach(json::value);
            json.endArray().member("only_one_left", sensor.onlyOneLeft()).endObject();
        }
        json.endArray();
    }
}
