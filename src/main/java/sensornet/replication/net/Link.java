package sensornet.replication.net;

import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.Threads;
import sensornet.model.Member;

/**
 * Sends messages to one incarnation of one peer. It has a {@link Backlog}, and a thread that dials, and dials again when the
 * connection breaks: the answer shows whether the peer was killed or only the connection broke (attack F19). Each connection
 * has a {@link LinkWriter} that writes to it, and a {@link LinkWatch}.
 *
 * <p>Only the last messages of a connection can be lost, never some in between: the protocol relies on this. So when the
 * backlog overflows, all of it is dropped and the connection closed. The next connection is announced with
 * {@link sensornet.replication.group.PeerEvents#onLinkRestored}, as after any break.
 *
 * <p>The owner's callbacks are called without the backlog's lock: they take the protocol's monitor, under which
 * {@link #offer} is called.
 */
final class Link {
    private static final long DIAL_AFTER_KILL_MS = 100;
    private static final long NO_MEANS_MS = 1_000;
    private static final Logger LOG = LoggerFactory.getLogger(Link.class);

    private final Links owner;
    private final Member to;
    private final Thread thread;
    private final Backlog backlog;

    // guarded by the backlog
    /** Of the open connection; null if there is none. */
    private LinkWriter writer;
    /** A second connection, which takes the place of one that is stuck. */
    private Connection replacement;
    /** Messages for the previous connection were dropped. */
    private boolean overflowed;
    /** An attempt is under way, or the first one is still to come. */
    private boolean dialling = true;

    // the link's thread
    private final Redial redial;
    private boolean hasStood;
    private boolean owesRestored;

    /** Counted down when nothing more will be written: after {@link #finish}, everything is with the receiver. */
    private final CountDownLatch done = new CountDownLatch(1);

    /** @param owesRestored whether an earlier link to the same incarnation broke and was not restored */
    Link(Links owner, Member to, boolean owesRestored) {
        this.owner = owner;
        this.to = to;
        this.owesRestored = owesRestored;
        this.backlog = new Backlog(owner.space(), owner.idleMs());
        this.redial = new Redial(owner.dialer(), to);
        this.thread = new Thread(this::run, "link-" + to.id());
        thread.setDaemon(true);
    }

    /** To be started by the owner. */
    Thread thread() {
        return thread;
    }

    /**
     * Queues; false if this link has ended: use a new one. Never blocks. One caller at a time. To be followed by
     * {@link #flush}.
     */
    boolean offer(Frame frame) {
        for (boolean again = false; ; again = true) {
            synchronized (backlog) {
                if (!backlog.isOpen()) {
                    return false;
                }
                if (backlog.offer(frame) || again) {
                    return true;
                }
            }
            breakOff("its queue is full");
        }
    }

    /** For a link whose thread could not be started. */
    void discard() {
        backlog.close();
        backlog.clear(); // what it held would count as waiting for ever
    }

    /** Dials if there is no connection, although there is no message; false if this link has ended. Never blocks. */
    boolean standBy() {
        synchronized (backlog) {
            if (!backlog.isOpen()) {
                return false;
            }
            backlog.standBy(writer == null);
            return true;
        }
    }

    /**
     * Whether nobody has answered, at another address than that one. Not while an attempt is under way: its thread cannot end before, and
     * whoever names one address after the other must not have a thread for each.
     */
    boolean leadsAstray(Member wanted) {
        synchronized (backlog) {
            return writer == null && !dialling && !to.equals(wanted);
        }
    }

    /** Drops the whole backlog and closes the connection. Never blocks. */
    void breakOff(String why) {
        Connection open;
        int dropped;
        synchronized (backlog) {
            open = writer == null ? null : writer.connection();
            if (open != null) {
                open.condemn(); // from now on nobody writes to it: that would leave a gap
            }
            overflowed = true;
            dropped = backlog.clear();
        }
        if (open != null) {
            broke(open);
        }
        owner.counters().count("link_queue_full");
        owner.counters().add("link_dropped", dropped);
        owner.limitedLog().warn("full", to + " does not accept messages: dropped " + dropped
                + ", and starting again when it does (" + why + ")");
    }

    /** Writes the backlog, as far as that needs no waiting; the link's thread writes the rest. Never blocks. */
    void flush() {
        LinkWriter mine;
        synchronized (backlog) {
            mine = writer;
            if (mine == null) {
                backlog.wake();
            }
            if (mine == null || !mine.beginWriting()) {
                return;
            }
        }
        mine.writeNow();
    }

    /** Accepts no more messages, writes the backlog, then closes. {@link #awaitDone} and {@link #close} limit the time. */
    void finish() {
        backlog.finish();
    }

    void awaitDone(long ms) throws InterruptedException {
        done.await(Math.max(0, ms), TimeUnit.MILLISECONDS);
    }

    /** Closes at once. */
    void close() {
        Connection open;
        Connection other;
        synchronized (backlog) {
            backlog.close();
            open = writer == null ? null : writer.connection();
            other = replacement;
        }
        if (open != null) {
            open.close();
        }
        if (other != null) {
            other.close();
        }
    }

    long queuedBytes() {
        synchronized (backlog) {
            return backlog.bytes() + (writer == null ? 0 : writer.beingWritten());
        }
    }

