package sensornet.protocol;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import sensornet.logbook.Edit;
import sensornet.logbook.EventLog;
import sensornet.logbook.Logbook;
import sensornet.logbook.LogbookEffects;
import sensornet.logbook.LogbookEvent;
import sensornet.logbook.Replication;
import sensornet.logbook.Roster;

/** The logbook of a peer: the entry points of features and of the disk, each under the monitor of its {@link PeerProtocol}. */
public final class GroupLogbook implements Logbook {
    private final PeerProtocol protocol;
    private final EventLog log;
    private final Replication replication;
    private final LongSupplier wallClock;
    private final Consumer<Predicate<LogbookEvent>> file;

    /**
     * Make it before the protocol starts.
     *
     * @param log with the events of the file
     * @param origin random, and drawn anew at each start
     * @param wallClock milliseconds since 1970
     * @param file does the work of {@link #history}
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

    /** The events before that position are forced to disk. */
    public void onStored(long position) {
        protocol.event(false, () -> replication.onStored(position));
    }

    /** See {@link Replication#onRepaired}. */
    public void onRepaired(EventLog left) {
        protocol.event(false, () -> replication.onRepaired(left, wallClock.getAsLong()));
    }

    /** Hands over the result of {@link LogbookEffects#read}. */
    public void onRead(Consumer<List<String>> done, List<String> events) {
        protocol.event(false, () -> done.accept(events));
    }
}
