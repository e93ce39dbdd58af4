package sensornet.store.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.store.StoreFixture.A;
import static sensornet.store.StoreFixture.B;
import static sensornet.store.StoreFixture.mark;
import static sensornet.store.StoreFixture.payload;
import static sensornet.store.StoreFixture.run;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import sensornet.journal.JournalSnapshot;
import sensornet.journal.JournalState;
import sensornet.journal.StoreOp;
import sensornet.model.Entries;
import sensornet.model.History;
import sensornet.model.Identity;
import sensornet.model.ViewId;
import sensornet.store.MemoryDisk;
import sensornet.store.StoreFixture;

/** A damaged journal is repaired from the CSV files of the same host. */
class RepairTest {
    private static final int SEEDS = 25;
    private static final int UNSEALED = 1 << 20;

    private StoreFixture f;
    private List<String> all;
    private List<String> origins;
    private JournalSnapshot sound;
    private Map<String, String> rows;

    private enum Harm {
        BIT, ZEROS, GARBAGE, BAD_SECTOR
    }

    /** Runs of three origins with a sensor each, one with further quantities. The third starts anew now and then, with a new view. */
    private void record(long seed, int sealed) throws IOException {
        Random random = new Random(seed);
        f = new StoreFixture(new MemoryDisk(), false, sealed);
        f.execute(new StoreOp.Promised(new ViewId(99, A), History.FULL, 1));
        Map<Identity, Long> counters = new HashMap<>();
        long last = 0;
        for (int i = 0; i < 240; i++) {
            if (i % 80 == 0) {
                f.execute(new StoreOp.Mark(mark(1 + i / 80, last + 1)));
            }
            int who = random.nextInt(3);
            Identity origin = List.of(A, B, new Identity("c", 1 + i / 80)).get(who);
            String[] payloads = LongStream.rangeClosed(last + 1, last + 1 + random.nextInt(3))
                    .mapToObj(n -> payload("s" + who, n) + (who != 1 ? "" : n % 3 == 0 ? "|co2=4|lux=" + n : "|lux=1"))
                    .toArray(String[]::new);
            f.append(last + 1, run(origin, counters.getOrDefault(origin, 0L) + 1, payloads));
            counters.merge(origin, (long) payloads.length, Long::sum);
            last += payloads.length;
            f.commit(last);
        }
        remember();
    }

    private void remember() throws IOException {
        sound = f.reopen().log();
        f.finish();
        all = f.payloads(1 << 20);
        origins = origins();
        rows = f.actualCsv();
    }

    /** Of each reading. Reading it this way also shows that the counters ascend and every entry has a view. */
    private List<String> origins() throws IOException {
        f.execute(new StoreOp.Read(sound.trimmed() + 1, 0, 1 << 20, null));
        List<String> each = new ArrayList<>();
        f.events.lastRead().records().stream().filter(Entries.class::isInstance).map(record -> ((Entries) record).run())
                .forEach(run -> LongStream.rangeClosed(run.firstN(), run.lastN()).forEach(n -> each.add(run.origin() + ":" + n)));
        return each;
    }

    private void harm(Harm harm, String name, int at, Random random) {
        byte[] bytes = f.disk.content(name);
        int end = Math.min(bytes.length, at + 1 + random.nextInt(600));
        switch (harm) {
            case BIT -> bytes[at] ^= (byte) (1 << random.nextInt(8));
            case ZEROS -> Arrays.fill(bytes, at, end, (byte) 0);
            case GARBAGE -> {
                for (int i = at; i < end; i++) {
                    bytes[i] ^= (byte) (1 + random.nextInt(255));
                }
            }
            default -> { }
        }
        f.disk.put(name, bytes);
        if (harm == Harm.BAD_SECTOR) {
            f.disk.failSector(name, at);
        }
    }

    private List<SealedFiles.Part> parts() {
        return SealedFiles.among(f.disk.list());
    }

    private void assertNothingIsLost(String what) throws IOException {
        for (int start = 0; start < 2; start++) {
            JournalSnapshot now = f.reopen().log();
            f.finish();
            assertEquals(all.size(), now.last() - now.trimmed(), what);
            assertEquals(all, f.payloads(1 << 20), what);
            assertEquals(sound.hash(), now.hash(), what);
            assertEquals(sound.lastOf(), now.lastOf(), what);
            assertEquals(rows, f.actualCsv(), what);
            assertEquals(origins.stream().sorted().toList(), origins().stream().sorted().toList(), what);
        }
        assertEquals(List.of(), f.disk.list().stream().filter(name -> name.matches("(orphaned|damaged).*|.*tmp")).toList(), what);
    }

