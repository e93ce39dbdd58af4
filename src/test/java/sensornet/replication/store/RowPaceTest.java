package sensornet.replication.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.replication.store.StoreThreadTest.await;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import sensornet.replication.journal.StoreOp;

class RowPaceTest {
    @Test
    void csvWriteIsDeferredOnlyIfFewRowsAreCommittedAndManyAreUncommitted() {
        RowPace pace = new RowPace(100, 0);
        assertTrue(pace.begin(1, RowPace.BATCH_THRESHOLD, 0), "the first ones");
        assertFalse(pace.begin(99, RowPace.BATCH_THRESHOLD, 1));
        assertEquals(RowPace.MAX_DELAY_NANOS - 1, pace.nanosLeft(1));
        assertTrue(pace.begin(100, RowPace.BATCH_THRESHOLD, 2));
        assertTrue(pace.begin(1, RowPace.BATCH_THRESHOLD - 1, 3));
        assertEquals(0, pace.nanosLeft(3));
    }

    @Test
    void deferredRowsAreWrittenAfterTheMaximumDelayAndAtShutdown() throws Exception {
        StoreFixture f = new StoreFixture(new MemoryDisk(), 1 << 20);
        f.append(1, StoreFixture.run(StoreFixture.A, 1, RowPace.BATCH_THRESHOLD + 3));
        AtomicLong nanos = new AtomicLong();
        StoreThread thread = new StoreThread(f.store, f.events, nanos::get);
        try (thread) {
            thread.start();
            assertEquals(1, rowsAfterCommit(thread, 1));
            assertEquals(1, rowsAfterCommit(thread, 2));
            AtomicInteger passes = new AtomicInteger();
            thread.onDelivered(passes::incrementAndGet);
            nanos.addAndGet(RowPace.MAX_DELAY_NANOS);
            await("a pass without a batch", () -> passes.get() > 0);
            assertEquals(2, thread.deliveredUpTo());
            assertEquals(2, rowsAfterCommit(thread, 3));
        }
        assertEquals(3, thread.deliveredUpTo());
    }

    private static long rowsAfterCommit(StoreThread thread, long upTo) throws InterruptedException {
        AtomicInteger batches = new AtomicInteger();
        thread.onDelivered(batches::incrementAndGet);
        thread.offer(new StoreOp.Commit(upTo));
        thread.flush();
        await("the batch", () -> batches.get() > 0);
        return thread.deliveredUpTo();
    }
}
