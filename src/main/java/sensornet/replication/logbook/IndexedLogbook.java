package sensornet.replication.logbook;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** Pairs a logbook with the index of its file. The replicated logbook is pure, so it cannot read that file itself. */
public record IndexedLogbook(Logbook logbook, Past.Indexed index) implements Logbook, Past.Indexed {
    @Override
    public <R> R ask(Function<Past, R> query) {
        return index.ask(query);
    }

    @Override
    public Optional<LogbookEvent> get(String kind, String key) {
        return logbook.get(kind, key);
    }

    @Override
    public List<LogbookEvent> all(String kind) {
        return logbook.all(kind);
    }

    @Override
    public Roster roster() {
        return logbook.roster();
    }

    @Override
    public void addListener(Listener listener) {
        logbook.addListener(listener);
    }

    @Override
    public List<LogbookEvent> append(String author, List<Edit> edits, Consumer<Outcome> done) {
        return logbook.append(author, edits, done);
    }

    @Override
    public void history(Predicate<LogbookEvent> reader) {
        logbook.history(reader);
    }
}
