package sensornet.sim;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.model.View;
import sensornet.model.ViewId;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.EventId;
import sensornet.replication.logbook.EventText;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.logbook.LostEvents;
import sensornet.replication.logbook.Roster;
import sensornet.replication.store.MemoryDisk;
import sensornet.replication.store.logbook.LogbookFile;
import sensornet.replication.wire.Message;

/**
 * The logbooks of a run: people who edit a few keys on any host at any time, faults of the logbook's disk, and its invariants. In a
 * run without logbooks nothing here happens.
 */
final class Logbooks {
    private static final String KIND = "rule";
    private static final int KEYS = 5;
    private static final int MAX_EDITS = 150;
    private static final long CONVERGE_WITHIN = 60 * SimClock.SECOND;

    private record Install(ViewId view, Identity member) {
    }

    final LogbookLossAudit losses;
    private final Simulation sim;
    private final Rng rng;
    private final Map<SimHost, MemoryDisk> disks = new HashMap<>();
    private final Map<SimHost, Map<String, byte[]>> backups = new HashMap<>();
    /** The latest process of each host, unless its disk was lost since. */
    private final Map<SimHost, SimLogbook> latest = new HashMap<>();
    private final Map<Identity, SimLogbook> byIdentity = new HashMap<>();
    private final List<LogbookEvent> events = new ArrayList<>();
    private final Map<EventId, Integer> numbers = new HashMap<>();
    /** For each event, what its host held when it was made. */
    private final List<BitSet> seen = new ArrayList<>();
    private final Map<Install, BitSet> heldAtInstall = new HashMap<>();
    private long messages;
    private boolean isDamaged;

    Logbooks(Simulation sim, Rng rng) {
        this.sim = sim;
        this.rng = rng;
        this.losses = new LogbookLossAudit(sim, events);
    }

    // ---- what happens to hosts

    void started(SimPeer peer) throws IOException {
        if (!sim.withLogbook) {
            return;
        }
        SimHost host = peer.host();
        MemoryDisk disk = disks.computeIfAbsent(host, h -> sim.newDisk());
        disk.fillUp(Long.MAX_VALUE);
        if (sim.hooks.drawsAccidents() && !sim.calm() && !losses.isEnabled() && rng.chance(0.1)) {
            Map<String, byte[]> older = backups.put(host, disk.backup());
            if (older != null) {
                disk.restore(older);
                latest.remove(host);
                sim.happened("logbook restored from a backup", 1);
            }
        }
        SimLogbook book = new SimLogbook(sim, this, peer, disk, rng);
        losses.started(book, latest.put(host, book));
        byIdentity.put(peer.identity(), book);
        watch(book);
    }

    /** Before the process is told of its new identity. */
    void moved(Identity former, Identity next) {
        byIdentity.put(next, byIdentity.get(former));
    }

    void crashed(SimHost host, boolean powerCut) {
        MemoryDisk disk = disks.get(host);
        if (disk != null) {
            SimLogbook book = latest.get(host);
            if (book != null && book.peer == host.peer()) {
                book.dieWriting(disk);
            }
            disk.crash(rng.generator(), powerCut ? MemoryDisk.Loss.UNFORCED : MemoryDisk.Loss.NONE);
        }
    }

    void startupFailed(SimHost host) {
        if (disks.containsKey(host)) {
            disks.get(host).crash(new Rng(0).generator(), MemoryDisk.Loss.NONE);
        }
    }

    void lost(SimHost host) {
        disks.remove(host);
        latest.remove(host);
    }

    /** From now on, an event may come after those that follow from it. */
    void onDamage() {
        isDamaged = true;
    }

    /** The logbook of the process that runs there, or null. */
    SimLogbook of(SimHost host) {
        return host.running() ? byIdentity.get(host.peer().identity()) : null;
    }

    MemoryDisk disk(SimHost host) {
        return disks.get(host);
    }

