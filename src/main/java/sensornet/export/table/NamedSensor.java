package sensornet.export.table;

import java.io.IOException;
import java.util.List;
import sensornet.catalog.Derived;
import sensornet.catalog.Note;
import sensornet.internal.past.Stint;
import sensornet.internal.timeline.SensorLife;

/**
 * A sensor as people know it, with what was chosen of it.
 *
 * @param name its id if it has no other
 * @param ids those that have readings in or before the period
 * @param earliest the time of its first reading, in milliseconds since 1970
 * @param latest that of its last
 * @param notes by their beginning
 * @param life null if all readings of these ids count
 */
public record NamedSensor(String name, List<String> ids, List<String> quantities, long earliest, long latest, List<Note> notes,
        SensorLife life) {
    public static final List<String> DERIVED_FROM = List.of(Derived.TEMPERATURE, Derived.HUMIDITY);

    public NamedSensor(String name, List<String> ids, List<String> quantities, long earliest, long latest, List<Note> notes) {
        this(name, ids, quantities, earliest, latest, notes, null);
    }

    /** Whose readings it has when; also beyond the period, since those tell its pace. */
    List<Stint> stints() throws IOException {
        return life == null ? ids.stream().map(Stint::always).toList() : List.copyOf(life.readings().keySet());
    }

    /** The same with other quantities. */
    public NamedSensor with(List<String> others) {
        return new NamedSensor(name, ids, others, earliest, latest, notes, life);
    }

    /** The same with only the notes about that span of time. */
    public NamedSensor during(long from, long to) {
        return new NamedSensor(name, ids, quantities, earliest, latest, notes.stream().filter(note -> note.touches(from, to)).toList(),
                life);
    }

    public boolean hasExclusions() {
        return notes.stream().anyMatch(Note::excludes);
    }
}
