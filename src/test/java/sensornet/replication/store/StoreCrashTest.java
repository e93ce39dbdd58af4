package sensornet.replication.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.model.Base;
import sensornet.model.History;
import sensornet.model.Identity;
import sensornet.model.Run;
import sensornet.model.ViewId;
import sensornet.replication.journal.JournalSnapshot;
import sensornet.replication.journal.StoreOp;

/**
 * Seeded random operations, a crash between any two changes of the disk (also during the recovery from the crash
 * before), and then everything that was stored has to be there. A failing seed is in the message; run that one alone
 * by giving it as {@code -Dstore.seed=N}.
 */
@Tag("long")
class StoreCrashTest {
    private static final int SEEDS = Integer.getInteger("store.seeds", 100);

    /** What the journal has to hold, by the plainest means. */
    private static final class Model {
        final List<String> payloads = new ArrayList<>();
        final List<String> names = new ArrayList<>();
        final Map<Identity, Long> lastOf = new HashMap<>();
        /** Names of everything that was ever stored and then cut. */
        final Set<String> cut = new HashSet<>();
        long committed;
        /** So much of it was stored (forced) for certain, and committed. */
        int stored;
        long storedCommitted;
        ViewId promised = ViewId.NONE;
        long epoch;
        /** The journal begins after this entry; the lists above have the ones before it too. */
        int before;
        /** Names of everything that was old. */
        final Set<String> old = new HashSet<>();

        void trimTo(int to) {
            before = to;
            old.addAll(names.subList(0, to));
        }

        void cutTo(int to) {
            before = to < before ? 0 : before;
            while (payloads.size() > to) {
                payloads.remove(payloads.size() - 1);
                names.remove(names.size() - 1);
            }
            stored = Math.min(stored, to);
            committed = Math.min(committed, to);
            storedCommitted = Math.min(storedCommitted, to);
            recount();
        }

        void recount() {
            lastOf.clear();
            for (String name : names) {
                int colon = name.indexOf(':');
                Identity origin = name.charAt(0) == 'a' ? StoreFixture.A : StoreFixture.B;
                lastOf.merge(origin, Long.parseLong(name.substring(colon + 1)), Math::max);
            }
        }
    }

    private final Model model = new Model();
    private StoreFixture f;
    private Random random;
    /** Entries that a cut under way was about to take out. */
    private int cutting = -1;
    /** Whether what was synced survives the crashes of this run. */
    private boolean syncStores;
    private boolean powerFailed;
    /** A cut leaves such a file alone, so that it may have rows which the journal has no more. */
    private boolean olderCopies;
    /** Where the first item of the view list begins. */
    private long firstView;

    private void noteViews(JournalSnapshot state) {
        firstView = state.views().isEmpty() ? Long.MAX_VALUE : state.views().get(0).first();
    }

    /** What may be trimmed by now. */
    private final Set<Long> trimming = new HashSet<>();
    /** The base of another peer, and the readings that it stands for. */
    private Base base;
    private List<String> basePayloads;
    private List<String> baseNames;
    private boolean adopting;

    @ParameterizedTest
    @CsvSource({"NONE, true", "UNFORCED, true", "UNFORCED, false"})
    void nothingStoredIsLostWhereverTheCrashHappens(MemoryDisk.Loss loss, boolean honoursFlushes) throws IOException {
        String only = System.getProperty("store.seed");
        for (int seed = 0; seed < SEEDS; seed++) {
            if (only == null || seed == Integer.parseInt(only)) {
                StoreCrashTest fresh = new StoreCrashTest();
                try {
                    fresh.runSeed(seed, loss, honoursFlushes);
                } catch (IOException | RuntimeException | AssertionError e) {
                    e.printStackTrace();
                    throw new AssertionError("seed " + seed + " " + loss + " honoursFlushes=" + honoursFlushes, e);
                }
            }
        }
    }

    private void runSeed(int seed, MemoryDisk.Loss loss, boolean honoursFlushes) throws IOException {
        random = new Random(seed);
        syncStores = honoursFlushes;
        f = new StoreFixture(new MemoryDisk().followWindows(seed % 2 == 0), 50 + 50 * random.nextInt(8));
        f.execute(new StoreOp.Mark(StoreFixture.mark(++model.epoch, 1)));
        firstView = 1;
        for (int crash = 0; crash < 8; crash++) {
            f.disk.stopAfter(random.nextInt(80));
            boolean stopped = false;
            while (!stopped) {
                try {
                    step();
                } catch (IOException e) {
                    assertEquals("stopped", e.getMessage());
                    stopped = true;
                }
            }
            // Power may also fail some time after the process was killed: what it recovered counts as stored then.
            MemoryDisk.Loss now = random.nextInt(3) == 0 ? MemoryDisk.Loss.NONE : loss;
            powerFailed |= now == MemoryDisk.Loss.UNFORCED;
            restart(now);
            check(now);
            if (!syncStores && now == MemoryDisk.Loss.NONE) {
                model.stored = 0;
            }
        }
    }

