package sensornet.replication.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.replication.store.StoreFixture.A;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.model.History;
import sensornet.model.ViewId;
import sensornet.model.ViewMark;
import sensornet.replication.journal.StoreOp;

/** Counts the flushes that a view change waits for, because each takes seconds on a worn SD card. */
class ViewChangeFlushesTest {
    private final MemoryDisk disk = new MemoryDisk();

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2"})
    void promiseTakesOnlyTheFlushesThatItsQuorumNeeds(int quorum, long expected) throws IOException {
        StoreFixture store = new StoreFixture(disk);
        store.execute(new StoreOp.Promised(new ViewId(1, A), History.FULL, quorum));
        assertEquals(expected, flushesOf(store, new StoreOp.Promised(new ViewId(2, A), History.FULL, quorum)));
    }

    @Test
    void repeatedCutThatKeepsAViewMarkTakesNoFlush() throws IOException {
        StoreFixture store = new StoreFixture(disk);
        ViewMark kept = StoreFixture.mark(2, 4);
        store.execute(new StoreOp.Mark(StoreFixture.mark(1, 1)));
        store.append(1, StoreFixture.run(A, 1, 3));
        store.execute(new StoreOp.Mark(kept));
        store.append(4, StoreFixture.run(A, 4, 5));
        assertTrue(flushesOf(store, new StoreOp.Cut(3, kept)) > 0);
        assertEquals(0, flushesOf(store, new StoreOp.Cut(3, kept)));
    }

    private long flushesOf(StoreFixture store, StoreOp op) throws IOException {
        long before = disk.flushes();
        store.execute(op);
        return disk.flushes() - before;
    }
}
