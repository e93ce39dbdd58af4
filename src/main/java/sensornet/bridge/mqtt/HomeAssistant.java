package sensornet.bridge.mqtt;

import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import sensornet.base.BoundedMap;
import sensornet.base.Checksum;
import sensornet.export.RowFormat;
import sensornet.json.JsonWriter;

/**
 * Makes the discovery messages of Home Assistant's MQTT integration: one for each quantity of a sensor, and another one only if
 * the sensor sends so seldom that its values would expire too early. One thread.
 */
final class HomeAssistant {
    private static final int FIRST_QUANTITY = 3;
    private static final int MOST_SENSORS = 10_000;
    private static final int MOST_QUANTITIES = 256;
    /** Seconds after which a value expires. Few steps, so that a small change of the interval announces nothing. */
    private static final int[] EXPIRIES = {300, 900, 3_600, 4 * 3_600, 24 * 3_600, 7 * 24 * 3_600};
    private static final int MISSED = 4;

    private final Topics topics;
    private final Map<String, Announced> sensors = BoundedMap.of(MOST_SENSORS);

    /** What was announced of one sensor. */
    private static final class Announced {
        /** With the expiry that was announced: 0 for none, -1 before it is announced. */
        final Map<String, Integer> quantities = new TreeMap<>();
        final long[] gaps = new long[5];
        int counted;
        long lastSecond;
    }

    HomeAssistant(Topics topics) {
        this.topics = topics;
    }

    /** Looks at a reading. */
    void see(String[] row) {
        Announced sensor = sensors.computeIfAbsent(row[2], id -> new Announced());
        for (int i = FIRST_QUANTITY; i < row.length; i++) {
            if (!RowFormat.value(row, i).isEmpty() && sensor.quantities.size() < MOST_QUANTITIES) {
                sensor.quantities.putIfAbsent(RowFormat.name(row, i), -1);
            }
        }
        try {
            long second = OffsetDateTime.parse(row[1]).toEpochSecond();
            if (sensor.lastSecond != 0 && second >= sensor.lastSecond) {
                sensor.gaps[sensor.counted++ % sensor.gaps.length] = second - sensor.lastSecond;
            }
            sensor.lastSecond = second;
        } catch (DateTimeException e) {
            // There is no such day.
        }
    }

    /** The messages of a sensor that are due; they go out before its state. */
    List<Publication> due(String id) {
        Announced sensor = sensors.get(id);
        List<Publication> due = new ArrayList<>();
        if (sensor != null) {
            int expiry = expiry(sensor);
            sensor.quantities.replaceAll((quantity, announced) -> {
                if (announced >= expiry) {
                    return announced;
                }
                due.add(message(id, quantity, expiry));
                return expiry;
            });
        }
        return due;
    }

    /** From the middle one of the last intervals, so that a night without power does not count; 0 if none is known yet. */
    private static int expiry(Announced sensor) {
        int known = Math.min(sensor.counted, sensor.gaps.length);
        if (known < 2) {
            return 0;
        }
        long[] gaps = Arrays.copyOf(sensor.gaps, known);
        Arrays.sort(gaps);
        long wanted = MISSED * gaps[known / 2];
        return Arrays.stream(EXPIRIES).filter(step -> step >= wanted).findFirst().orElse(EXPIRIES[EXPIRIES.length - 1]);
    }

    private Publication message(String id, String quantity, int expiry) {
        String node = (topics.prefix() + "/" + id).replaceAll("[^A-Za-z0-9-]", "_") + "-" + Checksum.of(topics.prefix() + "/" + id);
        EntityKind kind = EntityKind.of(quantity);
        String value = "value_json['" + quantity + "']"; // with a dot, items, update and others would be methods of Python's dict
        JsonWriter json = new JsonWriter().beginObject().member("name", kind.label(quantity)).member("unique_id", node + "-" + quantity)
                .member("state_topic", topics.state(id))
                // A reading without this quantity leaves the value as it is.
                .member("value_template", "{{ " + value + " if " + value + " is number else '' }}")
                .member("state_class", kind.stateClass());
        if (kind.deviceClass() != null) {
            json.member("device_class", kind.deviceClass());
        }
        if (kind.unit() != null) {
            json.member("unit_of_measurement", kind.unit());
        }
        if (expiry > 0) {
            json.member("expire_after", expiry);
        }
        json.member("availability_topic", topics.status()).member("availability_template", "{{ value_json.state }}");
        json.name("device").beginObject().name("identifiers").beginArray().value(node).endArray().member("name", id)
                .member("manufacturer", "Sensornet").endObject();
        json.name("origin").beginObject().member("name", "Sensornet").endObject().endObject();
        return Publication.retained("homeassistant/sensor/" + node + "/" + quantity + "/config", json.toString());
    }
}
