package sensornet.sensor.imports.undo;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sensornet.base.json.JsonWriter;
import sensornet.sensor.imports.send.ImportSpan;

/** One import in the response to {@code GET /imports}. */
public record ImportListing(String id, Signature made, String summary, List<String> sensors, Instant from, Instant to, boolean canUndo,
        Optional<Signature> undone) {
    private static final int MAX_SENSORS = 200;

    /** The time and author of an import or of its undo. */
    public record Signature(Instant at, String by) {
        static Signature read(Map<?, ?> json) {
            return new Signature(Instant.parse((String) json.get("at")), (String) json.get("by"));
        }

        JsonWriter write(JsonWriter json) {
            return json.member("at", at.toString()).member("by", by);
        }
    }

    static ImportListing of(PastImport past) {
        Signature made = new Signature(Instant.ofEpochMilli(past.at()), past.by());
        List<String> sensors = past.spans().stream().map(ImportSpan::sensor).limit(MAX_SENSORS).toList();
        Instant from = Instant.ofEpochMilli(past.spans().stream().mapToLong(ImportSpan::from).min().orElse(0));
        Instant to = Instant.ofEpochMilli(past.spans().stream().mapToLong(ImportSpan::to).max().orElse(0));
        boolean canUndo = past.undone().isEmpty() && !past.ranges().isEmpty();
        Optional<Signature> undone = past.undone().map(event -> new Signature(Instant.ofEpochMilli(event.timeMs()), event.author()));
        return new ImportListing(past.id(), made, past.summary(), sensors, from, to, canUndo, undone);
    }

    /** Parses the response to {@code GET /imports}. Throws various runtime exceptions if the JSON has another structure. */
    public static List<ImportListing> read(Map<?, ?> answer) {
        return ((List<?>) answer.get("imports")).stream().map(each -> readOne((Map<?, ?>) each)).toList();
    }

    private static ImportListing readOne(Map<?, ?> json) {
        return new ImportListing((String) json.get("id"), Signature.read(json), (String) json.get("summary"),
                ((List<?>) json.get("sensors")).stream().map(String::valueOf).toList(), Instant.parse((String) json.get("from")),
                Instant.parse((String) json.get("to")), (Boolean) json.get("can_undo"),
                Optional.ofNullable((Map<?, ?>) json.get("undone")).map(Signature::read));
    }

    void write(JsonWriter json) {
        made.write(json.beginObject().member("id", id)).member("summary", summary).name("sensors").beginArray();
        sensors.forEach(json::value);
        json.endArray().member("from", from.toString()).member("to", to.toString()).member("can_undo", canUndo).name("undone");
        undone.ifPresentOrElse(signature -> signature.write(json.beginObject()).endObject(), () -> json.value(null));
        json.endObject();
    }
}
