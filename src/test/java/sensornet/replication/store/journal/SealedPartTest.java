package sensornet.replication.store.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.replication.store.StoreFixture.A;
import static sensornet.replication.store.StoreFixture.B;
import static sensornet.replication.store.StoreFixture.mark;
import static sensornet.replication.store.StoreFixture.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.FullTier;
import sensornet.model.Base;
import sensornet.model.History;
import sensornet.model.ViewId;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.JournalCheck;
import sensornet.replication.store.MemoryDisk;
import sensornet.replication.store.StoreFixture;

/** What is old is sealed, and is the same journal as before. The sealed files hold 2000 bytes of text here. */
@FullTier
class SealedPartTest {
    private final StoreFixture f = new StoreFixture();
    private List<String> all;

    SealedPartTest() throws IOException {
    }

    /** 600 entries of two peers, and a view for each hundred. */
    @BeforeEach
    void fill() throws IOException {
        f.execute(new StoreOp.Promised(new ViewId(9, A), History.FULL, 2));
        for (int i = 0; i < 300; i++) {
            if (i % 50 == 0) {
                f.execute(new StoreOp.Mark(mark(1 + i / 50, 2 * i + 1)));
            }
            f.append(2 * i + 1, run(A, i + 1, i + 1));
            f.append(2 * i + 2, run(B, i + 1, i == 7 ? StoreFixture.payload("s1", 8) + "|lux=3" : StoreFixture.payload("s1", i + 1)));
            f.commit(2 * i + 2);
        }
        all = f.payloads(1 << 20);
        assertEquals(600, all.size());
        assertTrue(sealed().size() > 10, sealed().toString());
        assertTrue(f.disk.length("journal") < 3 * 2_000 + 1_000);
    }

    private List<String> sealed() {
        return f.disk.list().stream().filter(SealedFiles::isName).toList();
    }

    private SealedFiles.Part part(int index) {
        return SealedFiles.among(f.disk.list()).get(index);
    }

    @Test
    void theJournalReadsAsBefore() throws IOException {
        long hash = StoreFixture.hash(all);
        for (int start = 0; start < 2; start++) {
            for (int from = 1; from <= 600; from += 7) {
                f.execute(new StoreOp.Read(from, StoreFixture.hash(all.subList(0, from - 1)), 1_000, null));
                assertTrue(f.events.lastRead().matches(), "from " + from);
            }
            assertEquals(all, f.payloads(300));
            f.reopen();
            assertEquals(hash, f.recovered.log().hash());
            assertEquals(6, f.recovered.log().views().size());
            assertEquals(Map.of(A, 300L, B, 300L), f.recovered.log().lastOf());
            assertEquals(History.FULL, f.recovered.history());
        }
        assertEquals(StoreFixture.expectedCsv(all, 600), f.actualCsv());
    }

    @Test
    void aCutGoesIntoSealedFiles() throws IOException {
        for (int to : new int[] {333, 100, 99, 1, 0}) {
            int before = f.payloads(1 << 20).size();
            f.execute(new StoreOp.Cut(to, null));
            assertEquals(before - to, f.events.lastCut().cutEntries());
            assertEquals(before - to, f.events.lastCut().cutRows());
            assertEquals(StoreFixture.hash(all.subList(0, to)), f.events.lastCut().state().hash());
            assertEquals(f.events.lastCut().state(), f.reopen().log());
            assertEquals(StoreFixture.expectedCsv(all, to), f.actualCsv());
        }
        assertEquals(List.of(), sealed());
        assertEquals(600, f.kept(1 << 20).size());
        assertFalse(f.disk.exists("damaged-1"));
    }

