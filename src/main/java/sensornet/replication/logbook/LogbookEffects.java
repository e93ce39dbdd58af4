package sensornet.replication.logbook;

import java.util.List;
import java.util.function.Consumer;

/** The disk I/O and callbacks that the logbook requests. Methods run under the {@code GroupView} monitor, and only queue work. */
public interface LogbookEffects {

    /** Appends an encoded event to the file and fsyncs it, retrying until that succeeds. Then calls {@link Replication#onStored}. */
    void write(String event);

    /**
     * Reads one {@link EventBatch} from the file, starting at a position that is already on disk.
     *
     * @param done called under the monitor with the events, or with an empty list if the file cannot be read
     */
    void read(long position, Consumer<List<String>> done);

    /** Runs a listener or callback outside the monitor. Calls run in the order in which they were queued. */
    void announce(Runnable call);
}
