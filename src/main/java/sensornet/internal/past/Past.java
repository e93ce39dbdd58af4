package sensornet.internal.past;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import sensornet.logbook.Logbook;
import sensornet.logbook.LogbookEvent;

/**
 * The events of {@link Logbook#history}, for the length of one question. A position grows with the order of arrival, and means nothing
 * to another question. All methods throw {@link java.io.UncheckedIOException} if the file cannot be read.
 */
public interface Past {

    /** A logbook that can answer without reading all of its history. */
    interface Indexed {
        /** See {@link Past#ask}. */
        <R> R ask(Function<Past, R> question);
    }

    /**
     * Some events, and what stays in memory of each, so that a question can choose among them before it reads any. Equal indexes
     * share that memory, so the function has to be a constant.
     *
     * @param outline depends on nothing but the event; empty to leave it out
     */
    record Index<T>(Set<String> kinds, Function<LogbookEvent, Optional<T>> outline) {
        private static final Function<LogbookEvent, Optional<Long>> TIME = event -> Optional.of(event.timeMs());

        /** All events of these kinds, each with its wall time. */
        public static Index<Long> of(Set<String> kinds) {
            return new Index<>(kinds, TIME);
        }
    }

    /** One event of an index. */
    record Entry<T>(T outline, long position, Supplier<LogbookEvent> reader) {
        /** Reads it. Call it before the question returns. */
        public LogbookEvent event() {
            return reader.get();
        }
    }

    /** In the order of their arrival. */
    <T> void each(Index<T> index, Consumer<Entry<T>> taker);

    /** The last wanted events from the position {@code from} up to before {@code to}, in the order of their arrival. */
    List<LogbookEvent> last(long from, long to, Predicate<LogbookEvent> wanted, int most);

    /** Answers on the calling thread. The question is begun again if the file turns out to have changed, so it must be repeatable. */
    static <R> R ask(Logbook logbook, Function<Past, R> question) {
        return logbook instanceof Indexed indexed ? indexed.ask(question) : question.apply(new ScannedPast(logbook));
    }
}
