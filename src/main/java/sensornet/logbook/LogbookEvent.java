package sensornet.logbook;

import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * One entry of the logbook. It never changes.
 *
 * @param clock logical: above that of every event that its host had seen
 * @param timeMs the wall clock of its host, in milliseconds since 1970. It is for people and timers, and decides no conflict
 * @param host the id of the peer that wrote it
 * @param author who asked for it, up to {@link #MAX_AUTHOR} characters; empty if the peer acted by itself
 * @param replaces the values of its kind and key that its host held
 */
public record LogbookEvent(EventId id, long clock, long timeMs, String host, String author, List<EventId> replaces, Edit edit) {
    public static final int MAX_AUTHOR = 128;
    public static final int MAX_REPLACES = 32;
    /** Total, the same on every host, and an event comes after all that its host had seen. */
    public static final Comparator<LogbookEvent> ORDER = Comparator.comparingLong(LogbookEvent::clock).thenComparing(LogbookEvent::id);

    public LogbookEvent {
        Edit.checkText("the author", author, MAX_AUTHOR);
        replaces = List.copyOf(replaces);
    }

    public Edit.Action action() {
        return edit.action();
    }

    public String kind() {
        return edit.kind();
    }

    public String key() {
        return edit.key();
    }

    public Map<String, String> fields() {
        return edit.fields();
    }

    /** The text of that field; empty if there is none. */
    public String field(String name) {
        return edit.fields().getOrDefault(name, "");
    }
}