    private void step() throws IOException {
        int last = model.payloads.size();
        f.nanos += random.nextInt(500_000_000);
        switch (random.nextInt(17)) {
            case 0, 1, 2, 3 -> append(last);
            case 4 -> {
                model.epoch++;
                f.execute(new StoreOp.Mark(StoreFixture.mark(model.epoch, last + 1L)));
                firstView = Math.min(firstView, last + 1L);
            }
            case 5, 6 -> {
                model.committed = Math.max(model.committed, random.nextInt(last + 1));
                f.execute(new StoreOp.Commit(model.committed));
            }
            case 7, 8 -> {
                if (!syncStores) {
                    f.disk.withIgnoredFlushes(f.store::sync);
                } else {
                    f.store.sync();
                    model.stored = last;
                    model.storedCommitted = model.committed;
                }
                if (random.nextBoolean()) {
                    model.committed = Math.max(model.committed, random.nextInt(last + 1));
                    f.store.deliverAhead(List.of(new StoreOp.Commit(model.committed)), 1 + random.nextInt(10));
                    return;
                }
                boolean all = random.nextBoolean();
                while (Stores.deliver(f.store, 1 + random.nextInt(10)) && all) {
                    noteTrimmed();
                }
                noteTrimmed();
            }
            case 9 -> cut(random.nextInt(3) == 0 ? last : random.nextInt(last + 1));
            case 10 -> {
                ViewId id = new ViewId(1000 + model.promised.epoch() + 1, StoreFixture.B);
                f.execute(new StoreOp.Promised(id, History.FULL, 2)); // the simulation has the starts that take rows back
                model.promised = id;
            }
            case 11 -> clearKept(last);
            case 12 -> tamper();
            case 13 -> trim();
            case 14 -> adopt();
            default -> assertEquals(model.payloads.subList(model.before, last), f.payloads(1 + random.nextInt(500)));
        }
    }

    /** Only in a view, as the protocol does it. */
    private void trim() throws IOException {
        long upTo = Math.max(model.before, model.committed - random.nextInt(5));
        if (upTo > 0 && upTo >= firstView) {
            trimming.add(upTo);
            f.execute(new StoreOp.Trim(upTo));
        }
    }

    private void noteTrimmed() throws IOException {
        for (long upTo : f.events.trimmed) {
            assertTrue(trimming.contains(upTo) || upTo == model.before, "trimmed " + upTo);
            model.trimTo((int) upTo);
        }
        f.events.trimmed.clear();
    }

    /** Now and then what this journal forgets is remembered, to come from another peer later. */
    private void adopt() throws IOException {
        if (base == null || random.nextInt(3) == 0) {
            base = f.base();
            basePayloads = List.copyOf(model.payloads.subList(0, model.before));
            baseNames = List.copyOf(model.names.subList(0, model.before));
            return;
        }
        adopting = true;
        cutting = 0;
        List<String> above = uncounted(model.names.subList(model.before, model.names.size()));
        f.execute(new StoreOp.Adopt(base));
        assertEquals(above.size(), f.events.lastCut().cutEntries());
        model.cut.addAll(above);
        becomeBase();
        JournalSnapshot state = f.events.lastCut().state();
        assertEquals(new JournalSnapshot(base.seq(), base.seq(), base.seq(), StoreFixture.hash(basePayloads), model.lastOf,
                List.of(base.view())), state);
        noteViews(state);
    }

    private List<String> uncounted(List<String> names) {
        return names.stream().filter(name -> !adopting || !baseNames.contains(name)).toList();
    }

    private void becomeBase() {
        adopting = false;
        cutting = -1;
        trimming.clear();
        model.cutTo(0);
        model.payloads.addAll(basePayloads);
        model.names.addAll(baseNames);
        model.trimTo(basePayloads.size());
        model.committed = model.before;
        model.stored = model.before;
        model.storedCommitted = model.before;
        model.recount();
    }

    private void append(int last) throws IOException {
        Identity origin = random.nextBoolean() ? StoreFixture.A : StoreFixture.B;
        long n = model.lastOf.getOrDefault(origin, 0L) + 1;
        int count = 1 + random.nextInt(6);
        String[] payloads = new String[count];
        for (int i = 0; i < count; i++) {
            payloads[i] = StoreFixture.payload("s" + random.nextInt(4), n + i) + further(n + i);
            model.payloads.add(payloads[i]);
            model.names.add(origin.id() + ":" + (n + i));
        }
        model.lastOf.put(origin, n + count - 1);
        Run run = StoreFixture.run(origin, n, payloads);
        f.append(last + 1L, run);
    }

    /** Often none; else names that a sensor may have for the first time in any row. */
    private String further(long n) {
        StringBuilder text = new StringBuilder();
        for (char name = 'a'; random.nextInt(3) == 0 && name < 'k'; name += (char) (1 + random.nextInt(4))) {
            text.append('|').append(name).append("_v=").append(n);
        }
        return text.toString();
    }

