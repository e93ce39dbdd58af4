package sensornet.replication.store;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.replication.store.StoreFixture.A;
import static sensornet.replication.store.StoreFixture.HEADER;
import static sensornet.replication.store.StoreFixture.mark;
import static sensornet.replication.store.StoreFixture.payload;
import static sensornet.replication.store.StoreFixture.run;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.model.History;
import sensornet.model.ViewId;
import sensornet.replication.journal.StoreOp;

/** Twenty readings of two sensors, 16 committed and shown, in a group with a quorum; then something happens to the files. */
class StoreRecoveryTest {
    private final StoreFixture f = new StoreFixture();
    private Map<String, String> shown;

    StoreRecoveryTest() throws IOException {
    }

    @BeforeEach
    void twentyReadings() throws IOException {
        f.execute(new StoreOp.Promised(new ViewId(1, A), History.FULL, 2));
        f.execute(new StoreOp.Mark(mark(1, 1)));
        for (int i = 1; i <= 20; i += 2) {
            f.append(i, run(A, i, payload("s1", i), payload("s2", i + 1)));
        }
        f.commit(16);
        shown = f.actualCsv();
    }

    private void put(String file, String content) {
        f.disk.put(file, content.getBytes(StandardCharsets.UTF_8));
    }

    private void putJournal(byte[] content) {
        f.disk.put("journal", content);
    }

    private byte[] journal() {
        return f.disk.content("journal");
    }

    private void assertRecovered(long last) throws IOException {
        assertEquals(last, f.reopen().log().last());
        assertEquals(Math.min(16, last), f.recovered.log().committed());
        assertEquals(StoreFixture.expectedCsv(f.payloads(1), f.recovered.log().committed()), f.actualCsv());
    }

    @Test
    void anOrdinaryRestartLeavesNothingBeside() throws IOException {
        assertRecovered(20);
        assertEquals("[journal, keep-data, promised, s1.csv, s2.csv]", f.disk.list().toString());
        assertEquals(shown, f.actualCsv());
    }

    /** A cut at any byte: the lines before it count, the front part of the torn one is kept beside. */
    @Test
    @Tag("long")
    void aTornTailIsMovedAsideAtWhateverByteItIsTorn() throws IOException {
        byte[] whole = journal();
        for (int size = 0; size < whole.length; size++) {
            byte[] torn = Arrays.copyOf(whole, size);
            putJournal(torn);
            f.disk.delete("damaged-1");
            f.reopen();
            assertTrue(f.recovered.log().last() <= 20);
            assertEquals(StoreFixture.expectedCsv(f.payloads(1 << 20), f.recovered.log().committed()), f.actualCsv());
            byte[] aside = f.disk.content("damaged-1");
            assertEquals(size, journal().length + (aside == null ? 0 : aside.length), "at " + size);
            boolean atLineEnd = size == 0 || torn[size - 1] == '\n';
            assertEquals(atLineEnd, aside == null, "at " + size);
        }
    }

    @Test
    void aTornTailKeepsTheHistory() throws IOException {
        putJournal(Arrays.copyOf(journal(), journal().length - 3));
        assertEquals(History.FULL, f.reopen().history());
        assertEquals(20, f.recovered.log().last());
        assertEquals(0, f.recovered.log().committed(), "the only commit mark was torn");
    }

    @Test
    void aRunOfNulsIsMovedAside() throws IOException {
        byte[] bytes = journal();
        int size = bytes.length;
        putJournal(Arrays.copyOf(bytes, size + 300_000));
        assertRecovered(20);
        assertEquals(300_000, f.disk.content("damaged-1").length);
        assertEquals(History.FULL, f.recovered.history());
        assertEquals(shown, f.actualCsv());
    }

    /** What was acknowledged is lost then, so the peer must not count towards a quorum (attack F4). */
    @Test
    void bitRotPastRepairEndsTheJournalThereAndCostsTheHistory() throws IOException {
        put("s1.csv", f.csv("s1").replaceAll("\n([5-9]|1[0-5]),2", "\n$1,x"));
        byte[] bytes = journal();
        bytes[bytes.length / 2] ^= 4;
        putJournal(bytes);
        assertTrue(f.reopen().log().last() < 20);
        assertTrue(f.recovered.log().last() > 5);
        assertEquals(History.NONE, f.recovered.history());
        assertTrue(f.disk.exists("damaged-1"));
        long last = f.recovered.log().last();
        assertEquals(StoreFixture.expectedCsv(f.payloads(1), f.recovered.log().committed()), f.actualCsv());
        assertTrue(f.disk.exists("orphaned-rows-1"), "rows that the journal lost are kept");
        assertEquals(List.of("could not repair its damaged journal after sequence " + last
                + "; any later rows that cannot be restored from its CSV files or another host are kept in its orphaned-rows files",
                "found a damaged CSV file, and rebuilds it from its journal"), f.told);
        assertEquals(last, f.reopen().log().last());
        assertEquals(History.NONE, f.recovered.history(), "not forgotten at the next start");
        assertFalse(f.disk.exists("damaged-2"));
    }

