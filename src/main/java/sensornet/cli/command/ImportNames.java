package sensornet.cli.command;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import sensornet.base.json.JsonReader;
import sensornet.base.text.NearestWord;
import sensornet.base.text.UserText;
import sensornet.cli.common.UsageException;
import sensornet.sensor.imports.plan.ImportOptions;
import sensornet.sensor.imports.send.ImportDesk;
import sensornet.sensor.source.SensorIds;

/**
 * Translates between sensor names and the ids under which an import records its rows.
 *
 * @param recorded the ids that have readings in the history
 */
record ImportNames(Map<String, String> byId, List<String> recorded) {
    static final ImportNames NONE = new ImportNames(Map.of(), List.of());

    /** @param check the peer's response to an {@link ImportDesk#CHECK} request with an empty body */
    static ImportNames of(String check) {
        if (!(JsonReader.read(check) instanceof Map<?, ?> answer && answer.get("names") instanceof Map<?, ?> names)) {
            return NONE;
        }
        Map<String, String> byId = new TreeMap<>();
        names.forEach((id, name) -> byId.put(id.toString(), name.toString()));
        return new ImportNames(byId, List.of(String.valueOf(answer.get("sensors")).split(" ")));
    }

    /** Resolves the {@code --sensor} value to an id. A value that is not a sensor's name is treated as an id, possibly a new one. */
    String id(String typed) throws UsageException {
        List<String> ids = byId.keySet().stream().filter(id -> byId.get(id).equals(UserText.composed(typed))).toList();
        if (recorded.contains(typed) || (ids.isEmpty() && (byId.isEmpty() || SensorIds.isValid(typed)))) {
            return typed;
        }
        if (ids.size() != 1) {
            throw new UsageException(ImportOptions.SENSOR + " '" + typed + "' " + (ids.isEmpty()
                    ? "is neither a sensor's name nor a valid new id" + NearestWord.of(typed, byId.values())
                            .map(near -> ": did you mean '" + near + "'?").orElse("")
                    : "has had several probes: give the id of the probe that took these readings, " + String.join(" or ", ids)));
        }
        return ids.get(0);
    }

    String label(String id) {
        return byId.getOrDefault(id, id).equals(id) ? id : byId.get(id) + " (" + id + ")";
    }
}
