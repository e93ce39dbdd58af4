package sensornet.replication.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.model.Entries;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.directory.DataDirectory;
import sensornet.replication.store.directory.RealDisk;
import sensornet.replication.store.disk.ChangedByOthers;

class StoreThreadTest {

    static void await(String what, BooleanSupplier condition) throws InterruptedException {
        long deadline = System.nanoTime() + Duration.ofSeconds(10).toNanos();
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() < deadline, "never: " + what);
            Thread.sleep(1);
        }
    }

    static StoreOp append(long n) {
        return new StoreOp.Append(new Entries(n, StoreFixture.run(StoreFixture.A, n, n)), false);
    }

    @Test
    void operationsAreAcknowledgedAndRowsAppearInRealFiles(@TempDir Path dir) throws Exception {
        RecordedEvents events = new RecordedEvents();
        try (DataDirectory directory = DataDirectory.lock(dir.resolve("data/a"))) {
            Store store = Stores.on(directory.disk(), true);
            store.open(0);
            try (StoreThread thread = new StoreThread(store, events)) {
                thread.start();
                for (int n = 1; n <= 5000; n++) {
                    thread.offer(append(n));
                    thread.offer(new StoreOp.Commit(n));
                    thread.flush();
                }
                await("all stored", () -> events.stored == 10_000);
                await("all delivered", () -> thread.deliveredUpTo() == 5000);
                assertEquals(5001, Files.readAllLines(dir.resolve("data/a/s1.csv")).size());
                await("idle", thread::idle);
                thread.offer(new StoreOp.Cut(4000, null));
                thread.flush();
                await("cut", () -> !events.cuts.isEmpty());
                assertEquals(4001, Files.readAllLines(dir.resolve("data/a/s1.csv")).size());
            }
            Store again = Stores.on(directory.disk(), true);
            assertEquals(4000, again.open(0).log().committed());
            again.close();
        }
        assertEquals(List.of(), events.failures);
    }

    @Test
    void batchWhoseFlushFailsIsNotAcknowledged() throws IOException {
        StoreFixture f = new StoreFixture();
        f.disk.stopAfter(1); // The write succeeds.
        try (StoreThread thread = new StoreThread(f.store, f.events)) {
            thread.offer(append(1));
            thread.start();
        }
        assertEquals(1, f.events.failures.size());
        assertEquals(0, f.events.stored);
    }

    /** Carries out one batch after two stored entries; returns the rows that were written and announced before its acknowledgement. */
    private static long rowsAhead(StoreOp... batch) throws IOException {
        StoreFixture f = new StoreFixture();
        f.append(1, StoreFixture.run(StoreFixture.A, 1, 2));
        f.finish();
        AtomicLong rows = new AtomicLong(-1);
        AtomicLong announced = new AtomicLong();
        RecordedEvents events = new RecordedEvents() {
            @Override
            public void onStored(long operations) {
                long written = f.csv("s1") == null ? 0 : f.csv("s1").lines().count() - 1;
                rows.set(written == announced.get() ? written : -1);
            }
        };
        try (StoreThread thread = new StoreThread(f.store, events)) {
            thread.onDelivered(() -> announced.set(thread.deliveredUpTo()));
            List.of(batch).forEach(thread::offer);
            thread.start();
        }
        return rows.get();
    }

    @Test
    void onlyRowsThatAreCommittedAndForcedAlreadyAreWrittenAheadOfABatch() throws IOException {
        assertEquals(1, rowsAhead(append(3), new StoreOp.Commit(1)));
        assertEquals(2, rowsAhead(append(3), new StoreOp.Commit(3)), "the third is not forced yet");
        assertEquals(0, rowsAhead(new StoreOp.Cut(1, null), append(2), new StoreOp.Commit(2)), "that commit is of another second entry");
    }

    @Test
    void theLastReadingsOfALeavingPeerAreParkedThoughTheStoreFailsBeforeThem() throws IOException {
        StoreFixture f = new StoreFixture();
        try (StoreThread thread = new StoreThread(f.store, f.events)) {
            thread.offer(new StoreOp.Commit(7));
            thread.offer(new StoreOp.Park(List.of(StoreFixture.run(StoreFixture.A, 1, 2))));
            thread.start();
        }
        assertEquals(1, f.events.failures.size());
        f.reopen();
        assertEquals(List.of("a:1", "a:2"), f.kept(1_000));
    }

    /** A host with one reading every 15 s is usually stopped after such a pause. */
    @Test
    @Tag("long")
    void closeAfterALongPauseStillWaitsForTheStore() throws Exception {
        StoreFixture f = new StoreFixture();
        StoreThread thread = new StoreThread(f.store, f.events, () -> 0);
        thread.start();
        await("a long pause", () -> System.nanoTime() - thread.lastProgressNanos() > Duration.ofMillis(5_500).toNanos());
        for (int n = 1; n <= 5_000; n++) {
            thread.offer(append(n));
        }
        thread.close();
        assertEquals(5_000, f.events.stored);
    }

    @Test
    void closeFinishesWhatIsQueued() throws IOException {
        MemoryDisk disk = new MemoryDisk();
        StoreFixture f = new StoreFixture(disk);
        StoreThread thread = new StoreThread(f.store, f.events);
        for (int n = 1; n <= 5_000; n++) {
            thread.offer(append(n));
        }
        thread.offer(new StoreOp.Commit(5_000));
        thread.start();
        thread.close();
        assertEquals(5_001, f.events.stored);
        assertEquals(5_000, thread.deliveredUpTo());
        thread.offer(append(5_001));
        assertEquals(5_000, f.reopen().log().last());
    }

    @Test
    void rowsKeepPaceWithAFlood() throws Exception {
        int perRun = 200;
        int runs = 600;
        StoreFixture f = new StoreFixture();
        AtomicLong behind = new AtomicLong();
        RecordedEvents events = new RecordedEvents() {
            @Override
            public void onStored(long operations) {
                super.onStored(operations);
                long readings = operations / 2 * perRun; // each run has its commit
                behind.accumulateAndGet(readings - f.store.deliveredUpTo(), Math::max);
            }
        };
        try (StoreThread thread = new StoreThread(f.store, events)) {
            for (int i = 0; i < runs; i++) {
                long first = (long) i * perRun + 1;
                long last = first + perRun - 1;
                thread.offer(new StoreOp.Append(new Entries(first, StoreFixture.run(StoreFixture.A, first, last)), false));
                thread.offer(new StoreOp.Commit(last));
            }
            thread.start(); // all of it waits by now
            await("all rows", () -> thread.deliveredUpTo() == (long) runs * perRun);
        }
        assertTrue(behind.get() <= 32_768, behind + " rows behind what was acknowledged");
    }

    @Test
    void aFullDiskIsToldOnceAndNothingMoreIsAcknowledged() throws Exception {
        StoreFixture f = new StoreFixture();
        f.disk.fillUp(10_000);
        try (StoreThread thread = new StoreThread(f.store, f.events)) {
            thread.start();
            for (int n = 1; n <= 1000; n++) {
                thread.offer(append(n));
                thread.flush();
            }
            await("failure", () -> !f.events.failures.isEmpty());
            long stored = f.events.stored;
            assertTrue(stored < 1000);
            thread.offer(append(1001));
            thread.flush();
            thread.close();
            assertEquals(stored, f.events.stored);
            assertEquals(1, f.events.failures.size());
            assertTrue(f.events.failures.get(0).contains("No space left on device"), f.events.failures.get(0));
            f.disk.fillUp(Long.MAX_VALUE);
            assertTrue(f.reopen().log().last() >= stored);
        }
    }

    @Test
    void readingsThatComeWhileAFailureIsToldAreParkedIfTheDiskTakesThem() throws Exception {
        StoreFixture f = new StoreFixture();
        StoreThread[] thread = new StoreThread[1];
        RecordedEvents events = new RecordedEvents() {
            @Override
            public void onStoreFailed(String reason) {
                f.disk.failWrites(false);
                thread[0].offer(append(2)); // a leader orders the readings that it has gathered
                thread[0].offer(new StoreOp.Commit(7));
                thread[0].offer(new StoreOp.Park(List.of(StoreFixture.run(StoreFixture.A, 3, 3))));
                super.onStoreFailed(reason);
            }
        };
        thread[0] = new StoreThread(f.store, events);
        f.disk.failWrites(true);
        thread[0].offer(append(1));
        thread[0].start();
        thread[0].close();
        assertEquals(1, events.failures.size());
        f.reopen();
        assertEquals(List.of("a:1", "a:2", "a:3"), f.kept(100), "nobody takes reading 2 without reading 1");
        assertEquals(0, f.recovered.log().last());
    }

    @Test
    void aDefectStopsTheStoreRatherThanLying() throws Exception {
        StoreFixture f = new StoreFixture();
        try (StoreThread thread = new StoreThread(f.store, f.events)) {
            thread.start();
            thread.offer(append(2));
            thread.flush();
            await("failure", () -> !f.events.failures.isEmpty());
            assertEquals(0, f.events.stored);
        }
    }

    @Test
    void aHangingDiskShows() throws Exception {
        StoreFixture f = new StoreFixture();
        Object disk = new Object();
        RecordedEvents slow = new RecordedEvents() {
            @Override
            public void onRead(ReadResult result) {
                synchronized (disk) {
                    super.onRead(result);
                }
            }
        };
        try (StoreThread thread = new StoreThread(f.store, slow)) {
            thread.start();
            synchronized (disk) {
                thread.offer(new StoreOp.Read(1, 0, 100, null));
                thread.flush();
                await("busy", () -> !thread.idle());
                long since = thread.lastProgressNanos();
                await("no progress", () -> System.nanoTime() - since > 20_000_000);
                assertFalse(thread.idle());
                assertEquals(since, thread.lastProgressNanos());
            }
            await("idle", thread::idle);
        }
    }

    /** As the next test, but the store looks at its files before it writes again. */
    @Test
    void aJournalThatWasWrittenIntoIsNotCalledDamagedByALook(@TempDir Path dir) throws Exception {
        Store store = Stores.on(new RealDisk(dir), true);
        store.open(0);
        store.execute(append(1), new RecordedEvents());
        store.sync();
        Files.writeString(dir.resolve("journal"), "older");
        assertThrows(ChangedByOthers.class, () -> Stores.deliver(store, 1));
        StoreFixture.release(store);
    }

    /** Somebody restores a backup under a running peer. */
    @Test
    void aJournalThatWasWrittenIntoIsNotCalledAFailureOfTheDisk(@TempDir Path dir) throws Exception {
        RecordedEvents events = new RecordedEvents();
        Store store = Stores.on(new RealDisk(dir), true);
        store.open(0);
        try (StoreThread thread = new StoreThread(store, events)) {
            thread.start();
            thread.offer(append(1));
            thread.flush();
            await("stored", () -> events.stored == 1);
            Files.writeString(dir.resolve("journal"), "older");
            thread.offer(append(2));
            thread.flush();
            await("failed", () -> !events.failures.isEmpty());
        }
        StoreFixture.release(store);
        String reason = events.failures.get(0);
        assertTrue(reason.startsWith(dir + ": the file journal was changed by another program") && reason.contains("stop the peer before"), reason);
    }
}