    @Test
    void aPowerCutLeavesNoCopyOfAFile() throws IOException {
        put("s1.csv", f.csv("s1").substring(0, f.csv("s1").length() - 9));
        put("s2.csv", f.csv("s2").substring(0, 150) + "\0".repeat(100));
        assertRecovered(20);
        assertEquals("[journal, keep-data, promised, s1.csv, s2.csv]", f.disk.list().toString());
    }

    @Test
    void aDeletedCsvIsMadeAgain() throws IOException {
        f.disk.delete("s1.csv");
        assertRecovered(20);
        assertEquals(shown, f.actualCsv());
        assertFalse(f.disk.exists("orphaned-rows-1"));
    }

    @Test
    void anEditedRowIsSavedAndTheFileMadeAgain() throws IOException {
        put("s1.csv", f.csv("s1").replace(",5.50,", ",9.99,"));
        assertRecovered(20);
        assertEquals(shown, f.actualCsv());
        assertEquals(shown.get("s1.csv").replace(",5.50,", ",9.99,"), f.text("s1.replaced"));
        assertFalse(f.disk.exists("orphaned-rows-1"), "recording that row again would double it");
    }

    @Test
    void deletedAndAddedRowsAreFound() throws IOException {
        put("s2.csv", f.csv("s2").replaceFirst("4,[^\n]*\n", "my note\n3,x,s2,1,2,3\n") + "99,x,s2,1,2,3\n");
        assertRecovered(20);
        assertEquals(shown, f.actualCsv());
        assertEquals(HEADER + "99,x,s2,1,2,3\n", f.text("orphaned-rows-1"));
        assertTrue(f.text("s2.replaced").contains("my note\n3,x,s2,1,2,3\n"));
    }

    @Test
    void aCsvOfAnUnknownSensorIsSavedAndRemoved() throws IOException {
        put("other.csv", HEADER + "1,x,other,1,2,3\n");
        put("empty.csv", HEADER);
        assertRecovered(20);
        assertEquals(shown, f.actualCsv());
        assertEquals(HEADER + "1,x,other,1,2,3\n", f.text("other.replaced"));
        put("another.csv", "1,x,other,1,2,3");
        assertRecovered(20);
        assertEquals("1,x,other,1,2,3", f.text("another.replaced"));
    }

    @Test
    void aCopyUnderAnotherNameIsKeptWhole() throws IOException {
        String copy = f.csv("s1");
        put("s1 - Copy.csv", copy);
        put("s2.csv", copy);
        assertRecovered(20);
        assertEquals(shown, f.actualCsv());
        assertEquals(copy, f.text("s1 - Copy.replaced"));
        assertEquals(copy, f.text("s2.replaced"));
        assertFalse(f.disk.exists("orphaned-rows-1"), "the journal has these rows");
    }

    @Test
    @Tag("long")
    void aTornCsvIsMadeAgainAndNothingIsCalledOrphaned() throws IOException {
        String whole = f.csv("s1");
        for (int size = 0; size < whole.length(); size++) {
            put("s1.csv", whole.substring(0, size));
            assertRecovered(20);
            assertEquals(shown, f.actualCsv(), "at " + size);
            put("s1.csv", whole.substring(0, size) + "\0\0\0");
            assertRecovered(20);
            assertEquals(shown, f.actualCsv(), "at " + size);
        }
    }

    @Test
    void rowsAheadOfALaggingMarkAreTakenBackInSilence() throws IOException {
        byte[] before = journal();
        f.commit(20);
        putJournal(before);
        assertRecovered(20);
        assertEquals(shown, f.actualCsv());
        assertFalse(f.disk.exists("orphaned-rows-1"));
        f.commit(20);
        assertEquals(StoreFixture.expectedCsv(f.payloads(1), 20), f.actualCsv());
    }

    @Test
    void aSensorWithoutCommittedRowsHasNoFile() throws IOException {
        f.append(21, run(A, 21, payload("s3", 21)));
        byte[] before = null;
        f.finish();
        before = journal();
        f.commit(21);
        putJournal(before);
        assertRecovered(21);
        assertNull(f.csv("s3"));
    }

    @Test
    void aLostPromiseIsAtLeastTheLastView() throws IOException {
        f.execute(new StoreOp.Mark(mark(9, 21)));
        f.finish();
        f.disk.delete("promised");
        assertEquals(mark(9, 21).id(), f.reopen().promised());
        assertEquals(History.NONE, f.recovered.history());
        put("promised", "rubbish");
        assertEquals(mark(9, 21).id(), f.reopen().promised());
        f.disk.delete("journal");
        assertEquals(mark(9, 21).id(), f.reopen().promised(), "written again at the start before");
        assertEquals(0, f.recovered.log().last());
    }

