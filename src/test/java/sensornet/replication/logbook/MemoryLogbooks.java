package sensornet.replication.logbook;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;

/**
 * The logbooks of a group, in memory, for tests of what builds on them. Events spread, and listeners and callbacks are called, only
 * in {@link #settle}: a test that kills a host before that loses what only this host knew.
 */
public final class MemoryLogbooks {
    /** Gets an append's edits and the number written so far, before and after each event. It may throw, to simulate a power failure. */
    public ObjIntConsumer<List<Edit>> onProgress = (edits, written) -> { };
    private final LongSupplier wallClock;
    private final Map<String, Host> hosts = new LinkedHashMap<>();
    private long origins;

    public MemoryLogbooks(LongSupplier wallClock) {
        this.wallClock = wallClock;
    }

    /** The running peer with that id; a new one has an empty logbook and no view. */
    public synchronized Host host(String id) {
        return hosts.computeIfAbsent(id, Host::new);
    }

    /** These hosts are one recording view from now on, the watcher first. Two calls with different hosts make a partition. */
    public void view(String... ids) {
        view(List.of(ids), true);
    }

    public synchronized void view(List<String> members, boolean recording) {
        members.forEach(id -> host(id).setRoster(new Roster(id, members, recording, false)));
    }

    /** Ends that process, and returns its next start, which has no view and no listeners. The others' view stays as it is. */
    public synchronized Host restart(String id, boolean keepData) {
        Host before = hosts.remove(id);
        Host next = host(id);
        if (keepData && before != null) {
            before.events.forEach(next::take);
        }
        return next;
    }

    /** Exchanges events within each view and calls listeners and callbacks, until nothing is left to do. */
    public void settle() {
        for (int calls = 0; calls < 10_000_000; calls++) {
            Runnable call = nextCall();
            if (call == null) {
                return;
            }
            call.run();
        }
        throw new AssertionError("the listeners never come to rest");
    }

    private synchronized Runnable nextCall() {
        if (hosts.values().stream().allMatch(host -> host.calls.isEmpty())) {
            hosts.values().forEach(Host::pull);
            hosts.values().forEach(Host::confirm);
        }
        return hosts.values().stream().filter(host -> !host.calls.isEmpty()).findFirst().map(host -> host.calls.remove()).orElse(null);
    }

    /** The logbook of one process. */
    public final class Host implements Logbook {
        private final long origin = ++origins;
        private final LogbookState state = new LogbookState();
        private final List<LogbookEvent> events = new ArrayList<>();
        private final List<Listener> listeners = new ArrayList<>();
        private final List<Consumer<Outcome>> waiting = new ArrayList<>();
        private final Queue<Runnable> calls = new ArrayDeque<>();
        private final Map<Host, Integer> pulled = new LinkedHashMap<>();
        private Roster roster;
        private long counter;

        private Host(String id) {
            roster = Roster.outside(id);
        }

        private void setRoster(Roster next) {
            roster = next;
            listeners.forEach(listener -> calls.add(() -> listener.onRoster(next)));
        }

        /** Adds an event as if another host had sent it. */
        public void take(LogbookEvent event) {
            if (state.add(event)) {
                events.add(event);
                listeners.forEach(listener -> calls.add(() -> listener.onEvent(event)));
            }
        }

        private List<Host> reached() {
            return roster.members().stream().map(hosts::get).filter(other -> other.roster.members().equals(roster.members())).toList();
        }

        private void pull() {
            for (Host other : reached()) {
                List.copyOf(other.events.subList(pulled.getOrDefault(other, 0), other.events.size())).forEach(this::take);
                pulled.put(other, other.events.size());
            }
            if (!roster.caughtUp() && !roster.members().isEmpty()) {
                setRoster(new Roster(roster.self(), roster.members(), roster.recording(), true));
            }
        }

        private void confirm() {
            if (!roster.members().isEmpty() && reached().size() == roster.members().size()) {
                waiting.forEach(done -> calls.add(() -> done.accept(Outcome.CONFIRMED)));
                waiting.clear();
            }
        }

        @Override
        public Optional<LogbookEvent> get(String kind, String key) {
            synchronized (MemoryLogbooks.this) {
                return state.get(kind, key);
            }
        }

        @Override
        public List<LogbookEvent> all(String kind) {
            synchronized (MemoryLogbooks.this) {
                return state.all(kind);
            }
        }

        @Override
        public Roster roster() {
            synchronized (MemoryLogbooks.this) {
                return roster;
            }
        }

        @Override
        public void addListener(Listener listener) {
            synchronized (MemoryLogbooks.this) {
                listeners.add(listener);
            }
        }

        @Override
        public List<LogbookEvent> append(String author, List<Edit> edits, Consumer<Outcome> done) {
            synchronized (MemoryLogbooks.this) {
                state.checkRoom(edits);
                List<LogbookEvent> made = new ArrayList<>();
                onProgress.accept(edits, 0);
                for (Edit edit : edits) {
                    LogbookEvent event = state.next(new EventId(origin, ++counter), wallClock.getAsLong(), roster.self(), author, edit);
                    take(event);
                    made.add(event);
                    onProgress.accept(edits, made.size());
                }
                waiting.add(done);
                return made;
            }
        }

        @Override
        public void history(Predicate<LogbookEvent> reader) {
            List<LogbookEvent> copy;
            synchronized (MemoryLogbooks.this) {
                copy = List.copyOf(events);
            }
            for (LogbookEvent event : copy) {
                if (!reader.test(event)) {
                    return;
                }
            }
        }
    }
}
