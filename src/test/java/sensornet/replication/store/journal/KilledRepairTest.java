package sensornet.replication.store.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.replication.store.StoreFixture.payload;
import static sensornet.replication.store.StoreFixture.run;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import sensornet.model.History;
import sensornet.model.Identity;
import sensornet.replication.journal.Recovered;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.MemoryDisk.Loss;
import sensornet.replication.store.StoreFixture;

/** A startup that repairs the journal is stopped at each of its writes. The next one must arrive at the same History and entries. */
@Tag("long")
class KilledRepairTest extends DamagedRecord {
    private static final int SEALED = 3_000;

    @ParameterizedTest
    @EnumSource(names = {"NONE", "UNFORCED"})
    void unverifiedHoleLowersTheHistory(Loss loss) throws IOException {
        record(1, UNSEALED);
        zeroTheJournalAt(journalLength() / 2);
        assertHistoryAfterEveryKill(History.NONE, loss);
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "UNFORCED"})
    void restoredTailLowersTheHistory(Loss loss) throws IOException {
        record(2, UNSEALED);
        shortenTheJournalTo(journalLength() / 2);
        assertHistoryAfterEveryKill(History.NONE, loss);
    }

    /** The rows after the gap get lower numbers. Until the CSV files are rewritten, their last rows still lie beyond the journal's end. */
    @ParameterizedTest
    @EnumSource(names = {"NONE", "UNFORCED"})
    void renumberedTailIsRestoredOnlyOnce(Loss loss) throws IOException {
        record(2, UNSEALED);
        shortenTheJournalTo(journalLength() / 2);
        f.disk.put("s1.csv", Arrays.copyOf(f.disk.content("s1.csv"), rows.get("s1.csv").length() * 3 / 4));
        assertHistoryAfterEveryKill(History.NONE, loss);
    }

    /** The journal then ends in the view of the earlier repair, as it does when its tail is restored already. */
    @Test
    void tailIsRestoredAfterDamageAmongTheRowsOfAnEarlierRepair() throws IOException {
        record(1, UNSEALED);
        f.disk.remove(Journal.NAME);
        f.reopen();
        f.execute(new StoreOp.Promised(StoreFixture.mark(100, 1).id(), History.FULL, 1));
        shortenTheJournalTo(journalLength() * 3 / 4);
        assertHistoryAfterEveryKill(History.NONE, Loss.NONE);
        assertEquals(sound.hash(), f.recovered.log().hash());
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "UNFORCED"})
    void journalThatEndsBeforeItsBaseLowersTheHistory(Loss loss) throws IOException {
        record(3, UNSEALED);
        f.execute(new StoreOp.Trim(300));
        f.finish();
        shortenTheJournalTo(journalLength() / 4);
        // A kill can cost the base, and the rows then get other numbers.
        assertThat(startupsAfterEveryKill(loss, () -> { })).extracting(Recovered::history).containsOnly(History.NONE);
    }

    /** Once the journal begins at its base, these rows look like those that a power failure leaves. */
    @Test
    void journalThatAdoptsItsBaseLowersTheHistoryEvenIfFewRowsFollow() throws IOException {
        record(3, UNSEALED);
        f.execute(new StoreOp.Trim(sound.last()));
        f.finish();
        f.append(sound.last() + 1, run(new Identity("d", 1), 1, 5));
        f.commit(sound.last() + 5);
        shortenTheJournalTo(journalLength() / 4);
        assertThat(startupsAfterEveryKill(Loss.NONE, () -> { })).filteredOn(found -> found.log().trimmed() > 0).isNotEmpty()
                .allSatisfy(found -> assertEquals(sound.last() + 5, found.log().last()));
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "UNFORCED"})
    void holeWithoutCsvRowsLowersTheHistory(Loss loss) throws IOException {
        record(4, UNSEALED);
        f.joinAQuorum();
        rows.keySet().forEach(f.disk::remove);
        zeroTheJournalAt(journalLength() / 2);
        assertHistoryAfterEveryKill(History.NONE, loss);
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "UNFORCED"})
    void sealedFileWithoutCsvRowsLowersTheHistory(Loss loss) throws IOException {
        record(5, SEALED);
        f.joinAQuorum();
        rows.keySet().forEach(f.disk::remove);
        f.disk.remove(parts().get(1).name());
        assertHistoryAfterEveryKill(History.NONE, loss);
    }

    /** The salvaged copy ends in empty lines, which the next startup would take for a torn write. */
    @ParameterizedTest
    @EnumSource(names = {"NONE", "UNFORCED"})
    void unreadableLastSectorLowersTheHistory(Loss loss) throws IOException {
        record(6, UNSEALED);
        f.joinAQuorum();
        assertHistoryAfterEveryKill(History.NONE, loss, () -> f.disk.failSector(Journal.NAME, journalLength() - 1));
    }

    @Test
    void tornLastLineLeavesTheHistory() throws IOException {
        record(7, UNSEALED);
        f.joinAQuorum();
        shortenTheJournalTo(journalLength() - 40);
        assertHistoryAfterEveryKill(History.FULL, Loss.UNFORCED);
    }

    @Test
    void repairsThatChecksumsConfirmLeaveTheHistory() throws IOException {
        record(8, SEALED);
        f.joinAQuorum();
        f.disk.remove(parts().get(1).name());
        harm(Harm.BIT, Journal.NAME, f.text(Journal.NAME).indexOf("DATA|", journalLength() / 2), new Random(1));
        assertHistoryAfterEveryKill(History.FULL, Loss.UNFORCED);
    }

    /** Once the rest of the journal is moved aside, the later rows look like those that a power failure leaves. */
    @Test
    void rowsOfTheLastSecondsAreRestoredAfterAHoleThatCannotBeFilled() throws IOException {
        record(9, UNSEALED);
        long hole = sound.last() + 1;
        for (long seq = hole; seq < hole + 5; seq++) {
            f.append(seq, run(new Identity("d", 1), seq - hole + 1, payload(seq == hole ? "lost" : "late", seq)));
            f.commit(seq);
        }
        f.disk.remove("lost.csv");
        harm(Harm.BIT, Journal.NAME, f.text(Journal.NAME).indexOf("DATA|lost"), new Random(1));
        assertThat(startupsAfterEveryKill(Loss.NONE, () -> { })).allSatisfy(found -> assertEquals(hole + 3, found.log().last()));
    }

    private int journalLength() {
        return (int) f.disk.length(Journal.NAME);
    }

    private void shortenTheJournalTo(int length) {
        f.disk.put(Journal.NAME, Arrays.copyOf(f.disk.content(Journal.NAME), length));
    }

    private void zeroTheJournalAt(int offset) {
        byte[] journal = f.disk.content(Journal.NAME);
        Arrays.fill(journal, offset, offset + 512, (byte) 0);
        f.disk.put(Journal.NAME, journal);
    }

    private void assertHistoryAfterEveryKill(History expected, Loss loss) throws IOException {
        assertHistoryAfterEveryKill(expected, loss, () -> { });
    }

    private void assertHistoryAfterEveryKill(History expected, Loss loss, Runnable fault) throws IOException {
        List<Recovered> found = startupsAfterEveryKill(loss, fault);
        assertThat(found).extracting(Recovered::history).hasSizeGreaterThan(5).containsOnly(expected);
        assertThat(found).as("the file of the promise stays readable").extracting(Recovered::quorum).doesNotContain(0);
        assertThat(found).extracting(each -> each.log().last()).containsOnly(f.recovered.log().last());
        assertThat(found).extracting(each -> each.log().hash()).containsOnly(f.recovered.log().hash());
    }

    /**
     * Returns what the second startup finds, for each number of writes that the first one manages.
     *
     * @param fault applies damage that a backup of the files does not hold
     */
    private List<Recovered> startupsAfterEveryKill(Loss loss, Runnable fault) throws IOException {
        Map<String, byte[]> damaged = f.disk.backup();
        List<Recovered> found = new ArrayList<>();
        boolean wasKilled = true;
        for (int writes = 0; wasKilled; writes++) {
            f.disk.crash(new Random(writes), Loss.NONE);
            f.disk.restore(damaged);
            fault.run();
            f.disk.stopAfter(writes);
            try {
                f.reopen();
                wasKilled = false;
            } catch (IOException e) {
                assertEquals("stopped", e.getMessage());
            }
            f.disk.crash(new Random(writes), loss);
            found.add(f.reopen());
        }
        return found;
    }
}
