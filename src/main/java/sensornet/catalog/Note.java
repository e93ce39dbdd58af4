package sensornet.catalog;

import java.util.Map;
import java.util.Optional;
import sensornet.base.text.SensorPattern;
import sensornet.logbook.Edit;
import sensornet.logbook.LogbookEvent;

/**
 * A remark on a sensor's record. Times are milliseconds since 1970.
 *
 * @param sensor an id, or a pattern
 * @param to exclusive; equal to {@code from} for a note on one moment
 * @param excludes whether the readings of that stretch are left out of charts and means
 * @param written when it was made
 */
public record Note(String sensor, long from, long to, String text, boolean excludes, String author, long written) {
    /** The field that is "true" if a name was typed, for which the id in {@code sensor} only stands. */
    public static final String BY_NAME = "by-name";

    static final String KIND = "note";

    /** Empty if a later release or a damaged event has made it unreadable. */
    public static Optional<Note> of(LogbookEvent event) {
        try {
            return Optional.of(new Note(event.field("sensor"), Long.parseLong(event.field("from")), Long.parseLong(event.field("to")),
                    event.field("text"), event.field("exclude").equals("true"), event.author(), event.timeMs()));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    /** The same note twice is one note, so a command can be repeated. */
    public String key() {
        return sensor + " " + from + " " + to + " " + Integer.toHexString(text.hashCode());
    }

    Edit put(String summary, boolean byName) {
        return Edit.put(KIND, key(), Map.of("sensor", sensor, "from", Long.toString(from), "to", Long.toString(to), "text", text,
                "exclude", Boolean.toString(excludes), BY_NAME, Boolean.toString(byName), Edit.SUMMARY, summary));
    }

    SensorPattern selector() {
        return new SensorPattern(sensor);
    }

    /** Whether it concerns any moment from {@code start} to {@code end}, exclusive. */
    public boolean touches(long start, long end) {
        return from < end && (to > start || from >= start);
    }

    /** Whether it leaves out a reading of that time. */
    public boolean leavesOut(long millis) {
        return excludes && millis >= from && millis < to;
    }
}