    @ParameterizedTest
    @EnumSource(Harm.class)
    void aSealedFileComesBackWithItsViewsAndCounters(Harm harm) throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            record(seed, 3_000);
            Random random = new Random(seed);
            String name = parts().get(random.nextInt(parts().size() - 3)).name();
            harm(harm, name, 13 + random.nextInt(f.disk.content(name).length - 13), random);
            assertNothingIsLost("seed " + seed);
            assertEquals(sound, f.recovered.log());
            assertEquals(History.FULL, f.recovered.history());
        }
    }

    @ParameterizedTest
    @EnumSource(Harm.class)
    void theGrowingFileLosesNoReadingAndNeverPassesForAViewThatItMayNotBe(Harm harm) throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            record(seed, UNSEALED);
            Random random = new Random(seed);
            int size = f.disk.content(Journal.NAME).length;
            harm(harm, Journal.NAME, seed < 5 ? 10 * seed : random.nextInt(size - 5_000), random);
            assertNothingIsLost("seed " + seed);
            JournalState before = new JournalState(sound);
            JournalState after = new JournalState(f.recovered.log());
            List<ViewId> real = sound.views().stream().map(each -> each.id()).toList();
            for (long seq = 1; seq <= sound.last(); seq++) {
                assertTrue(after.viewAt(seq).equals(before.viewAt(seq)) || !real.contains(after.viewAt(seq)), "seed " + seed + ", " + seq);
            }
            assertTrue(f.recovered.history() == History.NONE || sound.equals(f.recovered.log()), "seed " + seed);
        }
    }

    @Test
    void oneBitInARunCostsNeitherTheViewNorTheHistory() throws IOException {
        record(1, 3_000);
        String text = f.text(Journal.NAME);
        harm(Harm.BIT, Journal.NAME, text.indexOf("|2026", text.length() / 2), new Random(1));
        assertNothingIsLost("one bit");
        assertEquals(origins, origins());
        assertEquals(sound, f.recovered.log());
        assertEquals(History.FULL, f.recovered.history());
    }

    @Test
    void theSensorsTellWhoseReadingsABlockHeld() throws IOException {
        record(2, 3_000);
        String name = parts().get(1).name();
        harm(Harm.BIT, name, f.disk.content(name).length / 2, new Random(1));
        assertNothingIsLost("one block");
        assertEquals(origins, origins());
    }

    @Test
    void missingFilesComeBack() throws IOException {
        record(3, 3_000);
        List<SealedFiles.Part> parts = parts();
        List.of(0, 2, 3).forEach(i -> f.disk.remove(parts.get(i).name()));
        assertNothingIsLost("missing");
    }

    @Test
    void damageAmongExpiredEntriesCostsNothing() throws IOException {
        record(4, 3_000);
        SealedFiles.Part partly = parts().get(1);
        f.execute(new StoreOp.Trim(partly.last() - 3));
        f.finish();
        remember();
        for (SealedFiles.Part part : parts().subList(0, 2)) {
            harm(Harm.BIT, part.name(), f.disk.content(part.name()).length / 3, new Random(1));
        }
        assertNothingIsLost("expired");
    }

    @Test
    void aRowThatIsDamagedTooDoesNotGetIntoASealedFile() throws IOException {
        record(5, 3_000);
        SealedFiles.Part part = parts().get(2);
        f.disk.remove(part.name());
        for (String name : rows.keySet()) {
            f.disk.put(name, f.text(name).replace("," + part.last() + ".50,", "," + part.last() + ".51,")
                    .getBytes(StandardCharsets.US_ASCII));
        }
        assertNotEquals(rows, f.actualCsv());
        assertEquals(part.first() - 1, f.reopen().log().last());
    }

    @ParameterizedTest
    @EnumSource(Harm.class)
    void theHeadOfTheGrowingFileComesBackFromTheSealedOnes(Harm harm) throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            record(seed, 5_000);
            if (seed % 2 == 0) {
                f.execute(new StoreOp.Trim(100));
                f.finish();
                remember();
            }
            Random random = new Random(seed);
            harm(harm, Journal.NAME, seed < 2 ? 0 : random.nextInt(f.text(Journal.NAME).indexOf(" E ")), random);
            assertNothingIsLost("seed " + seed);
            assertEquals(sound.views().subList(0, 2), f.recovered.log().views().subList(0, 2));
            assertTrue(f.recovered.further());
        }
    }

    @Test
    void aDiskThatReadsNothingChangesNothing() throws IOException {
        record(7, 3_000);
        List<String> names = f.disk.list();
        f.disk.failReads(true);
        assertThrows(IOException.class, f::reopen);
        f.disk.failReads(false);
        assertEquals(names, f.disk.list());
        assertNothingIsLost("no reads");
    }

    @Test
    void aRunningStoreFindsDamageWithinAWeekAndTellsOnce() throws IOException {
        record(8, 3_000);
        List<String> told = new ArrayList<>();
        f.store.onDamage(told::add);
        f.disk.failSector(parts().get(1).name(), 0);
        f.finish();
        assertEquals(List.of(), told);
        for (int week = 0; week < 2; week++) {
            f.nanos += Duration.ofDays(7).toNanos();
            assertTrue(f.store.isLookDue(true));
            f.finish();
            assertEquals(List.of("repaired a damaged part of its journal"), told);
        }
        assertFalse(f.store.hasBacklog());
        assertEquals(all, f.payloads(1 << 20));
    }

    @Test
    void aReadRepairsWhatTheCheckHasNotComeTo() throws IOException {
        record(9, 3_000);
        f.disk.failSector(parts().get(1).name(), 0);
        assertEquals(all, f.payloads(1 << 20));
    }

    @Test
    void aPowerCutAtAnyStepOfARepairLosesNothing() throws IOException {
        record(10, 3_000);
        harm(Harm.ZEROS, parts().get(1).name(), 200, new Random(1));
        harm(Harm.ZEROS, Journal.NAME, f.disk.content(Journal.NAME).length / 2, new Random(1));
        Map<String, byte[]> damaged = f.disk.backup();
        boolean isDone = false;
        for (int steps = 0; !isDone; steps++) {
            assertTrue(steps < 1_000);
            f.disk.crash(new Random(steps), MemoryDisk.Loss.NONE);
            f.disk.restore(damaged);
            f.disk.stopAfter(steps);
            try {
                f.reopen();
                f.finish();
                isDone = true;
            } catch (IOException e) {
                isDone = false;
            }
            f.disk.crash(new Random(steps), MemoryDisk.Loss.UNFORCED);
            assertNothingIsLost("after " + steps + " steps");
        }
    }
}
