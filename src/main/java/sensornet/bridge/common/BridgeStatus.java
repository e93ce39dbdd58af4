package sensornet.bridge.common;

import java.util.Map;
import sensornet.base.json.JsonReader;
import sensornet.base.json.JsonWriter;

/**
 * What the status topic says.
 *
 * @param online whether that bridge is active
 * @param bridge its name
 * @param since when it became active
 * @param readings how many it has sent since then
 */
public record BridgeStatus(boolean online, String bridge, String since, long readings) {
    static final String ONLINE = "online";
    static final String OFFLINE = "offline";

    /** Null if no bridge wrote that. */
    public static BridgeStatus parse(String text) {
        try {
            Map<?, ?> status = (Map<?, ?>) JsonReader.read(text);
            return new BridgeStatus(ONLINE.equals(status.get("state")), (String) status.get("bridge"), (String) status.get("since"), 0);
        } catch (RuntimeException e) {
            return null;
        }
    }

    public String json() {
        JsonWriter json = new JsonWriter().beginObject().member("state", online ? ONLINE : OFFLINE).member("bridge", bridge).member("since", since);
        return (online ? json.member("readings", readings) : json).endObject().toString();
    }
}
