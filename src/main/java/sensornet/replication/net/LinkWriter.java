package sensornet.replication.net;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a link's backlog to one connection, until this connection ends.
 *
 * <p>A thread that has queued a message also writes it, as far as the socket accepts it without waiting. So a message needs no
 * change of threads. What would have to wait is handed over to the link's own thread. Only one thread writes at a time. The
 * messages that others queue meanwhile go into its next write, so batches form when the socket is the bottleneck.
 */
final class LinkWriter {
    private static final long BATCH_BYTES = 192 * 1024;
    /** The most that a thread writes for others before it returns to its own work. */
    private static final long INLINE_BYTES = 1024 * 1024;
    private static final long HANG_UP_MS = 1_000;
    private static final long PING_NANOS = 1_000_000_000L;
    private static final Logger LOG = LoggerFactory.getLogger(LinkWriter.class);

    private final Connection connection;
    private final Backlog backlog;
    private final SendSpace space;
    private final Dialer dialer;

    // guarded by the backlog
    private boolean writing;
    /** The link's thread writes next, because it may wait. This is so at the beginning. */
    private boolean handedOver = true;
    private long beingWritten;

    // for the thread that is writing
    private final Batch batch;
    /** The messages in the batch. */
    private final List<Frame> taken = new ArrayList<>();
    private long lastPing = System.nanoTime();
    /** The receiver has ended its side after this one, so it has read everything. */
    private volatile boolean readToTheEnd;

    /**
     * @param first whether this is the first connection of the link. A later one is asked for a sign of life with the first
     *     write, because the fault that ended the one before may not be over
     */
    LinkWriter(Connection connection, Backlog backlog, SendSpace space, Dialer dialer, boolean first) {
        this.connection = connection;
        this.backlog = backlog;
        this.space = space;
        this.dialer = dialer;
        this.batch = new Batch(dialer.counters());
        if (!first) {
            lastPing -= PING_NANOS;
        }
    }

    Connection connection() {
        return connection;
    }

    /** Bytes taken from the backlog and not yet written. The caller holds the backlog's lock. */
    long beingWritten() {
        return beingWritten;
    }

    /**
     * Whether the caller may write now. If so, it must release the lock of the backlog, which it holds, and call
     * {@link #writeNow}.
     */
    boolean beginWriting() {
        if (writing || backlog.isEmpty()) {
            return false; // the writing thread checks the backlog again before it ends
        }
        if (handedOver || !backlog.isOpen()) {
            handOver();
            return false;
        }
        writing = true;
        return true;
    }

    private void handOver() {
        synchronized (backlog) {
            handedOver = true;
            backlog.wake();
        }
    }

    /** Writes what is queued, as far as that needs no waiting. */
    void writeNow() {
        boolean ended = false;
        boolean sound = false;
        try {
            long written = 0;
            for (boolean goesOn = true; goesOn;) { // with a break after fill(), Java compiled all of that method twice
                ended = !fill();
                written += ended ? 0 : batch.bytes().remaining();
                goesOn = !ended && connection.writeNow(batch) && written < INLINE_BYTES;
            }
            sound = true;
        } catch (IOException e) {
            broke(e);
        } finally {
            if (!sound) {
                connection.close(); // whatever happened: the link's thread finds it broken and dials again
            }
            if (!ended) {
                synchronized (backlog) {
                    writing = false;
                    handOver();
                }
            }
        }
    }

    private void broke(IOException e) {
        LOG.debug("the link to {} broke: {}", connection.remote(), e.getMessage());
    }

    /** Moves queued messages into the batch. If there are none, ends the writing in the same step and returns false. */
    private boolean fill() {
        releaseTaken();
        synchronized (backlog) {
            beingWritten = 0;
            if (backlog.isEmpty() || connection.isBroken()) {
                writing = false;
                if (!backlog.isOpen() || connection.isBroken()) {
                    backlog.wake();
                }
                return false;
            }
            beingWritten = backlog.drainTo(taken, BATCH_BYTES);
        }
        for (Frame frame : taken) { // with forEach, Java compiled all of the encoding once more, for up to a second
            batch.add(frame);
        }
        ping();
        return true;
    }

    /** They are written, or lost. */
    private void releaseTaken() {
        for (Frame frame : taken) {
            space.release(frame);
        }
        taken.clear();
    }

    /** Adds a request for a sign of life, once a second at most. {@link LinkWatch} waits for the answer. */
    private void ping() {
        long now = System.nanoTime();
        if (connection.pingedAt() == 0 && now - lastPing > PING_NANOS) {
            lastPing = now;
            connection.pingedAt(now == 0 ? 1 : now);
            batch.addLine(dialer.hello());
        }
    }

    /**
     * Writes what is handed over, blocking. On the link's thread, once; afterwards the connection is closed.
     *
     * @return true if it broke; false if nothing more is to be sent
     */
    boolean run() throws InterruptedException {
        boolean broke = false;
        boolean mine = false;
        try {
            while (awaitTurn()) {
                mine = true;
                do {
                    connection.write(batch);
                } while (fill());
                mine = false;
            }
            broke = connection.isBroken();
            if (!broke) {
                hangUp();
            }
        } catch (IOException e) {
            broke(e);
            broke = true;
        } finally {
            connection.close();
            int lost = end(mine);
            if (broke) {
                dialer.counters().count("link_broke");
                dialer.counters().add("link_dropped", lost);
            }
        }
        return broke;
    }

    /** Waits for something that was handed over; false if the connection is broken, or nothing more is to be sent. */
    private boolean awaitTurn() throws InterruptedException {
        synchronized (backlog) {
            while (!connection.isBroken() && !backlog.isClosed()) {
                if (!writing && (handedOver || !backlog.isOpen() && !backlog.isEmpty())) {
                    writing = true;
                    handedOver = false;
                    return true;
                }
                if (!writing && backlog.endIfUnused()) {
                    return false;
                }
                backlog.wait(Math.max(1, backlog.idleLeftMs()));
            }
            return false;
        }
    }

    /** Ends the output and lets the receiver read to the end: if it were closed at once, the last lines could be lost. */
    private void hangUp() throws IOException, InterruptedException {
        try {
            connection.endOutput();
        } catch (IOException e) {
            if (!connection.isBroken()) {
                throw e;
            }
            readToTheEnd = true;
            return; // the receiver has closed its end, and the watch the socket, before this call returned
        }
        long deadline = System.nanoTime() + HANG_UP_MS * 1_000_000;
        synchronized (backlog) {
            long left = HANG_UP_MS;
            while (!connection.isBroken() && !backlog.isClosed() && left > 0) {
                backlog.wait(left);
                left = (deadline - System.nanoTime()) / 1_000_000;
            }
            readToTheEnd = connection.isBroken();
        }
    }

    /** After {@link #run}: whether the last messages may be lost. */
    boolean mayHaveLost() {
        return !readToTheEnd;
    }

    /**
     * The connection is closed: waits for another writing thread, which is about to notice this, and lets nobody write again.
     *
     * @param mine whether the caller is the writing thread
     * @return how many messages were taken and not written
     */
    private int end(boolean mine) throws InterruptedException {
        synchronized (backlog) {
            while (writing && !mine) {
                backlog.wait();
            }
            writing = true;
            beingWritten = 0;
        }
        int lost = batch.isEmpty() ? 0 : taken.size();
        releaseTaken();
        return lost;
    }
}
