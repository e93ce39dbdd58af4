package sensornet.sensor.text;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/** A JSON message with any MQTT or Telegraf envelope removed. {@code isOfPeer} means that it is in Sensornet's own format. */
record JsonMessage(Map<?, ?> members, boolean isOfPeer) {
    /**
     * Splits the message into one part for each device and time.
     *
     * @param exempt determines, from the whole message's fields, which objects and lists must not be split
     * @param now supplies the current time in ISO 8601
     * @throws IllegalArgumentException with a one-line explanation, if the message is invalid
     */
    List<JsonPart> parts(Function<List<Field>, JsonShapes.Exempt> exempt, Supplier<String> now) {
        List<Field> whole = JsonFields.of(members, isOfPeer);
        List<JsonPart> parts = isOfPeer ? null : new JsonShapes(() -> exempt.apply(whole), now).split(members);
        return parts == null ? List.of(new JsonPart(null, whole)) : parts;
    }
}
