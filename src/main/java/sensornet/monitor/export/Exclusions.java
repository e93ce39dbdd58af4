package sensornet.monitor.export;

import java.util.List;
import sensornet.monitor.catalog.Note;

/** Checks whether a time lies in a period that one of a sensor's notes excludes. The queried times must never decrease. */
public final class Exclusions {
    private final List<Note> periods;
    private int next;
    /** The latest end time of the excluded periods that began at or before the last queried time. */
    private long until = Long.MIN_VALUE;

    public Exclusions(NamedSensor sensor) {
        periods = sensor.notes().stream().filter(Note::excludes).toList();
    }

    public boolean contains(long time) {
        advanceTo(time);
        return time < until;
    }

    /** Consumes the periods that begin at or before {@code time}, so that later queries need not search them again. */
    private void advanceTo(long time) {
        while (next < periods.size() && periods.get(next).from() <= time) {
            until = Math.max(until, periods.get(next++).to());
        }
    }

    /** Returns the first time after {@code time} at which the result of {@link #contains} may change. */
    public long nextChange(long time) {
        advanceTo(time);
        if (time < until) {
            return until;
        }
        return next < periods.size() ? periods.get(next).from() : Long.MAX_VALUE;
    }
}