    private void run() {
        try {
            boolean again = false;
            while (again || backlog.awaitMessage()) {
                LinkWriter current = establish(again);
                if (current == null) {
                    again = false;
                    continue;
                }
                boolean missed = takeOverflowed() || owesRestored;
                owesRestored = true; // unless this connection ends in order, whatever is thrown
                if (missed) {
                    owner.counters().count("link_restored");
                    owner.events().onLinkRestored(to.identity());
                }
                again = current.run();
                owesRestored = current.mayHaveLost();
                synchronized (backlog) {
                    writer = null;
                }
            }
        } catch (InterruptedException e) {
            LOG.debug("{} interrupted", thread.getName());
        } catch (RuntimeException e) {
            LOG.error("the link to {} failed", to, e);
        } finally {
            close();
            int dropped = backlog.clear();
            owner.counters().add("link_dropped", dropped);
            owner.ended(this, to.identity(), takeOverflowed() || owesRestored || dropped > 0);
            done.countDown();
        }
    }

    private boolean takeOverflowed() {
        synchronized (backlog) {
            boolean was = overflowed;
            overflowed = false;
            return was;
        }
    }

    /**
     * Dials until there is a connection; null if the peer was killed (the backlog is empty then), or the link ends.
     *
     * @param broken whether there was a connection, which broke
     */
    private LinkWriter establish(boolean broken) throws InterruptedException {
        synchronized (backlog) {
            redial.begin(broken && !overflowed);
        }
        while (pauseUntil(redial.notBefore())) {
            LinkWriter ready = takeReplacement();
            if (ready != null) {
                return ready;
            }
            dialling(true);
            Redial.Attempt attempt = redial.attempt();
            dialling(false);
            if (attempt.connection() != null) {
                LinkWriter adopted = adopt(attempt.connection());
                if (adopted != null) {
                    return adopted;
                }
            } else if (attempt.killed() != null) {
                killed(attempt.killed());
                return null;
            }
        }
        return null;
    }

    private void dialling(boolean now) {
        synchronized (backlog) {
            dialling = now;
        }
    }

    /** False if the link ends meanwhile. */
    private boolean pauseUntil(long nanos) throws InterruptedException {
        synchronized (backlog) {
            while (!backlog.endIfNotWorthDialling()) {
                long left = (nanos - System.nanoTime() + 999_999) / 1_000_000;
                if (left <= 0 || replacement != null) {
                    return true;
                }
                backlog.wait(left);
            }
            return false;
        }
    }

    private LinkWriter takeReplacement() {
        synchronized (backlog) {
            Connection ready = replacement;
            replacement = null;
            return ready == null ? null : connected(ready);
        }
    }

    private LinkWriter adopt(Connection c) {
        try {
            c.becomeLink();
        } catch (IOException e) {
            c.close();
            noMeans("link_no_selector", e); // too many open files
            return null;
        }
        LinkWriter adopted;
        synchronized (backlog) {
            if (backlog.isClosed()) {
                c.close();
                return null;
            }
            adopted = connected(c);
        }
        try {
            watch(c);
        } catch (OutOfMemoryError e) { // "unable to create native thread"
            c.close();
            noMeans("link_no_thread", e);
            return adopted; // it is closed, so the backlog is sent on the next one
        }
        owner.counters().count("link_up");
        return adopted;
    }

    private void watch(Connection c) {
        Threads.start("link-watch-" + to.id(), new LinkWatch(this, c, to, owner.dialer())::run);
    }

    /** This machine lacks threads or files. That does not end in a moment. */
    private void noMeans(String counter, Throwable why) {
        owner.counters().count(counter);
        owner.limitedLog().warn(counter, "no link to " + to + ": " + why.getMessage());
        redial.notBefore(NO_MEANS_MS);
    }

    /** The caller holds the backlog's lock. */
    private LinkWriter connected(Connection c) {
        writer = new LinkWriter(c, backlog, owner.space(), owner.dialer(), !hasStood);
        hasStood = true;
        backlog.answered();
        return writer;
    }

    private void killed(String how) {
        int dropped = backlog.clear();
        owesRestored = true; // if it answers again after all, it has missed these messages
        redial.notBefore(DIAL_AFTER_KILL_MS);
        owner.counters().count("link_killed");
        owner.counters().add("link_dropped", dropped);
        LOG.debug("{} is gone: {}; dropped {} messages", to, how, dropped);
        owner.events().onKilled(to.identity());
    }

    /** Called by the watch: the connection has ended. */
    void broke(Connection c) {
        c.close();
        backlog.wake();
    }

    /** Called by the watch: the old connection is stuck, and there is a new one. */
    void replace(Connection old, Connection fresh) {
        try {
            fresh.becomeLink();
        } catch (IOException e) {
            fresh.close();
            return;
        }
        synchronized (backlog) {
            if (backlog.isOver() || writer == null || writer.connection() != old) {
                fresh.close();
                return;
            }
            replacement = fresh;
        }
        owner.counters().count("link_replaced");
        try {
            watch(fresh);
        } catch (OutOfMemoryError e) { // no thread for it: the link's own thread dials again
            fresh.close();
        }
        broke(old);
    }
}
