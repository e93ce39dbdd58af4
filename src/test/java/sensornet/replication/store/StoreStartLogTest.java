package sensornet.replication.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.replication.store.StoreFixture.A;
import static sensornet.replication.store.StoreFixture.mark;
import static sensornet.replication.store.StoreFixture.run;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.base.LogLines;
import sensornet.model.History;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.csv.CsvCheck;
import sensornet.replication.store.journal.Journal;

/** A start says what it has found, cleared and moved aside: a peer never starts empty in silence (G8). */
class StoreStartLogTest {
    private final MemoryDisk disk = new MemoryDisk();

    /** What that class logs at a start. */
    private List<String> start(boolean keepData, Class<?> logging) throws IOException {
        try (LogLines log = new LogLines(logging)) {
            Stores.on(disk, keepData).open(0);
            return log.all();
        }
    }

    private StoreFixture inView() throws IOException {
        StoreFixture f = new StoreFixture(disk);
        f.execute(new StoreOp.Promised(mark(1, 1).id(), History.FULL, 1));
        f.execute(new StoreOp.Mark(mark(1, 1)));
        return f;
    }

    /** Five readings, of which three are committed. */
    private StoreFixture record() throws IOException {
        StoreFixture f = inView();
        f.append(1, run(A, 1, 5));
        f.commit(3);
        return f;
    }

    private void put(String file, String text) {
        disk.put(file, text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void withKeepDataAnEmptyDirectoryIsWorthAWarning() throws IOException {
        assertEquals(List.of("memory: no history here, starting empty"), start(true, Store.class));
    }

    @Test
    void aRecordIsNamedWithItsNumbers() throws IOException {
        record();
        assertEquals(List.of("memory: recovered sequence 1..5, 3 of them committed, last view [a|1]"), start(true, Store.class));
    }

    @Test
    void aRecordThatDoesNotCountTowardsAQuorumIsStillARecord() throws IOException {
        record().execute(new StoreOp.Promised(mark(1, 1).id(), History.NONE, 1));
        assertEquals(List.of("memory: recovered sequence 1..5, 3 of them committed, last view [a|1]"), start(true, Store.class));
    }

    @Test
    void aPeerWhoseGroupHadNoReadingsYetHasLostNothing() throws IOException {
        inView().finish();
        assertEquals(List.of(), start(true, Store.class).stream().filter(line -> line.contains("starting empty")).toList());
    }

    @Test
    void withoutKeepDataAFirstStartHasNothingToSay() throws IOException {
        assertEquals(List.of(), start(false, Store.class));
    }

    @Test
    void clearedFilesAreCounted() throws IOException {
        put("s1.csv", "");
        put("s2.csv", "");
        assertEquals(List.of("memory: cleared 2 files of an earlier run (--keep-data keeps them)"), start(false, Store.class));
    }

    @Test
    void anUnfinishedLastLineIsCalledTorn() throws IOException {
        String whole = record().text("journal");
        put("journal", whole + "half");
        assertEquals(List.of("memory: some files were incomplete, as after a power cut: the journal was torn at byte " + whole.length()
                + ", and 4 bytes were moved to damaged-1"), start(true, CsvCheck.class));
    }

    /** A power cut does not do that: somebody should look at the disk. */
    @Test
    void aBadLineBeforeAGoodOneIsCalledDamaged() throws IOException {
        String whole = record().text("journal");
        put("journal", whole + "bad\n" + whole.lines().toList().get(1) + "\n");
        assertEquals(List.of("memory: the journal was damaged after sequence 5, and is repaired from the CSV files"), start(true, Journal.class));
    }

    @Test
    void aCopyOfACsvFileIsNamedWhenItIsMovedAside() throws IOException {
        put("copy.csv", record().csv("s1"));
        assertEquals(List.of("memory: 1 files have the rows of a sensor with another name, and are kept as NAME.replaced: [copy.csv]"),
                start(true, CsvCheck.class));
    }
}