    /** Restarts that host with these events of long ago at the end of its file. */
    void plant(SimHost host, List<String> texts) {
        host.crash(Fault.CRASH);
        try (LogbookFile file = new LogbookFile(disks.get(host))) {
            file.open(event -> true, bytes -> List.of());
            file.append(texts);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        texts.stream().map(EventText::decode).forEach(event -> register(event, new BitSet()));
        host.start();
    }

    // ---- people

    void begin() {
        long gap = rng.spread(20, 3_000) * SimClock.MS;
        sim.clock.after(rng.between(0, gap), () -> editAndGoOn(gap));
    }

    private void editAndGoOn(long gap) {
        if (sim.calm() || events.size() >= MAX_EDITS) {
            return;
        }
        SimHost host = rng.pick(sim.hosts);
        if (of(host) != null && !host.paused()) {
            if (rng.chance(0.03)) {
                MemoryDisk disk = disks.get(host);
                disk.fillUp(rng.below(200));
                sim.clock.after(rng.spread(100, 40_000) * SimClock.MS, () -> disk.fillUp(Long.MAX_VALUE));
            }
            String key = "k" + rng.below(KEYS);
            append(host, rng.chance(0.3) ? Edit.remove(KIND, key) : rng.chance(0.1) ? new Edit(Edit.Action.LOG, KIND, key, Map.of())
                    : Edit.put(KIND, key, Map.of("text", "é, |%+ " + events.size())));
        }
        sim.clock.after(rng.chance(0.3) ? 0 : rng.between(0, 2 * gap), () -> editAndGoOn(gap));
    }

    /** The list gets the outcome when there is one. */
    List<Logbook.Outcome> append(SimHost host, Edit... edits) {
        SimLogbook book = of(host);
        List<Logbook.Outcome> outcome = new ArrayList<>();
        int first = events.size();
        BitSet appended = new BitSet();
        appended.set(first, first + edits.length);
        book.peer.call(() -> book.logbook.append("anna", List.of(edits), result -> {
            assertInvariant(outcome.isEmpty(), "logbook-confirmed", "two outcomes of one append");
            outcome.add(result);
            sim.happened("logbook " + result, 1);
            if (result == Logbook.Outcome.CONFIRMED) {
                for (Member member : book.decidedIn.members()) {
                    SimLogbook other = byIdentity.get(member.identity());
                    assertInvariant(contains(other.forced, losses.withoutLost(appended)), "logbook-confirmed",
                            book.peer + " confirms " + events.get(first).id() + ", which " + member.id() + " has not forced");
                }
            }
        }));
        return outcome;
    }

    // ---- invariants

    int numberOf(LogbookEvent event) {
        Integer number = numbers.get(event.id());
        assertInvariant(number != null && events.get(number).equals(event), "logbook-unchanged", "an event that nobody wrote");
        return number;
    }

    /** Returns the events that the process holds, each after its causes. */
    Stream<LogbookEvent> history(SimLogbook book) {
        return book.held.stream().mapToObj(events::get);
    }

    /** @param causes the events that its host held when it was made */
    void register(LogbookEvent event, BitSet causes) {
        numbers.put(event.id(), events.size());
        events.add(event);
        seen.add((BitSet) causes.clone());
    }

    int onAdded(SimLogbook book, LogbookEvent event) {
        if (!numbers.containsKey(event.id())) {
            boolean isRepeated = isDamaged && LogbookLossAudit.isRepeatedRemoval(event);
            // A repeated removal supersedes only the put that it names.
            register(event, isRepeated ? only(numbers.get(event.replaces().get(0))) : book.held);
            losses.wrote(book, event);
        }
        int number = numberOf(event);
        assertInvariant(!book.held.get(number), "logbook-once", book.peer + " writes " + event.id() + " twice");
        assertInvariant(isDamaged || contains(book.held, seen.get(number)), "logbook-causal",
                book.peer + " gets " + event.id() + " before its causes");
        return number;
    }

    void onSend(Message message) {
        if (message instanceof Message.OfLogbook) {
            messages++;
        }
    }

    private void watch(SimLogbook book) {
        book.protocol.group().addListener(() ->
                heldAtInstall.put(new Install(book.protocol.group().view().id(), book.peer.identity()), (BitSet) book.held.clone()));
        book.logbook.addListener(new Logbook.Listener() {
            @Override
            public void onRoster(Roster roster) {
                if (roster.caughtUp() && roster.equals(book.logbook.roster())) {
                    assertCaughtUp(book);
                }
            }
        });
    }

    private void assertCaughtUp(SimLogbook book) {
        View view = book.protocol.group().view();
        List<Member> members = view.members();
        if (members.stream().anyMatch(m -> byIdentity.get(m.identity()).peer.counters().containsKey("logbook_not_caught_up"))) {
            return;
        }
        for (Member member : members) {
            BitSet theirs = member.identity().equals(book.peer.identity()) ? book.held
                    : heldAtInstall.get(new Install(view.id(), member.identity()));
            assertInvariant(theirs != null && contains(book.held, losses.withoutLost(theirs)), "logbook-caught-up",
                    book.peer + " lacks events of " + member.id());
        }
        sim.happened("logbook caught up", 1);
    }

    /** Once the group is one: all have every event that any has, on disk; the state is the expected one; and nothing more is sent. */
    void finish() {
        disks.values().forEach(disk -> disk.fillUp(Long.MAX_VALUE));
        List<SimLogbook> books = sim.hosts.stream().map(this::of).filter(book -> book != null).toList();
        long deadline = sim.clock.now() + CONVERGE_WITHIN;
        while (!books.stream().allMatch(book -> book.forced.equals(heldByAny(books)) && book.logbook.roster().caughtUp())) {
            assertInvariant(sim.clock.now() < deadline, "logbook-converges", "of " + heldByAny(books).cardinality()
                    + " events they have forced " + books.stream().map(book -> book.peer + ": " + book.forced.cardinality()).toList());
            sim.clock.runUntil(sim.clock.now() + 200 * SimClock.MS);
        }
        BitSet union = heldByAny(books);
        losses.checkNoValueReturns(books, union);
        Map<String, Optional<LogbookEvent>> expected = expectedState(union);
        expected.keySet().removeIf(key -> losses.hasLostForGood(key, union));
        for (SimLogbook book : books) {
            expected.forEach((key, value) -> assertInvariant(book.logbook.get(KIND, key).equals(value), "logbook-state",
                    book.peer + " has " + book.logbook.get(KIND, key) + " in place of " + value));
        }
        sim.clock.runUntil(sim.clock.now() + 10 * SimClock.SECOND);
        long before = messages;
        sim.clock.runUntil(sim.clock.now() + 10 * SimClock.SECOND);
        assertInvariant(messages == before, "logbook-quiet", (messages - before) + " messages between peers that are level");
    }

    private static BitSet heldByAny(List<SimLogbook> books) {
        BitSet union = new BitSet();
        books.forEach(book -> union.or(book.held));
        return union;
    }

    private static BitSet only(int number) {
        BitSet one = new BitSet();
        one.set(number);
        return one;
    }

    /** From what each host had seen, not from what the events say that they replace. */
    private Map<String, Optional<LogbookEvent>> expectedState(BitSet union) {
        Map<String, List<Integer>> byKey = union.stream().boxed()
                .filter(n -> events.get(n).action() != Edit.Action.LOG && !events.get(n).kind().equals(LostEvents.KIND))
                .collect(Collectors.groupingBy(n -> events.get(n).key()));
        Map<String, Optional<LogbookEvent>> expected = new HashMap<>();
        byKey.forEach((key, edits) -> expected.put(key, edits.stream()
                .filter(n -> edits.stream().noneMatch(later -> seen.get(later).get(n)))
                .map(events::get).filter(event -> event.action() == Edit.Action.PUT).max(LogbookEvent.ORDER)));
        return expected;
    }

    private static boolean contains(BitSet all, BitSet some) {
        BitSet missing = (BitSet) some.clone();
        missing.andNot(all);
        return missing.isEmpty();
    }

    private static void assertInvariant(boolean holds, String invariant, String detail) {
        if (!holds) {
            throw new Violation(invariant, detail);
        }
    }
}
