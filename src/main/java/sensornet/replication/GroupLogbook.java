package sensornet.replication;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.EventLog;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEffects;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.logbook.Replication;
import sensornet.replication.logbook.Roster;

/** A peer's replicated {@link Logbook}, with the callbacks for its disk I/O. Thread-safe: it uses the {@link PeerProtocol}'s monitor. */
public final class GroupLogbook implements Logbook {
    private final PeerProtocol protocol;
    private final EventLog log;
    private final Replication replication;
    private final LongSupplier wallClock;
    private final Consumer<Predicate<LogbookEvent>> file;

    /**
     * Creates the logbook and attaches it to the protocol, which must not have started yet.
     *
     * @param log the events loaded from the logbook's file
     * @param origin a random number that is new at each startup
     * @param wallClock supplies the time in milliseconds since 1970
     * @param file reads the logbook's file for {@link #history}
     */
    public GroupLogbook(PeerProtocol protocol, EventLog log, LogbookEffects effects, long origin, LongSupplier wallClock,
                        Consumer<Predicate<LogbookEvent>> file) {
        this.protocol = protocol;
        this.log = log;
        this.wallClock = wallClock;
        this.file = file;
        synchronized (protocol.group()) {
            replication = new Replication(protocol.group(), log, effects, origin);
            protocol.attach(replication);
        }
    }

    @Override
    public Optional<LogbookEvent> get(String kind, String key) {
        synchronized (protocol.group()) {
            return log.state().get(kind, key);
        }
    }

    @Override
    public List<LogbookEvent> all(String kind) {
        synchronized (protocol.group()) {
            return log.state().all(kind);
        }
    }

    @Override
    public Roster roster() {
        synchronized (protocol.group()) {
            return replication.roster();
        }
    }

    @Override
    public void addListener(Listener listener) {
        synchronized (protocol.group()) {
            replication.addListener(listener);
        }
    }

    @Override
    public List<LogbookEvent> append(String author, List<Edit> edits, Consumer<Outcome> done) {
        return protocol.call(() -> replication.append(wallClock.getAsLong(), author, edits, done));
    }

    @Override
    public void history(Predicate<LogbookEvent> reader) {
        file.accept(reader);
    }

    /** See {@link Replication#lagging}. */
    public List<String> lagging() {
        synchronized (protocol.group()) {
            return replication.lagging();
        }
    }

    /** Called when the events before the given position have been synced to disk. */
    public void onStored(long position) {
        protocol.routineEvent(() -> replication.onStored(position));
    }

    /** See {@link Replication#onRepaired}. */
    public void onRepaired(EventLog left) {
        protocol.routineEvent(() -> replication.onRepaired(left, wallClock.getAsLong()));
    }

    /** Passes the result of {@link LogbookEffects#read} to its callback, under the protocol's monitor. */
    public void onRead(Consumer<List<String>> done, List<String> events) {
        protocol.routineEvent(() -> done.accept(events));
    }
}
