package sensornet.replication.store;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.file.FileHeld;
import sensornet.model.Run;
import sensornet.replication.journal.StoreEvents;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.disk.ChangedByOthers;

/**
 * Does a peer's disk work, one batch after another. A batch is everything that was queued while the one before was
 * written: the busier the disk, the larger the batches. After every batch and its acknowledgement, a limited number of CSV
 * rows is written if {@link RowPace} allows it, and a piece of what is old is compressed if {@link TidyPace} does.
 */
public final class StoreThread implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StoreThread.class);
    private static final int MAX_BATCH = 4096;
    /**
     * With readings of 40 bytes and more, this is fewer readings than the rows that are written after each batch. So in a
     * flood the rows keep pace, and are made from what is still in memory. Rows that fall behind have to be read from the
     * file again, which makes them fall further behind.
     */
    private static final int MAX_BATCH_BYTES = 1 << 20;
    /** About 5 ms of work. */
    private static final int ROWS_AT_A_TIME = 32_768;
    /** So many committed rows are written before a batch is forced. That takes less time than forcing it. */
    private static final int ROWS_AHEAD = 256;
    private static final long CLOSE_NANOS = TimeUnit.SECONDS.toNanos(15);
    private static final long HUNG_NANOS = TimeUnit.MILLISECONDS.toNanos(StoreEvents.HUNG_DISK_MS);
    /**
     * An idle store checks its files so often, because the last rows may have gone into a file that somebody has just
     * removed.
     */
    private static final long LOOK_NANOS = 1_000_000_000L;

    private final Store store;
    private final StoreEvents events;
    /** Decides only how long to rest. */
    private final LongSupplier nanos;
    private final Thread thread;
    /** Guards the queue, the flags and the pace; never held during disk work or calls to others. */
    private final Object lock = new Object();
    private final ArrayDeque<StoreOp> queue = new ArrayDeque<>();
    private int queuedBytes;
    private boolean backlog;
    private boolean closing;
    private boolean failed;
    /** After a failure: the last readings have been taken from the queue. */
    private boolean parked;
    private final TidyPace tidyPace;
    private final RowPace rowPace;
    /** What is being carried out and does not count as stored yet. Only the thread {@code store} uses it. */
    private List<StoreOp> unstored = List.of();
    private volatile boolean idle = true;
    private volatile long lastProgressNanos = System.nanoTime();
    private volatile long delivered;
    private volatile Runnable onDelivered = () -> { };

    /** @param store already opened */
    public StoreThread(Store store, StoreEvents events) {
        this(store, events, System::nanoTime);
    }

    StoreThread(Store store, StoreEvents events, LongSupplier nanos) {
        this.nanos = nanos;
        this.tidyPace = new TidyPace(nanos.getAsLong());
        this.rowPace = new RowPace(ROWS_AT_A_TIME, nanos.getAsLong());
        this.store = store;
        this.events = events;
        this.delivered = store.deliveredUpTo();
        thread = new Thread(this::run, "store");
        thread.setDaemon(true);
    }

    /** @param listener run after each batch is acknowledged, and whenever {@link #deliveredUpTo} has grown; must not block */
    public void onDelivered(Runnable listener) {
        onDelivered = listener;
    }

    public void start() {
        thread.start();
    }

    /**
     * Queues an operation, which {@link #flush} starts. Never blocks. Any thread. After {@link #close} or a failure the
     * operation is dropped. But readings that come while the failure is being reported are parked: the outbox no longer has those of an Append.
     */
    public void offer(StoreOp offered) {
        synchronized (lock) {
            StoreOp op = failed && offered instanceof StoreOp.Append append ? new StoreOp.Park(List.of(append.entries().run())) : offered;
            if (failed ? op instanceof StoreOp.Park && !parked : !closing) {
                queue.add(op);
                queuedBytes += bytes(op);
                tidyPace.onOffered(op);
            }
        }
    }

    private static int bytes(StoreOp op) {
        return op instanceof StoreOp.Append append ? append.entries().run().size() : 0;
    }

    /** Starts the queued operations. Never blocks. Any thread. */
    public void flush() {
        synchronized (lock) {
            if (!queue.isEmpty()) {
                lock.notifyAll();
            }
        }
    }

    /** The rows up to here are in the CSV files. Any thread. */
    public long deliveredUpTo() {
        return delivered;
    }

    /** Operations that wait for the disk. Any thread. */
    public int queued() {
        synchronized (lock) {
            return queue.size();
        }
    }

    /** Whether there is nothing to do; if not, and {@link #lastProgressNanos} stands still, the disk hangs. */
    public boolean idle() {
        return idle;
    }

    /** {@code System.nanoTime()} of the last finished piece of work, or of the start of the present one. */
    public long lastProgressNanos() {
        return lastProgressNanos;
    }

    private void run() {
        List<StoreOp> batch = new ArrayList<>();
        while (awaitWork(batch)) {
            work(batch);
            batch.clear();
            synchronized (lock) {
                done();
            }
        }
        if (!hasFailed()) {
            closeStore();
        }
    }

    private boolean isClosing() {
        synchronized (lock) {
            return closing;
        }
    }

    private boolean hasFailed() {
        synchronized (lock) {
            return failed;
        }
    }

    /** Waits for work and takes it; false when there will be none any more. */
    private boolean awaitWork(List<StoreOp> batch) {
        synchronized (lock) {
            for (long wait = nanosToWait(); wait > 0; wait = nanosToWait()) {
                if (closing || failed) {
                    return false;
                }
                try {
                    TimeUnit.NANOSECONDS.timedWait(lock, wait);
                    backlog |= !failed && isLookDue();
                } catch (InterruptedException e) {
                    // Nobody uses an interrupt to stop this thread: it would close the journal's channel.
                    LOG.debug("interrupt ignored");
                }
            }
            take(batch);
            return true;
        }
    }

    /** 0 if the thread should work now. The caller holds the lock. */
    private long nanosToWait() {
        if (queue.isEmpty() && !backlog) {
            long rest = tidyPace.nanosLeft(nanos.getAsLong());
            return rest > 0 ? Math.min(rest, LOOK_NANOS) : LOOK_NANOS;
        }
        return queue.isEmpty() && !closing ? rowPace.nanosLeft(nanos.getAsLong()) : 0;
    }

    /** The caller holds the lock. */
    private boolean hasRested() {
        return tidyPace.nanosLeft(nanos.getAsLong()) == 0;
    }

    /** The caller holds the lock. */
    private boolean isLookDue() {
        try {
            return store.isLookDue(hasRested());
        } catch (IOException e) {
            return true; // the work will then fail in the same way, and report it
        }
    }

    /** The caller holds the lock. */
    private void take(List<StoreOp> batch) {
        if (idle) {
            progress();
            idle = false;
        }
        int enough = queuedBytes - MAX_BATCH_BYTES;
        while (!queue.isEmpty() && batch.size() < MAX_BATCH && queuedBytes > enough) {
            StoreOp op = queue.poll();
            queuedBytes -= bytes(op);
            batch.add(op);
        }
    }

    /** The caller holds the lock. */
    private void done() {
        backlog = !failed && (closing ? store.hasRows() : store.hasBacklog(hasRested()));
        idle = failed || queue.isEmpty() && !backlog;
    }

    private void work(List<StoreOp> batch) {
        unstored = batch;
        try {
            deliverAhead(batch);
            List<StoreOp> reads = new ArrayList<>();
            for (StoreOp op : batch) {
                if (op instanceof StoreOp.Read) {
                    reads.add(op);
                    continue;
                }
                if (op instanceof StoreOp.Cut || op instanceof StoreOp.Adopt) {
                    execute(reads);
                    reads.clear();
                }
                store.execute(op, events);
                progress();
            }
            if (!batch.isEmpty()) {
                store.sync();
                progress();
                unstored = List.of();
                events.onStored(store.executed());
            }
            execute(reads); // last: a peer that catches up can wait, but the group waits for the acknowledgement
            if (rowPace.begin(store.rowsReady(), store.uncommitted(), nanos.getAsLong()) || isClosing()) {
                store.deliverRows(ROWS_AT_A_TIME);
            }
            announceRows();
            tidy();
            progress();
        } catch (FileHeld e) {
            fail(e, e.getMessage() + "; nothing more is stored or acknowledged until you start again");
        } catch (ChangedByOthers e) {
            fail(e, store + ": " + e.getMessage() + " while this peer was writing it; nothing more is stored or acknowledged; start again, and"
                    + " stop the peer before you copy files there");
        } catch (IOException e) {
            fail(e, "the disk failed at " + store + ": " + reason(e)
                    + "; nothing more is stored or acknowledged; free space or repair it and start again");
        } catch (OutOfMemoryError e) {
            fail(e, "the store stopped on " + e + "; nothing more is stored or acknowledged; start again with a larger heap (java -Xmx)");
        } catch (RuntimeException e) {
            LOG.error("Internal error in the store", e);
            fail(e, "the store stopped on a defect: " + e + "; nothing more is stored or acknowledged");
        }
    }

    /** Keeps committed rows, and the uploads that wait for them, from waiting for the flush of later readings. */
    private void deliverAhead(List<StoreOp> batch) throws IOException {
        if (store.uncommitted() >= RowPace.BATCH_THRESHOLD) {
            return; // Under heavy load, rows wait so that they share their writes.
        }
        store.deliverAhead(batch, ROWS_AHEAD);
        if (store.deliveredUpTo() > delivered) {
            announceRows();
        }
    }

    private void announceRows() {
        delivered = store.deliveredUpTo();
        onDelivered.run();
    }

    private void tidy() throws IOException {
        synchronized (lock) {
            if (!tidyPace.begin(nanos.getAsLong())) {
                return;
            }
        }
        boolean did = store.tidy(ROWS_AT_A_TIME, this::beginsAnotherPiece);
        synchronized (lock) {
            if (did && !queue.isEmpty()) {
                tidyPace.rest(nanos.getAsLong());
            }
        }
    }

    private boolean beginsAnotherPiece() {
        progress();
        synchronized (lock) {
            return queue.isEmpty() && !closing && tidyPace.begin(nanos.getAsLong());
        }
    }

    private void execute(List<StoreOp> reads) throws IOException {
        for (StoreOp read : reads) {
            store.execute(read, events);
            progress();
        }
    }

    private void closeStore() {
        try {
            store.close();
        } catch (IOException e) {
            fail(e, "the disk failed at " + store + ": " + reason(e) + "; free space or repair it and start again");
        }
    }

    /** Reports that a flush has ended. A cut takes seven, and a slow disk must not seem to hang meanwhile. Any thread. */
    public void onFlushed() {
        if (Thread.currentThread() == thread) {
            progress();
            events.onFlushed();
        }
    }

    private void progress() {
        lastProgressNanos = System.nanoTime();
    }

    private static String reason(IOException e) {
        String what = e.getMessage() != null ? e.getMessage() : e.getClass().getSimpleName();
        return e instanceof AccessDeniedException ? "permission denied: " + what : what; // this exception only names the file
    }

    private void fail(Throwable e, String reason) {
        List<StoreOp> begun = new ArrayList<>(unstored);
        synchronized (lock) {
            failed = true;
            begun.addAll(queue);
            queue.clear();
            queuedBytes = 0;
        }
        LOG.debug("store failure", e);
        events.onStoreFailed(reason);
        parkLast(begun);
    }

    /** The readings on their way to the journal. Only after a cut is something appended again, and then it has kept all before it. */
    private static List<Run> appended(List<StoreOp> begun) {
        List<Run> runs = new ArrayList<>();
        boolean cut = false;
        for (StoreOp op : begun) {
            if (op instanceof StoreOp.Append append) {
                if (cut) {
                    runs.clear();
                    cut = false;
                }
                runs.add(append.entries().run());
            }
            cut |= op instanceof StoreOp.Cut || op instanceof StoreOp.Adopt;
        }
        return runs;
    }

    /**
     * Parks the readings that never got into the journal. After a failure the end of the journal is uncertain, but a new
     * file beside it may still be possible.
     *
     * @param begun the outbox no longer has their readings, and no leader takes what it has without them
     */
    private void parkLast(List<StoreOp> begun) {
        List<StoreOp> rest = new ArrayList<>();
        rest.add(new StoreOp.Park(appended(begun)));
        begun.stream().filter(StoreOp.Park.class::isInstance).forEach(rest::add); // of a peer that was just leaving
        synchronized (lock) {
            parked = true;
            rest.addAll(queue);
            queue.clear();
        }
        for (StoreOp op : rest) {
            try {
                store.park((StoreOp.Park) op);
            } catch (IOException e) {
                LOG.warn("{}: the disk does not take the last readings: those that no other peer has are lost ({})", store,
                        reason(e));
            }
        }
    }

    /** Finishes what is queued and the CSV rows, for at most 15 seconds, and only while the disk makes progress. */
    @Override
    public void close() {
        synchronized (lock) {
            closing = true;
            if (idle) {
                progress(); // The time without work does not count as a hang.
            }
            lock.notifyAll();
        }
        if (Thread.currentThread() == thread) {
            return;
        }
        long deadline = System.nanoTime() + CLOSE_NANOS;
        try {
            while (thread.isAlive() && nanosToClose(deadline) > 0) {
                TimeUnit.NANOSECONDS.timedJoin(thread, nanosToClose(deadline));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (thread.isAlive()) {
            LOG.warn("{}: the disk did not finish in time; committed rows up to {} are in the CSV files", store, delivered);
        }
    }

    private long nanosToClose(long deadline) {
        long now = System.nanoTime();
        return Math.min(deadline - now, lastProgressNanos + HUNG_NANOS - now);
    }
}