    @Test
    void aPeerThatLostItsJournalHasNoHistory() throws IOException {
        f.disk.delete("journal");
        f.reopen();
        assertEquals(History.NONE, f.recovered.history());
        assertEquals(new ViewId(1, A), f.recovered.promised());
        assertTrue(f.actualCsv().isEmpty());
        assertEquals(16 + 2, f.text("orphaned-rows-1").lines().count());
    }

    @Test
    void aDamagedLineOfKeptReadingsDoesNotCostTheOthers() throws IOException {
        f.execute(new StoreOp.Cut(0, null));
        byte[] kept = f.disk.content("kept-1");
        kept[200] ^= 1;
        f.disk.put("kept-1", kept);
        f.reopen();
        assertEquals(18, f.kept(1).size());
    }

    @Test
    void aDamagedLastRunOfKeptReadingsIsMovedAsideWhenAllElseIsDelivered() throws IOException {
        f.execute(new StoreOp.Cut(0, null));
        byte[] kept = f.disk.content("kept-1");
        kept[kept.length - 20] ^= 1;
        f.disk.put("kept-1", kept);
        f.reopen();
        assertEquals(18, f.kept(1 << 20).size());
        f.execute(new StoreOp.ClearKept());
        assertFalse(f.disk.exists("kept-1"));
        assertArrayEquals(kept, f.disk.content("damaged-1"));
    }

    /** The process dies between any two changes of the disk during a cut. The next start finishes it, and takes no row for damage. */
    @Test
    void aCutIsFinishedWhereverTheProcessDied() throws IOException {
        boolean finished = false;
        for (int changes = 0; !finished; changes++) {
            StoreFixture cut = new StoreFixture();
            cut.execute(new StoreOp.Mark(mark(1, 1)));
            cut.append(1, run(A, 1, 9));
            cut.commit(9);
            cut.finish();
            cut.disk.stopAfter(changes);
            try {
                cut.execute(new StoreOp.Cut(4, null));
                finished = true;
            } catch (IOException e) {
                assertEquals("stopped", e.getMessage());
            }
            cut.disk.crash(new Random(1), MemoryDisk.Loss.NONE);
            cut.reopen();
            assertFalse(cut.disk.exists("orphaned-rows-1"), "after " + changes + " changes");
            assertEquals(StoreFixture.expectedCsv(cut.payloads(1 << 20), cut.recovered.log().committed()), cut.actualCsv());
        }
    }

    @Test
    void journalKeepsAViewMarkAfterTheCutWhereverThePowerFails() throws IOException {
        boolean finished = false;
        for (int changes = 0; !finished; changes++) {
            StoreFixture cut = new StoreFixture();
            cut.execute(new StoreOp.Mark(mark(1, 1)));
            cut.append(1, run(A, 1, 4));
            cut.execute(new StoreOp.Mark(mark(3, 5)));
            cut.append(5, run(A, 5, 9));
            cut.commit(4);
            cut.disk.stopAfter(changes);
            try {
                cut.execute(new StoreOp.Cut(4, mark(2, 5)));
                finished = true;
            } catch (IOException e) {
                assertEquals("stopped", e.getMessage());
            }
            cut.disk.crash(new Random(changes), MemoryDisk.Loss.UNFORCED);
            boolean isCut = cut.reopen().log().last() == 4;
            assertEquals(List.of(mark(1, 1), mark(isCut ? 2 : 3, 5)), cut.recovered.log().views(), "after " + changes + " changes");
            assertTrue(isCut || !finished);
        }
    }

    /** Each line is whole, and still they are no journal. */
    @Test
    void aMissingLineWithoutItsRowsEndsTheJournalThere() throws IOException {
        f.disk.delete("s1.csv");
        String whole = new String(journal(), StandardCharsets.US_ASCII);
        int from = whole.indexOf(" E 9 ") - 8;
        int to = whole.indexOf('\n', from) + 1;
        putJournal((whole.substring(0, from) + whole.substring(to)).getBytes(StandardCharsets.US_ASCII));
        assertEquals(8, f.reopen().log().last());
        assertEquals(whole.substring(to), f.text("damaged-1"));
        assertEquals(History.NONE, f.recovered.history());
    }

    /** Somebody has edited it with a program that leaves out the last line feed. */
    @Test
    void anEditedLastRowWithoutItsEndIsSavedToo() throws IOException {
        String rows = f.csv("s1");
        put("s1.csv", rows.substring(0, rows.length() - 1).replace(",15.50,", ",9.99,"));
        assertRecovered(20);
        assertTrue(f.text("s1.replaced").endsWith(",9.99,,1013.2"));
    }
}
