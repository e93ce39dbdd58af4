package sensornet.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.store.StoreFixture.A;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import sensornet.journal.StoreEvents;
import sensornet.journal.StoreOp;
import sensornet.model.Entries;

/** Without {@code --fsync}. */
@Timeout(60)
class JournalForcerTest {
    @TempDir
    Path dir;

    /** The size of the journal at each force. */
    private final BlockingQueue<Long> forced = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();
    private final Semaphore mayEnd = new Semaphore(0);
    private volatile boolean fails;
    private Store store;

    @AfterEach
    void closeStore() {
        StoreFixture.release(store);
    }

    private StoreThread start(Duration delay) throws IOException {
        store = Stores.on(new RealDisk(dir) {
            @Override
            public DiskFile open(String name) throws IOException {
                return name.equals("journal") ? watched(super.open(name)) : super.open(name);
            }
        }, true, false);
        store.open(0);
        StoreEvents events = (StoreEvents) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {StoreEvents.class},
                (proxy, method, args) -> answers.add(method.getName()));
        StoreThread thread = new StoreThread(store, events, System::nanoTime, new JournalForcer(delay));
        thread.start();
        thread.offer(new StoreOp.Mark(StoreFixture.mark(1, 1)));
        return thread;
    }

    private DiskFile watched(DiskFile file) {
        return (DiskFile) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {DiskFile.class}, (proxy, method, args) -> {
            if (method.getName().equals("force")) {
                forced.add(file.size());
                mayEnd.acquire();
                if (fails) {
                    throw new IOException("Input/output error");
                }
            }
            return method.invoke(file, args);
        });
    }

    private String append(StoreThread thread, long n) throws InterruptedException {
        thread.offer(new StoreOp.Append(new Entries(n, StoreFixture.run(A, n, n)), false));
        thread.flush(true);
        return answers.take();
    }

    private long journalSize() {
        return dir.resolve("journal").toFile().length();
    }

    @Test
    void journalIsSyncedInTheBackgroundWithoutBlockingAppends() throws Exception {
        try (StoreThread thread = start(Duration.ofMillis(1))) {
            thread.flush(true);
            answers.take(); // The view mark is stored alone, so that this answer cannot be mistaken for that of an append.
            assertEquals(journalSize(), forced.take());
            assertEquals("onStored", append(thread, 1), "while the force hangs");
            mayEnd.release(100);
            assertEquals(journalSize(), forced.take(), "what came meanwhile gets a force of its own");
        }
    }

    @Test
    void manyUnsyncedBytesTriggerASyncBeforeTheDelayEnds() throws Exception {
        mayEnd.release(100);
        try (StoreThread thread = start(Duration.ofDays(1))) {
            for (long n = 1; journalSize() < 2 * JournalForcer.MAX_UNFORCED_BYTES; n += 1000) {
                thread.offer(new StoreOp.Append(new Entries(n, StoreFixture.run(A, n, n + 999)), false));
                thread.flush(true);
                answers.take();
            }
            assertTrue(forced.take() >= JournalForcer.MAX_UNFORCED_BYTES);
        }
    }

    @Test
    void shutdownSyncsTheRestOfTheJournal() throws Exception {
        mayEnd.release(100);
        try (StoreThread thread = start(Duration.ofDays(1))) {
            append(thread, 1);
            assertTrue(forced.isEmpty());
        }
        assertEquals(journalSize(), forced.poll(30, TimeUnit.SECONDS));
    }

    @Test
    void failedSyncIsReportedAsAStoreFailure() throws Exception {
        fails = true;
        mayEnd.release(Integer.MAX_VALUE);
        try (StoreThread thread = start(Duration.ofMillis(1))) {
            String answer = append(thread, 1);
            for (int n = 2; n < 1_000_000 && answer.equals("onStored"); n++) {
                answer = append(thread, n);
            }
            assertEquals("onStoreFailed", answer);
        }
    }
}
