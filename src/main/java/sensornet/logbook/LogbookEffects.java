package sensornet.logbook;

import java.util.List;
import java.util.function.Consumer;

/** What the logbook asks of the world, beside sending. Called under the monitor: each method only queues. */
public interface LogbookEffects {

    /** Append the text of an event to the file and force it, trying until that succeeds; then call {@link Replication#onStored}. */
    void write(String event);

    /**
     * Read an {@link EventBatch} from a position that is on disk.
     *
     * @param done to be called under the monitor; with no events if the file cannot be read
     */
    void read(long position, Consumer<List<String>> done);

    /** Run a listener or a callback without the monitor, in the order of these calls. */
    void announce(Runnable call);
}
