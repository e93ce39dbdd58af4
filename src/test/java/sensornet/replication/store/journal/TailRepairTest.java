package sensornet.replication.store.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.model.History;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.MemoryDisk;
import sensornet.replication.store.StoreFixture;

/** Without a quorum, a host takes the end of its journal from its rows. */
class TailRepairTest extends DamagedRecord {
    @Test
    @Tag("long")
    void lostJournalTailIsRebuiltFromCsvOnlyIfNoQuorumIsConfigured() throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            record(seed, seed % 2 == 0 ? UNSEALED : 5_000);
            byte[] journal = f.disk.content(Journal.NAME);
            int left = seed < 2 ? 0 : new Random(seed).nextInt(journal.length - 300);
            f.disk.put(Journal.NAME, Arrays.copyOf(Arrays.copyOf(journal, left), seed % 3 == 0 ? journal.length : left));
            Map<String, byte[]> damaged = f.disk.backup();
            StoreFixture member = new StoreFixture();
            member.joinAQuorum();
            f.disk.put("promised", member.disk.content("promised"));
            assertTrue(f.reopen().log().last() < sound.last());
            f.disk.restore(damaged);
            for (int start = 0; start < 2; start++) {
                assertEquals(sound.hash(), f.reopen().log().hash(), "seed " + seed);
                f.finish();
                assertEquals(all, f.payloads(1 << 20));
                assertEquals(rows, f.actualCsv());
            }
            assertThat(f.disk.list()).doesNotContain("orphaned-rows-1");
        }
    }

    @Test
    void emptyJournalIsRebuiltFromAllRemainingCsvRowsDespiteAMissingRow() throws IOException {
        record(15, UNSEALED);
        f.disk.put(Journal.NAME, new byte[0]);
        rows.forEach((name, text) -> f.disk.put(name, text.replaceFirst("\n7,[^\n]*", "").getBytes(StandardCharsets.US_ASCII)));
        f.reopen();
        all.remove(6);
        assertEquals(all, f.payloads(1 << 20));
    }

    @Test
    void csvRowWithADamagedSequenceNumberIsRepairedAndNotAddedToTheJournal() throws IOException {
        record(16, UNSEALED);
        String moved = "\n" + (sound.last() + 1) + ",";
        rows.forEach((name, text) -> f.disk.put(name, text.replace("\n120,", moved).replace("\n130,", "\n930,")
                .getBytes(StandardCharsets.US_ASCII)));
        assertNothingButRowsIsChanged();
    }

    @Test
    void csvFileFromAnotherHistoryIsSetAsideAndNotImported() throws IOException {
        record(18, UNSEALED);
        List<String> readings = LongStream.rangeClosed(1, 900).mapToObj(n -> StoreFixture.payload("cellar", n)).toList();
        String foreign = StoreFixture.expectedCsv(readings, 900).get("cellar.csv");
        f.disk.put("cellar.csv", foreign.getBytes(StandardCharsets.US_ASCII));
        assertNothingButRowsIsChanged();
        assertEquals(foreign, f.text("cellar.replaced"));
    }

    private void assertNothingButRowsIsChanged() throws IOException {
        assertEquals(sound, f.reopen().log());
        assertEquals(rows, f.actualCsv());
    }

    @Test
    @Tag("long")
    void journalRebuiltAfterExpiryKeepsTheSequenceNumbers() throws IOException {
        longRecord();
        f.execute(new StoreOp.Trim(10_000));
        f.finish();
        sound = f.reopen().log();
        rows = f.actualCsv();
        Map<String, byte[]> whole = f.disk.backup();
        for (byte[] left : List.of(new byte[4_096], Arrays.copyOf(whole.get(Journal.NAME), 100_000))) {
            f.disk.restore(whole);
            f.disk.put(Journal.NAME, left);
            for (int start = 0; start < 2; start++) {
                assertEquals(sound.hash(), f.reopen().log().hash());
                assertEquals(rows, f.actualCsv());
            }
        }
    }

    @Test
    @Tag("long")
    void rowsAreRenumberedIfTheJournalAndTheSavedExpiryPositionAreBothLost() throws IOException {
        longRecord();
        f.execute(new StoreOp.Trim(10_000));
        f.finish();
        List.of(Journal.NAME, BaseFile.NAME).forEach(f.disk::remove);
        assertEquals(20_000, f.reopen().log().last());
    }

    @Test
    void lostJournalIsReportedAndNotRebuiltWhileReadingsAwaitResubmission() throws IOException {
        record(17, UNSEALED);
        f.execute(new StoreOp.Park(List.of(StoreFixture.run(StoreFixture.A, 1_000, 1_001))));
        f.disk.remove(Journal.NAME);
        assertEquals(0, f.reopen().log().last());
        assertEquals(List.of("has lost its journal; rows that exist on no other host are kept in its orphaned-rows files"), f.told);
    }

    private void longRecord() throws IOException {
        f = new StoreFixture(new MemoryDisk(), 8 << 20);
        f.execute(new StoreOp.Promised(StoreFixture.mark(1, 1).id(), History.FULL, 1));
        f.execute(new StoreOp.Mark(StoreFixture.mark(1, 1)));
        for (long first = 1; first < 30_000; first += 100) {
            f.append(first, StoreFixture.run(StoreFixture.A, first, first + 99));
        }
        f.commit(30_000);
    }
}
