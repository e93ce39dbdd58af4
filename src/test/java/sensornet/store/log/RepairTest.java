package sensornet.store.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import sensornet.journal.JournalState;
import sensornet.journal.StoreOp;
import sensornet.model.History;
import sensornet.model.ViewId;
import sensornet.store.MemoryDisk;

/** A start repairs a damaged journal from the CSV files of the same host. */
class RepairTest extends DamagedRecord {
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
    void aBadSectorInAnyOtherFileStopsNoStart() throws IOException {
        record(14, 3_000);
        f.execute(new StoreOp.Trim(50));
        f.finish();
        remember();
        for (String name : f.disk.list().stream().filter(each -> !each.startsWith("sealed") && !each.equals(Journal.NAME)).toList()) {
            f.disk.failSector(name, name.equals("s0.csv") ? 0 : f.disk.content(name).length / 2);
            assertEquals(sound.last(), f.reopen().log().last(), name);
            f.execute(new StoreOp.Trim(50));
            f.finish();
            assertEquals(rows, f.actualCsv(), name);
        }
    }

    @Test
    void onlyAHostThatWasAlwaysAloneTakesTheEndOfItsJournalFromTheRows() throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            record(seed, seed % 2 == 0 ? UNSEALED : 5_000);
            byte[] journal = f.disk.content(Journal.NAME);
            int left = seed < 2 ? 0 : new Random(seed).nextInt(journal.length - 300);
            f.disk.put(Journal.NAME, Arrays.copyOf(Arrays.copyOf(journal, left), seed % 3 == 0 ? journal.length : left));
            Map<String, byte[]> damaged = f.disk.backup();
            assertTrue(f.reopen().log().last() < sound.last());
            f.disk.restore(damaged);
            f.wasAlone = true;
            for (int start = 0; start < 2; start++) {
                assertEquals(sound.hash(), f.reopen().log().hash(), "seed " + seed);
                f.finish();
                assertEquals(all, f.payloads(1 << 20));
                assertEquals(rows, f.actualCsv());
                assertTrue(f.recovered.further());
            }
            assertFalse(f.disk.list().contains("orphaned-rows-1"));
        }
    }

    @Test
    void behindARowThatIsLostTwiceTheOthersMoveUp() throws IOException {
        record(15, UNSEALED);
        f.disk.put(Journal.NAME, new byte[0]);
        rows.forEach((name, text) -> f.disk.put(name, text.replaceFirst("\n7,[^\n]*", "").getBytes(StandardCharsets.US_ASCII)));
        f.wasAlone = true;
        f.reopen();
        all.remove(6);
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
