package sensornet.logbook;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The logbook as features see it: for each kind and key at most one value, the same on all hosts that hold the same events.
 * An edit wins over all that its host had seen. Of concurrent puts the last in {@link LogbookEvent#ORDER} wins, and a put
 * survives a concurrent removal.
 *
 * <p>Any thread may call any method, and only {@link #history} blocks. Listeners and callbacks are called one at a time, in
 * order, with no lock held, and never from within the call that caused them. They may call the logbook, and must return quickly.
 */
public interface Logbook {

    /** How an append ended. The events stay in force either way, and go on spreading. */
    enum Outcome {
        /** Every keeper of the view has them on disk. */
        CONFIRMED,
        /** Not within 30 seconds, or this peer stopped. */
        UNCONFIRMED
    }

    /** Told of changes after they were made, so the state may be further by then. */
    interface Listener {
        /** An event is new on this peer: its own or another's, winning or not. {@link #get} has the value of its key. */
        default void onEvent(LogbookEvent event) {
        }

        default void onRoster(Roster roster) {
        }
    }

    /** The put that is in force for that key. */
    Optional<LogbookEvent> get(String kind, String key);

    /** The puts in force of that kind, one for each key, in {@link LogbookEvent#ORDER}. */
    List<LogbookEvent> all(String kind);

    Roster roster();

    /** The listener hears of what happens from now on: add it first, then read the state. */
    void addListener(Listener listener);

    /**
     * Makes one event of each edit. They are in force on this peer when the call returns, also without a view or a quorum. Other
     * peers get them in this order, and a crash may keep only the first ones.
     *
     * @param author who asked for it; empty if the peer acts by itself
     * @param done called once
     * @throws LogbookFullException nothing was appended
     */
    List<LogbookEvent> append(String author, List<Edit> edits, Consumer<Outcome> done);

    /** One edit, for a caller that does not wait for the confirmation. */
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
