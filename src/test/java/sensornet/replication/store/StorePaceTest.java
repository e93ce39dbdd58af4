package sensornet.replication.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.replication.store.StoreThreadTest.append;
import static sensornet.replication.store.StoreThreadTest.await;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import sensornet.model.Entries;
import sensornet.model.Run;
import sensornet.replication.journal.StoreOp;

/** When the store's thread rests, so that rows come sooner. Time passes only when the disk works, or when a test says so. */
class StorePaceTest {
    private static final long MS = 1_000_000;
    private static final int OLD = 500;

    private final AtomicLong passed = new AtomicLong();
    private final AtomicInteger pieces = new AtomicInteger();
    private volatile Runnable duringAPiece = () -> { };

    /** A store with work for many pieces of sealing. Each piece asks for the free space once, and takes a millisecond. */
    private StoreFixture withOldEntries() throws IOException {
        StoreFixture f = new StoreFixture(new MemoryDisk() {
            @Override
            public long free() {
                passed.addAndGet(MS);
                duringAPiece.run();
                pieces.incrementAndGet();
                return Long.MAX_VALUE;
            }
        });
        f.execute(new StoreOp.Mark(StoreFixture.mark(1, 1)));
        for (int n = 1; n <= OLD; n++) {
            f.execute(append(n));
        }
        return f;
    }

    private static void bring(StoreThread thread, StoreOp... ops) {
        List.of(ops).forEach(thread::offer);
        thread.flush();
    }

    @Test
    void afterAReadingHadToWaitForSealingTheNextOnesDoNot() throws Exception {
        StoreFixture f = withOldEntries();
        try (StoreThread thread = new StoreThread(f.store, f.events, passed::get)) {
            duringAPiece = () -> bring(thread, append(OLD + 1), new StoreOp.Commit(OLD + 1));
            bring(thread, new StoreOp.Commit(OLD));
            thread.start();
            await("the row that had to wait", () -> thread.deliveredUpTo() == OLD + 1 && thread.idle());
            duringAPiece = () -> { };

            passed.addAndGet(4 * MS - 1);
            bring(thread, append(OLD + 2), new StoreOp.Commit(OLD + 2));
            await("the next row", () -> thread.deliveredUpTo() == OLD + 2 && thread.idle());
            assertEquals(1, pieces.get());

            passed.incrementAndGet();
            await("sealing goes on though nothing comes", () -> pieces.get() > 1 && thread.idle());
        }
        assertFalse(Stores.hasBacklog(f.store), "it does not rest when nobody waits");
        assertEquals(List.of(), f.events.failures);
    }

    @Test
    void sealingDoesNotRestWhileTheJournalGrowsFasterThanItCouldFollow() throws Exception {
        StoreFixture f = withOldEntries();
        AtomicInteger last = new AtomicInteger(OLD);
        try (StoreThread thread = new StoreThread(f.store, f.events, passed::get)) {
            duringAPiece = () -> {
                for (int i = 0; pieces.get() < 3 && i < TidyPace.GROWTH_BYTES / TidyPace.OVERHEAD; i++) {
                    bring(thread, append(last.incrementAndGet()));
                }
            };
            bring(thread, new StoreOp.Commit(OLD));
            thread.start();
            await("further pieces, though no time passes between them", () -> pieces.get() > 3);
        }
    }

    @Test
    void blocksFollowEachOtherWithoutALookOnlyWhileNothingWaits() throws Exception {
        assertEquals(looksUntilAllIsSealed(false) + 1, looksUntilAllIsSealed(true));
    }

    private int looksUntilAllIsSealed(boolean disturbed) throws Exception {
        StoreFixture f = withOldEntries();
        pieces.set(0);
        try (StoreThread thread = new StoreThread(f.store, f.events, () -> 0)) { // no time passes, so no rest takes any
            duringAPiece = () -> {
                if (disturbed && pieces.get() == 0) {
                    bring(thread, new StoreOp.Commit(OLD));
                }
            };
            bring(thread, new StoreOp.Commit(OLD));
            thread.start();
            await("all is sealed", () -> pieces.get() > 0 && thread.idle());
        }
        return pieces.get();
    }

    @Test
    void theStoreLooksAtItsDirectoryAfterSixteenBlocksAndBeforeItNamesAFile() throws Exception {
        StoreFixture f = new StoreFixture(new MemoryDisk(), 20 * 64 * 1024);
        f.execute(new StoreOp.Mark(StoreFixture.mark(1, 1)));
        for (int n = 1; n < 40_000; n += 10) {
            f.append(n, StoreFixture.run(StoreFixture.A, n, n + 9));
        }
        f.execute(new StoreOp.Commit(40_000));
        f.store.sync();
        f.store.deliverRows(39_999);
        assertEquals(0, furtherBlocks(f), "it is busy");
        assertEquals(0, furtherBlocks(f), "a row waits");
        f.store.deliverRows(1);
        assertEquals(15, furtherBlocks(f));
        assertEquals(2, furtherBlocks(f));
        assertFalse(hasSealedFile(f));
        assertEquals(0, furtherBlocks(f));
        assertTrue(hasSealedFile(f));
    }

    private static int furtherBlocks(StoreFixture f) throws IOException {
        AtomicInteger asked = new AtomicInteger();
        f.store.tidy(1_000, () -> asked.incrementAndGet() > 0);
        return asked.get();
    }

    private static boolean hasSealedFile(StoreFixture f) {
        return f.disk.list().stream().anyMatch(name -> name.startsWith("sealed-"));
    }

    @Test
    void aRestIsFourTimesAsLongAsItsPieceAndEndsWhenTheJournalHasGrown() {
        TidyPace pace = new TidyPace(0);
        pace.begin(100);
        pace.rest(110);
        assertEquals(40, pace.nanosLeft(110));
        pace.onOffered(new StoreOp.Append(new Entries(1, new Run(StoreFixture.A, 1, 1, new byte[TidyPace.GROWTH_BYTES - TidyPace.OVERHEAD])), false));
        assertEquals(0, pace.nanosLeft(110));
    }

    @Test
    void theNextBatchWaitsForNoCommit() throws Exception {
        StoreFixture f = new StoreFixture();
        try (StoreThread thread = new StoreThread(f.store, f.events, () -> MS * f.disk.changes())) {
            thread.start();
            bring(thread, append(1));
            await("the first is stored", () -> f.events.stored == 1);
            bring(thread, append(2));
            await("the second is stored", () -> f.events.stored == 2);
        }
        assertEquals(2, f.store.executed());
    }
}
