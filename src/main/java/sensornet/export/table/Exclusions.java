package sensornet.export.table;

import java.util.List;
import sensornet.catalog.Note;

/** Tells whether a time lies in an excluded stretch of a sensor. The times that it is asked must not fall. */
public final class Exclusions {
    private final List<Note> stretches;
    private int next;
    /** The greatest end of the stretches that have begun. */
    private long until = Long.MIN_VALUE;

    public Exclusions(NamedSensor sensor) {
        stretches = sensor.notes().stream().filter(Note::excludes).toList();
    }

    public boolean contains(long time) {
        advanceTo(time);
        return time < until;
    }

    /** The cursor only saves searching: it changes no answer for this time or a later one. */
    private void advanceTo(long time) {
        while (next < stretches.size() && stretches.get(next).from() <= time) {
            until = Math.max(until, stretches.get(next++).to());
        }
    }

    /** The first later time at which the answer of {@link #contains} may be another. */
    public long nextChange(long time) {
        advanceTo(time);
        if (time < until) {
            return until;
        }
        return next < stretches.size() ? stretches.get(next).from() : Long.MAX_VALUE;
    }
}
