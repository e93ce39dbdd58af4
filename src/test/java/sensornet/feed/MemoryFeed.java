package sensornet.feed;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.LongSupplier;

/** Gives a simulated process the real {@link Dispatcher}, without the journal and the thread of a {@link RecordFeed}. */
public final class MemoryFeed {
    private final Dispatcher dispatcher;

    public MemoryFeed(PastReadings past, ImportedRows imported, LongSupplier wallClock, Follower follower) {
        dispatcher = new Dispatcher(past, wallClock);
        dispatcher.imported(imported);
        dispatcher.add(follower);
    }

    /** Delivers each sensor's newest rows, as a peer does at startup. */
    public void start() {
        try {
            dispatcher.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void commit(CommittedReading reading) {
        dispatcher.readings(List.of(reading));
    }

    public void rewindTo(long sequence) {
        dispatcher.rewoundTo(sequence);
    }
}
