package sensornet.replication.logbook;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A replicated map with at most one value for each kind and key. Hosts that hold the same events have the same values. An edit overrides
 * all edits that its host had seen. Among concurrent puts, the last in {@link LogbookEvent#ORDER} wins, and a put survives a concurrent
 * removal.
 *
 * <p>Any thread may call any method, and only {@link #history} blocks. Listeners and callbacks are called one at a time, in order, with no
 * lock held, and never from within the call that caused them. They may call the logbook, and must return quickly.
 */
public interface Logbook {

    /** The result of an append. In both cases, the events stay in effect and continue to be replicated. */
    enum Outcome {
        /** Every member of the view that keeps a logbook has the events on disk. */
        CONFIRMED,
        /** The events were not confirmed within 30 seconds, or this peer stopped first. */
        UNCONFIRMED
    }

    /** Receives changes asynchronously, so the logbook may have changed again by the time of the call. */
    interface Listener {
        /** Called for each new local or remote event, even one that lost a conflict. Use {@link #get} for the key's current value. */
        default void onEvent(LogbookEvent event) {
        }

        default void onRoster(Roster roster) {
        }
    }

    /** Returns the put event that holds the key's current value, or empty if the key has none. */
    Optional<LogbookEvent> get(String kind, String key);

    /** Returns the current put event of each key of this kind, in {@link LogbookEvent#ORDER}. */
    List<LogbookEvent> all(String kind);

    Roster roster();

    /** Registers a listener for future changes. To miss none, add the listener first and then read the state. */
    void addListener(Listener listener);

    /**
     * Appends one event for each edit. The events are in effect on this peer when the call returns, even without a view or a quorum. Other
     * peers receive them in this order. The append is not atomic: a crash may keep only the first events.
     *
     * @param author the user who requested the change, or an empty string if the peer acts on its own
     * @param done called once with the outcome
     * @throws LogbookFullException if there is no room, in which case nothing was appended
     */
    List<LogbookEvent> append(String author, List<Edit> edits, Consumer<Outcome> done);

    /** Appends one edit, for a caller that does not need the confirmation. */
    default LogbookEvent append(String author, Edit edit) {
        return append(author, List.of(edit), outcome -> { }).get(0);
    }

    /**
     * Reads the events on this peer's disk on the calling thread, in the order of their arrival, until the reader returns false.
     *
     * @throws java.io.UncheckedIOException the file cannot be read
     */
    void history(Predicate<LogbookEvent> reader);
}
