package sensornet.notify.delivery;

import java.util.Map;
import java.util.Optional;
import sensornet.base.Internal;
import sensornet.logbook.Edit;
import sensornet.logbook.Logbook;
import sensornet.logbook.LogbookEvent;

/**
 * A drill whose time has come. Unless it is put off, {@link DrillTask} rings each phone. Only the newest takes memory; the logbook's
 * history has the others.
 *
 * @param key the same on every host, and the id in its button
 * @param at milliseconds since 1970, by a clock that most hosts agree with
 * @param obstacle why it is put off, or empty
 */
@Internal
public record Drill(String key, long at, String obstacle) {
    public static final String KIND = "notify.drill";
    private static final String NEWEST = "newest";

    public Edit edit() {
        return Edit.put(KIND, NEWEST, Map.of("key", key, "at", Long.toString(at), "obstacle", obstacle));
    }

    /** Empty for an entry that this release cannot read. */
    public static Optional<Drill> of(LogbookEvent event) {
        boolean isReadable = event.field("key").matches("[0-9a-f]{16}") && event.field("at").matches("\\d{1,15}");
        return isReadable ? Optional.of(new Drill(event.field("key"), Long.parseLong(event.field("at")), event.field("obstacle")))
                : Optional.empty();
    }

    public static Optional<Drill> newest(Logbook logbook) {
        return logbook.get(KIND, NEWEST).flatMap(Drill::of);
    }

    public boolean isPutOff() {
        return !obstacle.isEmpty();
    }
}