    @Test
    void cutIntoSealedFilesKeepsNoViewMarkWhereverTheProcessDies() throws IOException {
        Map<String, byte[]> whole = f.disk.backup();
        boolean isDone = false;
        for (int changes = 0; !isDone; changes++) {
            f.disk.restore(whole);
            f.reopen();
            f.disk.stopAfter(changes);
            try {
                f.execute(new StoreOp.Cut(333, mark(99, 334)));
                isDone = true;
            } catch (IOException e) {
                assertEquals("stopped", e.getMessage());
            }
            f.disk.crash(new Random(1), MemoryDisk.Loss.NONE);
            assertFalse(f.reopen().log().views().contains(mark(99, 334)), "after " + changes + " changes");
        }
    }

    /** Seed 42003627: no sealed file has the last entry before the base. */
    @Test
    void aCutCanTakeEverythingBehindABaseThatWasTakenOver() throws IOException {
        f.execute(new StoreOp.Adopt(new Base(700, 5, mark(9, 1), Map.of(A, 400L))));
        for (int i = 1; i <= 300; i++) {
            f.append(700 + i, run(A, 400 + i, 400 + i));
            f.commit(700 + i);
        }
        assertEquals(701, part(0).first());
        f.execute(new StoreOp.Cut(700, null));
        f.append(701, run(A, 401, 401));
        f.commit(701);
        assertEquals(701, f.reopen().log().last());
        assertEquals(700, f.recovered.log().trimmed());
    }

    /** What {@code verify} and a start without {@code --keep-data} want to know. */
    @Test
    void anInspectionKnowsWhereTheWholeJournalBeginsAndEnds(@TempDir Path dir) throws IOException {
        f.execute(new StoreOp.Trim(7));
        f.finish();
        f.copyTo(dir);
        assertEquals(new Inspection(7, 600, 600, 600), Inspection.of(dir));
        assertEquals(new JournalCheck(600, false), JournalCheck.of(dir));
        String journal = f.text("journal");
        int line = journal.lastIndexOf('\n', journal.indexOf(" E 598 ")) + 1;
        Files.writeString(dir.resolve("journal"), journal.substring(0, line) + journal.substring(journal.indexOf('\n', line) + 1));
        assertEquals(new JournalCheck(597, true), JournalCheck.of(dir));
        f.copyTo(dir);
        SealedFiles.Part second = part(1);
        byte[] damaged = f.disk.content(second.name());
        damaged[damaged.length / 2] ^= 1;
        Files.write(dir.resolve(second.name()), damaged);
        assertEquals(new JournalCheck(second.first() - 1, true), JournalCheck.of(dir));
        Files.delete(dir.resolve(second.name()));
        assertEquals(new JournalCheck(second.first() - 1, true), JournalCheck.of(dir));
    }

    /** It begins with what has to be known of the entries before it. Without all of that, it says nothing. */
    @Test
    void aGrowingFileWhoseBeginningIsNotWholeIsMovedAside() throws IOException {
        byte[] journal = f.disk.content("journal");
        long sealedUpTo = part(sealed().size() - 1).last();
        int lines = 0;
        for (int end = 0; end < journal.length; end++) {
            if (journal[end] != '\n') {
                continue;
            }
            StoreFixture cut = new StoreFixture();
            cut.disk.restore(f.disk.backup());
            cut.disk.put("journal", java.util.Arrays.copyOf(journal, end + 1));
            cut.reopen();
            if (!cut.disk.exists("damaged-1")) {
                break;
            }
            assertEquals(sealedUpTo, cut.recovered.log().last());
            assertEquals(History.NONE, cut.recovered.history());
            cut.append(sealedUpTo + 1, run(A, 301, 301));
            cut.commit(sealedUpTo + 1);
            assertEquals(sealedUpTo + 1, cut.reopen().log().last());
            lines++;
        }
        assertTrue(lines > 3, "lines: " + lines);
    }

    @Test
    void aSealedFileIsDeletedAtTheTrimAfterTheOneThatMadeItOld() throws IOException {
        int files = sealed().size();
        f.execute(new StoreOp.Trim(300));
        f.finish();
        assertEquals(files, sealed().size());
        f.execute(new StoreOp.Trim(301));
        f.finish();
        assertTrue(part(0).first() <= 301 && part(0).last() > 290, part(0).toString());
        assertEquals(301, f.reopen().log().trimmed());
        assertEquals(all.subList(301, 600), f.payloads(1 << 20));
    }

