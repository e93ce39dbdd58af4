package sensornet.listen;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import sensornet.json.JsonReader;
import sensornet.json.JsonWriter;
import sensornet.sensor.source.SensorIds;

/**
 * A message of a webhook of The Things Stack.
 *
 * @param json the decoded values and their time, as one line; null for a message without data, such as a join
 */
record ThingsUplink(String sensor, String json) {
    /** The metadata of each gateway that heard the device takes about 1 KiB. */
    private static final int MAX_LENGTH = 256 * 1024;

    /** A number with the digits that it was sent with. */
    private record Literal(String text) {
    }

    /**
     * Null if the text is something else.
     *
     * @param named the id in the path, or null. One webhook serves all devices of an application, so it is only a prefix
     */
    static ThingsUplink parse(String named, String text) {
        if (text.length() > MAX_LENGTH || !text.contains("\"end_device_ids\"") || !(tree(text) instanceof Map<?, ?> message)
                || !(message.get("end_device_ids") instanceof Map<?, ?> ids) || !(ids.get("device_id") instanceof String device)) {
            return null;
        }
        String sensor = named == null || named.equals(device) ? device : named + '-' + device;
        if (!SensorIds.isValid(sensor)) {
            throw new Rejection(400, "the id in the path and the device_id together must be " + SensorIds.RULE);
        }
        Map<?, ?> uplink = message.get("uplink_message") instanceof Map<?, ?> given ? given : Map.of();
        if (uplink.get("decoded_payload") instanceof Map<?, ?> decoded) {
            Map<Object, Object> members = new LinkedHashMap<>(decoded);
            Object received = uplink.containsKey("received_at") ? uplink.get("received_at") : message.get("received_at");
            members.put("received_at", received); // it ranks behind a time that the device has sent
            return new ThingsUplink(sensor, written(members));
        }
        if (uplink.containsKey("frm_payload")) {
            throw new Rejection(400, "the uplink of " + sensor + " has no decoded_payload: give the device a payload formatter");
        }
        return new ThingsUplink(sensor, null);
    }

    private static Object tree(String text) {
        try {
            return JsonReader.read(text, Literal::new);
        } catch (IllegalArgumentException e) {
            return null; // the parser of lines says what is wrong
        }
    }

    private static String written(Object value) {
        if (value instanceof Map<?, ?> object) {
            StringJoiner members = new StringJoiner(",", "{", "}");
            object.forEach((name, member) -> members.add(written(name) + ':' + written(member)));
            return members.toString();
        }
        if (value instanceof List<?> list) {
            StringJoiner items = new StringJoiner(",", "[", "]");
            list.forEach(item -> items.add(written(item)));
            return items.toString();
        }
        return value instanceof String text ? new JsonWriter().value(text).toString()
                : value instanceof Literal literal ? literal.text() : String.valueOf(value);
    }
}
