package sensornet.monitor.notify.delivery;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;

/**
 * A drill (a scheduled test that asks people to tap a button on their phones) that has become due. {@link DrillTask} sends it unless it is
 * postponed. Only the newest drill is kept in memory; earlier ones are in the logbook's history.
 *
 * @param key the drill's id, which is the same on every host and is used in its button
 * @param at the time of the drill in milliseconds since 1970, by a clock that most hosts agree with
 * @param obstacle why the drill is postponed, or empty
 * @param phones the names of the channels to test, by target. A retry includes only those that the first attempt did not reach
 */
public record Drill(String key, long at, String obstacle, Map<String, String> phones) {
    public static final String KIND = "notify.drill";
    /** The number of phones that fit in one logbook field. */
    public static final int MAX_PHONES = 40;
    private static final String NEWEST = "newest";
    private static final Pattern PAIR = Pattern.compile("(\\w+)=(\\S+)");

    public Drill {
        phones = Map.copyOf(phones);
    }

    public Edit edit() {
        String pairs = phones.entrySet().stream().map(Object::toString).sorted().collect(Collectors.joining(" "));
        return Edit.put(KIND, NEWEST, Map.of("key", key, "at", Long.toString(at), "obstacle", obstacle, "phones", pairs));
    }

    /** Returns the edit that cancels the drill for the phones that have not received it yet. */
    public static Edit cancel() {
        return Edit.remove(KIND, NEWEST);
    }

    /** Parses a logbook entry, or returns empty if this release cannot read it. */
    public static Optional<Drill> of(LogbookEvent event) {
        if (!event.field("key").matches("[0-9a-f]{16}") || !event.field("at").matches("\\d{1,15}")) {
            return Optional.empty();
        }
        Map<String, String> phones = new HashMap<>();
        PAIR.matcher(event.field("phones")).results().forEach(pair -> phones.put(pair.group(1), pair.group(2)));
        return Optional.of(new Drill(event.field("key"), Long.parseLong(event.field("at")), event.field("obstacle"), phones));
    }

    public static Optional<Drill> newest(Logbook logbook) {
        return logbook.get(KIND, NEWEST).flatMap(Drill::of);
    }

    public boolean isPostponed() {
        return !obstacle.isEmpty();
    }
}