    /** The record of a small group never fills the growing file before its oldest readings leave. */
    @Test
    void theGrowingFileIsSealedAfterViewsHaveLeftIt() throws IOException {
        StoreFixture small = new StoreFixture();
        for (int i = 1; i <= 300; i++) {
            if (i % 5 == 1) {
                small.execute(new StoreOp.Mark(mark(1 + i / 5, i)));
            }
            small.append(i, run(A, i, i));
            small.commit(i);
            if (i > 10) {
                small.execute(new StoreOp.Trim(i - 10));
                small.finish();
            }
            if (i % 50 == 0) {
                assertEquals(i - 10, small.reopen().log().trimmed());
                assertEquals(mark(1 + (i - 10) / 5 - 1, i - 14), small.recovered.log().views().get(0));
            }
        }
        assertTrue(small.disk.length("journal") < 3 * 2_000 + 1_000, small.disk.length("journal") + " bytes");
        assertEquals(10, small.payloads(1 << 20).size());
    }

    /** The CSV file loses the rows of that part too, so that it cannot be repaired. */
    private static void withoutRows(StoreFixture store, SealedFiles.Part part) {
        String rows = store.csv("s1");
        for (long seq = part.first(); seq <= part.last(); seq++) {
            rows = rows.replace("\n" + seq + ",2", "\n" + seq + ",x");
        }
        store.disk.put("s1.csv", rows.getBytes(java.nio.charset.StandardCharsets.US_ASCII));
    }

    private void endsBefore(SealedFiles.Part damaged) throws IOException {
        assertEquals(damaged.first() - 1, f.reopen().log().last());
        assertEquals(History.NONE, f.recovered.history());
        assertEquals(all.subList(0, (int) damaged.first() - 1), f.payloads(1 << 20));
        assertEquals(StoreFixture.expectedCsv(all, damaged.first() - 1), f.actualCsv());
        assertTrue(f.disk.exists("damaged-2"));
        f.finish();
        assertEquals(damaged.first() - 1, f.reopen().log().last());
    }

    @Test
    void aFilePastRepairIsFoundWhileThePeerRunsAndEndsTheJournalAtTheNextStart() throws IOException {
        SealedFiles.Part damaged = part(4);
        withoutRows(f, damaged);
        byte[] content = f.disk.content(damaged.name());
        content[content.length / 3] ^= 4;
        f.disk.put(damaged.name(), content);
        IOException e = assertThrows(IOException.class, () -> {
            f.reopen();
            f.finish();
        });
        assertEquals(damaged.name() + " is damaged; start again, and what it held comes back from the CSV files or the other peers",
                e.getMessage());
        endsBefore(damaged);
    }

    @Test
    void aTornFileWithoutItsRowsEndsTheJournalAtOnce() throws IOException {
        for (int length : new int[] {0, 10, 300}) {
            SealedFiles.Part torn = part(sealed().size() - 3);
            f.disk.put(torn.name(), java.util.Arrays.copyOf(f.disk.content(torn.name()), length));
            withoutRows(f, torn);
            endsBefore(torn);
        }
    }

    @Test
    void aMissingFileWithoutItsRowsEndsTheJournal() throws IOException {
        SealedFiles.Part missing = part(3);
        f.disk.remove(missing.name());
        withoutRows(f, missing);
        endsBefore(missing);
    }

    /** Its first entries were ordered in a view that began before them, in a file that is trimmed. */
    @Test
    void whatIsLeftBeforeAMissingFileStillBelongsToItsViews() throws IOException {
        for (int upTo : new int[] {349, 350}) {
            f.execute(new StoreOp.Trim(upTo));
            f.finish();
        }
        assertTrue(part(0).first() > 301);
        SealedFiles.Part missing = part(5);
        assertTrue(missing.first() > 401 && missing.last() < 501);
        f.disk.remove(missing.name());
        withoutRows(f, missing);
        assertEquals(missing.first() - 1, f.reopen().log().last());
        assertEquals(List.of(mark(4, 301), mark(5, 401)), f.recovered.log().views());
        f.execute(new StoreOp.Trim(351));
        f.finish();
        assertEquals(351, f.reopen().log().trimmed());
    }