    /** Somebody removes some of the CSV files, or leaves an older copy in their place. */
    private void tamper() {
        for (String file : f.actualCsv().keySet()) {
            byte[] content = f.disk.content(file);
            switch (random.nextInt(4)) {
                case 0 -> f.disk.remove(file);
                case 1 -> {
                    f.disk.put(file, Arrays.copyOf(content, random.nextInt(content.length + 1)));
                    olderCopies = true;
                }
                default -> {
                }
            }
        }
    }

    /** When everything kept is in the journal again, as the protocol does it. */
    private void clearKept(int last) throws IOException {
        if (model.names.containsAll(model.cut)) {
            f.execute(new StoreOp.ClearKept());
            model.cut.clear();
            model.stored = last;
        }
    }

    private void cut(int to) throws IOException {
        cutting = to < model.before ? 0 : to;
        cutTo(cutting, to);
    }

    private void cutTo(int to, int asked) throws IOException {
        List<String> above = List.copyOf(model.names.subList(Math.max(to, model.before), model.names.size()));
        f.execute(new StoreOp.Cut(asked, null));
        cutting = -1;
        assertEquals(above.size(), f.events.lastCut().cutEntries());
        noteViews(f.events.lastCut().state());
        model.cut.addAll(above);
        model.cutTo(to);
        assertEquals(StoreFixture.hash(model.payloads), f.events.lastCut().state().hash());
        assertEquals(model.lastOf, f.events.lastCut().state().lastOf());
        assertEquals(model.committed, f.events.lastCut().state().committed());
        // A real cut is forced, with everything before it.
        if (syncStores || !above.isEmpty()) {
            model.stored = to;
        }
    }

    /** Crashes, up to three times again during recovery, and at last recovers. */
    private void restart(MemoryDisk.Loss loss) throws IOException {
        f.disk.crash(random, loss);
        for (int i = 0; i < 3; i++) {
            f.disk.stopAfter(random.nextInt(12));
            try {
                f.reopen();
                break;
            } catch (IOException e) {
                assertEquals("stopped", e.getMessage());
                f.disk.crash(random, loss);
            }
        }
        f.disk.stopAfter(Long.MAX_VALUE);
        f.reopen();
    }

    private void check(MemoryDisk.Loss loss) throws IOException {
        JournalSnapshot log = f.recovered.log();
        int last = (int) log.last();
        if (adopting && log.trimmed() == base.seq() && log.last() == base.seq() && log.hash() == base.hash()) {
            model.cut.addAll(uncounted(model.names.subList(model.before, Math.max(model.before, model.stored))));
            becomeBase();
        }
        noteViews(log);
        assertTrue(log.trimmed() == model.before || trimming.contains(log.trimmed()) || last == 0, "begins after " + log.trimmed());
        if (log.trimmed() > 0) {
            model.trimTo((int) log.trimmed());
        }
        List<String> found = f.payloads(1 << 20);
        assertEquals(last - log.trimmed(), found.size());
        assertEquals(model.payloads.subList((int) log.trimmed(), Math.min(last, model.payloads.size())), found, "a prefix");
        int atLeast = cutting >= 0 ? Math.min(cutting, model.stored) : model.stored;
        assertTrue(last >= atLeast, "stored " + atLeast + ", found " + last);
        long committed = f.recovered.log().committed();
        assertTrue(committed <= Math.min(last, model.committed), "committed " + committed);
        if (loss == MemoryDisk.Loss.NONE) {
            assertTrue(committed >= Math.min(atLeast, model.storedCommitted), "committed " + committed);
            assertTrue(powerFailed || olderCopies || !f.disk.exists("orphaned-rows-1"));
        }
        assertEquals(StoreFixture.hash(model.payloads.subList(0, last)), log.hash());
        assertEquals(StoreFixture.expectedCsv(model.payloads, log.trimmed(), committed), f.actualCsv());
        assertTrue(!syncStores || f.recovered.promised().compareTo(model.promised) >= 0);
        checkKept(last);
        // From here on the model is what was found.
        cutting = -1;
        adopting = false;
        trimming.clear();
        f.events.trimmed.clear();
        model.cutTo(last);
        model.stored = last;
        model.promised = f.recovered.promised();
        model.committed = committed;
        model.storedCommitted = committed;
        assertEquals(model.lastOf, f.recovered.log().lastOf());
        model.epoch = Math.max(model.epoch, f.recovered.promised().epoch());
    }

    /** What was stored and is not in the journal any more is kept, and no reading lacks its predecessor (attack F24). */
    private void checkKept(int last) throws IOException {
        Set<String> kept = new HashSet<>(f.kept(300));
        kept.addAll(model.names.subList(0, last));
        kept.addAll(model.old);
        for (String name : kept) {
            int colon = name.indexOf(':') + 1;
            long n = Long.parseLong(name.substring(colon));
            assertTrue(n == 1 || kept.contains(name.substring(0, colon) + (n - 1)), "gap before " + name);
        }
        assertTrue(kept.containsAll(model.cut), "kept");
        if (last < model.stored) {
            int from = Math.max(last, model.before);
            List<String> missing = uncounted(model.names.subList(from, Math.max(from, model.stored)));
            assertTrue(kept.containsAll(missing), "kept of the cut under way");
            model.cut.addAll(missing);
        }
    }
}
