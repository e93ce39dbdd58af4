package sensornet.export.table;

import java.util.List;
import sensornet.catalog.Derived;
import sensornet.catalog.Note;

/**
 * A sensor as people know it, with what was chosen of it.
 *
 * @param name its id if it has no other
 * @param ids those that have readings
 * @param earliest the time of its first reading, in milliseconds since 1970
 * @param latest that of its last
 * @param notes by their beginning
 */
public record NamedSensor(String name, List<String> ids, List<String> quantities, long earliest, long latest, List<Note> notes) {
    public static final List<String> DERIVED_FROM = List.of(Derived.TEMPERATURE, Derived.HUMIDITY);

    /** The same with only the notes about that span of time. */
    public NamedSensor during(long from, long to) {
        return new NamedSensor(name, ids, quantities, earliest, latest, notes.stream().filter(note -> note.touches(from, to)).toList());
    }

    public boolean hasExclusions() {
        return notes.stream().anyMatch(Note::excludes);
    }
}