    /** The smallest file of all, without which nobody knows where the others begin. */
    @Test
    void aDamagedBaseCostsNothing() throws IOException {
        for (int upTo : new int[] {2, 350, 600}) {
            for (int to = upTo - 1; to <= upTo; to++) {
                f.execute(new StoreOp.Trim(to));
                f.finish();
            }
            f.disk.put("base", "00000000 F 3\n".getBytes(java.nio.charset.StandardCharsets.US_ASCII));
            f.reopen();
            int trimmed = (int) f.recovered.log().trimmed();
            assertTrue(trimmed <= upTo && trimmed > upTo - 60, "trimmed " + trimmed + " of " + upTo);
            assertEquals(600, f.recovered.log().last());
            assertEquals(History.FULL, f.recovered.history());
            assertEquals(all.subList(trimmed, 600), f.payloads(1 << 20));
            assertEquals(StoreFixture.expectedCsv(all, trimmed, 600), f.actualCsv());
            assertEquals(f.recovered.log(), f.reopen().log());
        }
    }

    @Test
    void withoutTheGrowingFileTheSealedOnesAreLeft() throws IOException {
        long last = part(sealed().size() - 1).last();
        f.disk.remove("journal");
        assertEquals(last, f.reopen().log().last());
        assertEquals(History.NONE, f.recovered.history());
        assertEquals(all.subList(0, (int) last), f.payloads(1 << 20));
        assertEquals(last, f.reopen().log().last());
    }

    /** Files are copied one after another in any order while the peer goes on. */
    @Test
    void aCopyOfARunningDirectoryIsWhole() throws IOException {
        Random random = new Random(1);
        int n = 300;
        for (int copy = 0; copy < 30; copy++) {
            int last = 2 * n;
            Map<String, byte[]> backup = new TreeMap<>();
            List<String> names = new ArrayList<>(f.disk.list());
            Collections.shuffle(names, random);
            for (int i = 0; i < names.size(); i++) {
                if (i % 4 == 0) {
                    n++;
                    f.append(2 * n - 1, run(A, n, n));
                    f.append(2 * n, run(B, n, n));
                    f.commit(2 * n);
                }
                if (f.disk.exists(names.get(i))) {
                    backup.put(names.get(i), f.disk.content(names.get(i)));
                }
            }
            MemoryDisk other = new MemoryDisk();
            other.restore(backup);
            StoreFixture restored = new StoreFixture(other);
            assertTrue(restored.recovered.log().committed() >= last, restored.recovered.log().committed() + " of " + last);
            assertEquals(History.FULL, restored.recovered.history());
            assertEquals(all, restored.payloads(1 << 20).subList(0, 600));
        }
    }

    /** As long as it is open. */
    @Test
    void aSealedFileThatSomebodyRemovesIsStillRead() throws IOException {
        f.disk.remove(part(0).name());
        f.execute(new StoreOp.Read(2, StoreFixture.hash(all.subList(0, 1)), 1_000, null));
        assertTrue(f.events.lastRead().matches());
    }

    /** Earlier releases may join it again. */
    @Test
    void aRecordWithoutFurtherQuantitiesHasNoneAfterARepair() throws IOException {
        StoreFixture plain = new StoreFixture();
        plain.execute(new StoreOp.Mark(mark(1, 1)));
        for (int n = 1; n <= 300; n++) {
            plain.append(n, run(A, n, n));
            plain.commit(n);
        }
        List<SealedFiles.Part> parts = SealedFiles.among(plain.disk.list());
        plain.disk.remove(parts.get(1).name());
        withoutRows(plain, parts.get(1));
        assertEquals(parts.get(0).last(), plain.reopen().log().last());
    }
}
