package sensornet.replication.net;

import java.util.List;

/**
 * The messages that wait for one incarnation of one peer, and the stage of its link. It outlives the connections: messages
 * that one of them did not accept wait for the next. Its monitor also guards everything else that the threads of a link
 * share. They wait on it, and are woken when any of this changes.
 */
final class Backlog {
    static final long MAX_BYTES = 16 << 20;
    static final int MAX_MESSAGES = 65_536;
    /** Limits for an incarnation that has never answered: anybody can name one, so it gets little room, and not for long. */
    static final int FIRST_MESSAGES = 64;
    static final long FIRST_BYTES = 256 * 1024;
    private static final long FIRST_MS = 10_000;

    /** In this order. Only an open link accepts messages. */
    private enum Stage {
        OPEN,
        /** Queued messages are still written. */
        FINISHING,
        /** The link is unused. */
        ENDED,
        /** Queued messages are lost. */
        CLOSED
    }

    private final SendQueue queue;
    private final long idleMs;
    private final long born = System.nanoTime();
    private long lastUse = born;
    private boolean answered;
    /** A connection is wanted, although there is no message. */
    private boolean standBy;
    private Stage stage = Stage.OPEN;

    /** @param idleMs milliseconds without a new message after which the link is unused */
    Backlog(SendSpace space, long idleMs) {
        this.queue = new SendQueue(space, FIRST_BYTES, FIRST_MESSAGES);
        this.idleMs = idleMs;
    }

    /** False if it is full. */
    synchronized boolean offer(Frame frame) {
        lastUse = System.nanoTime();
        return queue.offer(frame);
    }

    /** Counts as a use. @param dial whether a connection is missing */
    synchronized void standBy(boolean dial) {
        lastUse = System.nanoTime();
        standBy |= dial;
        notifyAll();
    }

    /** Moves messages of about {@code limit} bytes, at least one, to {@code into}; returns their bytes. */
    synchronized long drainTo(List<Frame> into, long limit) {
        return queue.drainTo(into, limit);
    }

    /** How many were dropped. */
    synchronized int clear() {
        standBy = false;
        return queue.clear();
    }

    synchronized boolean isEmpty() {
        return queue.isEmpty();
    }

    synchronized long bytes() {
        return queue.bytes();
    }

    /** The peer exists: from now on it has as much room as any member. */
    synchronized void answered() {
        answered = true;
        queue.limit(MAX_BYTES, MAX_MESSAGES);
    }

    synchronized boolean isOpen() {
        return stage == Stage.OPEN;
    }

    synchronized boolean isOver() {
        return stage.compareTo(Stage.ENDED) >= 0;
    }

    synchronized boolean isClosed() {
        return stage == Stage.CLOSED;
    }

    /** Accepts no more messages; queued ones are still written. */
    synchronized void finish() {
        reach(Stage.FINISHING);
    }

    synchronized void close() {
        reach(Stage.CLOSED);
    }

    /** The state of a connection has changed. */
    synchronized void wake() {
        notifyAll();
    }

    private void reach(Stage next) {
        if (stage.compareTo(next) < 0) {
            stage = next;
        }
        notifyAll();
    }

    /** Waits for a message, or for {@link #standBy}; false if no more will come. */
    synchronized boolean awaitMessage() throws InterruptedException {
        while (queue.isEmpty() && !standBy && !endIfUnused()) {
            wait(Math.max(1, idleLeftMs()));
        }
        standBy = false;
        return !isOver();
    }

    /** Ends the link if everything is written and nothing more will come. In one step: the next message gets a new link. */
    synchronized boolean endIfUnused() {
        if (queue.isEmpty() && (stage != Stage.OPEN || idleLeftMs() <= 0)) {
            reach(Stage.ENDED);
        }
        return isOver();
    }

    /** Ends the link if no message waits for a connection, or if it was unused for too long. */
    synchronized boolean endIfNotWorthDialling() {
        if (stage == Stage.FINISHING && queue.isEmpty() || idleLeftMs() <= 0) {
            reach(Stage.ENDED);
        }
        return isOver();
    }

    synchronized long idleLeftMs() {
        long now = System.nanoTime();
        long left = idleMs - (now - lastUse) / 1_000_000;
        return answered ? left : Math.min(left, FIRST_MS - (now - born) / 1_000_000);
    }
}
