package sensornet.sensor.listen;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import sensornet.base.json.JsonReader;
import sensornet.base.json.JsonWriter;
import sensornet.sensor.source.SensorIds;

/**
 * A webhook message from The Things Stack, a LoRaWAN network server.
 *
 * @param json the decoded values and their time as JSON lines, or null for a message without data, such as a join
 * @param normalized the values in the Stack's normalized schema, one line each; null unless the message has both forms
 */
record ThingsUplink(String sensor, String json, String normalized) {
    /** The maximum length of a message. Each gateway that received the uplink adds about 1 KiB of metadata. */
    private static final int MAX_LENGTH = 256 * 1024;

    /** A JSON number, kept as text to preserve its original digits. */
    private record Literal(String text) {
    }

    /**
     * Parses a webhook message, or returns null if the text is not one.
     *
     * @param pathId the id in the URL path, or null. It only prefixes the device id, since one webhook serves many devices
     */
    static ThingsUplink parse(String pathId, String text) {
        if (text.length() > MAX_LENGTH || !text.contains("\"end_device_ids\"")) {
            return null;
        }
        Map<?, ?> message = objectOrEmpty(tree(text));
        if (!(objectOrEmpty(message.get("end_device_ids")).get("device_id") instanceof String device)) {
            return null;
        }
        String sensor = pathId == null || pathId.equals(device) ? device : pathId + '-' + device;
        if (!SensorIds.isValid(sensor)) {
            throw new Rejection(400, "the id in the path and the device_id together must be " + SensorIds.RULE);
        }
        String kind = message.containsKey("uplink_normalized") ? "uplink_normalized" : "uplink_message";
        Map<?, ?> uplink = objectOrEmpty(message.get(kind));
        Object received = uplink.containsKey("received_at") ? uplink.get("received_at") : message.get("received_at");
        String decoded = lines(uplink.get("decoded_payload"), received);
        String normalized = lines(uplink.get("normalized_payload"), received);
        if (decoded == null && normalized == null && uplink.containsKey("frm_payload")) {
            throw new Rejection(400, "the uplink of " + sensor + " has no decoded_payload: give the device a payload formatter");
        }
        return decoded == null ? new ThingsUplink(sensor, normalized, null) : new ThingsUplink(sensor, decoded, normalized);
    }

    private static Map<?, ?> objectOrEmpty(Object json) {
        return json instanceof Map<?, ?> object ? object : Map.of();
    }

    /** Returns one JSON line for each object in the payload, with the receive time added, or null if the payload has no object. */
    private static String lines(Object payload, Object received) {
        StringJoiner lines = new StringJoiner("\n");
        for (Object item : payload instanceof List<?> list ? list : Collections.singletonList(payload)) {
            if (item instanceof Map<?, ?> values) {
                Map<Object, Object> members = new LinkedHashMap<>(values);
                members.put("received_at", received); // The parser prefers a device's "time" or "timestamp", but not its "epoch".
                lines.add(toJson(members));
            }
        }
        return lines.length() == 0 ? null : lines.toString();
    }

    private static Object tree(String text) {
        try {
            return JsonReader.read(text, Literal::new);
        } catch (IllegalArgumentException e) {
            return null; // The line parser will report the syntax error.
        }
    }

    private static String toJson(Object value) {
        if (value instanceof Map<?, ?> object) {
            StringJoiner members = new StringJoiner(",", "{", "}");
            object.forEach((name, member) -> members.add(toJson(name) + ':' + toJson(member)));
            return members.toString();
        }
        if (value instanceof List<?> list) {
            StringJoiner items = new StringJoiner(",", "[", "]");
            list.forEach(item -> items.add(toJson(item)));
            return items.toString();
        }
        if (value instanceof String text) {
            return new JsonWriter().value(text).toString();
        }
        return value instanceof Literal literal ? literal.text() : String.valueOf(value);
    }
}
