package sensornet.notify.delivery;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import sensornet.base.Internal;
import sensornet.logbook.Edit;
import sensornet.logbook.Logbook;
import sensornet.logbook.LogbookEvent;

/**
 * A drill whose time has come. Unless it is put off, {@link DrillTask} rings its phones. Only the newest takes memory; the logbook's
 * history has the others.
 *
 * @param key the same on every host, and the id in its button
 * @param at milliseconds since 1970, by a clock that most hosts agree with
 * @param obstacle why it is put off, or empty
 * @param phones the names of the channels that it is for, by their targets. A second try is only for those that the first did not reach
 */
@Internal
public record Drill(String key, long at, String obstacle, Map<String, String> phones) {
    public static final String KIND = "notify.drill";
    /** So many fit a field of the logbook. */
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

    /** Those that it has not reached yet do not get it any more. */
    public static Edit callOff() {
        return Edit.remove(KIND, NEWEST);
    }

    /** Empty for an entry that this release cannot read. */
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

    public boolean isPutOff() {
        return !obstacle.isEmpty();
    }
}
