package sensornet.replication.logbook;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;

/** Queries a logbook without an index, as in the simulation, by reading all events on each call. Positions are event numbers. */
record ScannedPast(Logbook logbook) implements Past {
    @Override
    public <T> void each(Index<T> index, Consumer<Entry<T>> consumer) {
        scan((event, position) -> {
            if (index.kinds().contains(event.kind())) {
                index.outline().apply(event).ifPresent(outline -> consumer.accept(new Entry<>(outline, position, () -> event)));
            }
        });
    }

    @Override
    public List<LogbookEvent> last(long from, long to, Predicate<LogbookEvent> wanted, int limit) {
        Deque<LogbookEvent> found = new ArrayDeque<>();
        scan((event, position) -> {
            if (position >= from && position < to && wanted.test(event)) {
                found.add(event);
            }
            if (found.size() > limit) {
                found.remove();
            }
        });
        return List.copyOf(found);
    }

    private void scan(ObjLongConsumer<LogbookEvent> reader) {
        long[] position = {0};
        logbook.history(event -> {
            reader.accept(event, position[0]++);
            return true;
        });
    }
}
