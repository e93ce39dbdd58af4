package sensornet.replication.logbook;

import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * One immutable entry of the logbook.
 *
 * @param clock a logical (Lamport) clock, greater than that of every event that the writer had seen
 * @param timeMs the writer's wall time in milliseconds since 1970, used for display and timers but never to resolve conflicts
 * @param host the id of the peer that wrote the event
 * @param author the user who requested the change, up to {@link #MAX_AUTHOR} characters; empty if the peer acted on its own
 * @param replaces the ids of the puts that this event supersedes: those that the writer held for the same kind and key
 */
public record LogbookEvent(EventId id, long clock, long timeMs, String host, String author, List<EventId> replaces, Edit edit) {
    public static final int MAX_AUTHOR = 128;
    public static final int MAX_REPLACES = 32;
    /** A total order that is the same on every host, and in which each event follows all events that its writer had seen. */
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
