package sensornet.domain.choice;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import sensornet.base.BoundedMap;
import sensornet.model.payload.Ids;

/**
 * Lists of the fields that a sensor has sent, where that decides how its later messages are read. The lists of a sensor share one
 * logbook entry, so they survive a restart and apply on every host. Not thread-safe.
 */
public final class SeenFields {
    /** The prefix of the list of fields that {@code map} directs to a column. */
    public static final String MAPPED = "mapped_";
    /** Follows {@link #MAPPED} in the name of the list that all extra columns share. */
    public static final String EXTRA = "extra";
    /** The prefix of a column's list of substitutes: plainly named fields that have filled it since its usual field was last sent. */
    public static final String SUBSTITUTES = "substitutes_";
    public static final String SET_POINTS = "set_points";
    /** The list of main columns whose substitute field is so new that it may still turn out to be a set point. */
    public static final String IN_DOUBT = "in_doubt";
    /** The list of displaced fields. A field is displaced if another field in the same message is mapped to its name. */
    public static final String DISPLACED = "displaced";
    /** The list of the first two labels in each array that is not split by label, as {@code ARRAY:LABEL}. */
    public static final String LABELS = "labels";
    static final String SUBJECT = "fields";

    private static final int MAX_SENSORS = 3000;
    /** The maximum length of one list. All lists of a sensor must fit into one logbook event. */
    private static final int MAX_CHARACTERS = 750;

    private final FirstChoices group;
    /** This host's own changes take precedence, so that hosts with different options do not overwrite each other for ever. */
    private final Map<String, Map<String, String>> changes = BoundedMap.of(MAX_SENSORS);

    public SeenFields(FirstChoices group) {
        this.group = group;
    }

    /** Returns the sensor's entry as the logbook has it now. Unlike {@link #get}, it does not wait for the logbook at startup. */
    public Map<String, String> stored(String sensor) {
        return group.get(sensor, SUBJECT);
    }

    public List<String> get(String sensor, String list) {
        String names = entry(sensor).getOrDefault(list, "");
        return names.isEmpty() ? List.of() : List.of(names.split(" "));
    }

    /** Replaces a list, unless it would become too long. */
    public void set(String sensor, String list, Collection<String> names) {
        String text = String.join(" ", new TreeSet<>(names));
        if (text.length() > MAX_CHARACTERS || text.equals(entry(sensor).getOrDefault(list, "")) || !Ids.isId(sensor)) {
            return;
        }
        changes.computeIfAbsent(sensor, id -> new HashMap<>()).put(list, text);
        String label = list.replace(MAPPED + EXTRA, "renamed fields").replace(MAPPED, "fields mapped to ")
                .replace(SUBSTITUTES, "substitute fields for ").replace(SET_POINTS, "set points")
                .replace(IN_DOUBT, "columns with a new substitute").replace(DISPLACED, "fields beside a mapped one");
        group.put(sensor, SUBJECT, entry(sensor), "its " + label + " are: " + (text.isEmpty() ? "none" : text));
    }

    public void add(String sensor, String list, String name) {
        Collection<String> names = new TreeSet<>(get(sensor, list));
        names.add(name);
        set(sensor, list, names);
    }

    public void remove(String sensor, String list, String name) {
        set(sensor, list, get(sensor, list).stream().filter(each -> !each.equals(name)).toList());
    }

    private Map<String, String> entry(String sensor) {
        group.awaitRecord();
        Map<String, String> entry = new HashMap<>(stored(sensor));
        entry.putAll(changes.getOrDefault(sensor, Map.of()));
        return entry;
    }
}
