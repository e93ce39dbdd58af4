package sensornet.replication.logbook;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Access to the events of {@link Logbook#history} for the duration of one query. Positions increase in arrival order, and are valid only
 * within that query. All methods throw {@link java.io.UncheckedIOException} if the file cannot be read.
 */
public interface Past {

    /** A logbook that can run queries without reading its whole history. */
    interface Indexed {
        /** See {@link Past#ask}. */
        <R> R ask(Function<Past, R> query);
    }

    /**
     * Selects events by kind, and defines a small outline of each to keep in memory, so that a query can filter events before reading them.
     * Equal indexes share that memory, so the function must be a constant.
     *
     * @param outline a pure function that returns the event's outline, or empty to omit the event
     */
    record Index<T>(Set<String> kinds, Function<LogbookEvent, Optional<T>> outline) {
        private static final Function<LogbookEvent, Optional<Long>> TIME = event -> Optional.of(event.timeMs());

        /** Returns an index of all events of these kinds, with each event's wall time as its outline. */
        public static Index<Long> of(Set<String> kinds) {
            return new Index<>(kinds, TIME);
        }
    }

    /** One event of an index. */
    record Entry<T>(T outline, long position, Supplier<LogbookEvent> reader) {
        /** Reads the full event. Call it before the query returns. */
        public LogbookEvent event() {
            return reader.get();
        }
    }

    /** Passes each entry of the index to the consumer, in arrival order. */
    <T> void each(Index<T> index, Consumer<Entry<T>> consumer);

    /** Returns the last {@code limit} matching events from position {@code from} to {@code to} (exclusive), in arrival order. */
    List<LogbookEvent> last(long from, long to, Predicate<LogbookEvent> wanted, int limit);

    /** Runs the query on the calling thread. The query restarts if the file turns out to have changed, so it must be repeatable. */
    static <R> R ask(Logbook logbook, Function<Past, R> query) {
        return logbook instanceof Indexed indexed ? indexed.ask(query) : query.apply(new ScannedPast(logbook));
    }
}
