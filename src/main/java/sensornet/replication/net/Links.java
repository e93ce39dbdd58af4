package sensornet.replication.net;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.Counters;
import sensornet.base.RateLimitedLog;
import sensornet.base.Threads;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.replication.group.PeerEvents;
import sensornet.replication.wire.Message;

/** The links of this peer, one for each incarnation: made when first used, closed when unused. Any thread. */
final class Links {
    /** More than any group needs. It limits the threads (up to two each) that forged names can cause. */
    static final int MAX_LINKS = 320;
    private static final int MAX_REMEMBERED = 1_024;
    private static final long MIN_IDLE_MS = 30_000;
    private static final Logger LOG = LoggerFactory.getLogger(Links.class);

    private final Dialer dialer;
    private final PeerEvents events;
    private final SendSpace space;
    private final long idleMs;
    private final Consumer<Thread> starter;
    private final RateLimitedLog limitedLog = new RateLimitedLog(LOG);
    private final Map<Identity, Link> links = new HashMap<>();
    /** Peers whose link broke and was given up before it was restored: their next link has missed something. */
    private final Set<Identity> broken = new LinkedHashSet<>();
    /** Some of them were forgotten, because strangers may invent any number of names: from then on each link counts as one of them. */
    private boolean hasForgotten;
    private boolean closed;
    /** The latest frame: the leader sends one message to every member in turn, and it is encoded once. */
    private Frame lastFrame = new Frame(null);
    /** Links with something to write. Guarded by itself. */
    private final Deque<Link> unflushed = new ArrayDeque<>();

    Links(Dialer dialer, PeerEvents events, SendSpace space, long idleMs) {
        this(dialer, events, space, idleMs, Thread::start);
    }

    /** @param starter starts the thread of each link */
    Links(Dialer dialer, PeerEvents events, SendSpace space, long idleMs, Consumer<Thread> starter) {
        this.starter = starter;
        this.dialer = dialer;
        this.events = events;
        this.space = space;
        this.idleMs = idleMs;
    }

    static long idleMs(long heartbeatIntervalMs) {
        return Math.max(MIN_IDLE_MS, 3 * heartbeatIntervalMs);
    }

    Dialer dialer() {
        return dialer;
    }

    PeerEvents events() {
        return events;
    }

    SendSpace space() {
        return space;
    }

    RateLimitedLog limitedLog() {
        return limitedLog;
    }

    long idleMs() {
        return idleMs;
    }

    Counters counters() {
        return dialer.counters();
    }

    /** Queues, to be written by {@link #flush}; never blocks on the network. */
    void send(Member to, Message message) {
        synchronized (links) {
            Frame frame = lastFrame.message() == message ? lastFrame : new Frame(message);
            lastFrame = frame;
            Link link = linkTo(to);
            if (link != null && link.offer(frame)) {
                synchronized (unflushed) {
                    if (unflushed.peekLast() != link) { // One flush writes all messages of a chunk.
                        unflushed.add(link);
                    }
                }
                if (space.isExceeded()) {
                    breakTheFullest();
                }
                return;
            }
            if (mayOpen(to)) {
                Link fresh = new Link(this, to, takeMissed(to.identity(), link));
                fresh.offer(frame);
                open(to, fresh);
            } else {
                missedSomething(to.identity());
            }
        }
    }

    /** The link to that peer shall stand, for as long as after a message. */
    void standBy(Member to) {
        synchronized (links) {
            Link link = linkTo(to);
            if ((link == null || !link.standBy()) && mayOpen(to)) {
                Link fresh = new Link(this, to, takeMissed(to.identity(), link));
                fresh.standBy();
                open(to, fresh);
            }
        }
    }

    /** A stranger may have named another address for that peer. Once nobody answers there, the next message leads elsewhere. */
    private Link linkTo(Member to) {
        Link link = links.get(to.identity());
        if (link != null && link.leadsAstray(to)) {
            link.close();
            links.remove(to.identity());
            missedSomething(to.identity());
            return null;
        }
        return link;
    }

    private boolean mayOpen(Member to) {
        if (closed) {
            counters().count("send_after_close");
        } else if (links.size() >= MAX_LINKS) {
            counters().count("link_limit");
            limitedLog.warn("limit", "more than " + MAX_LINKS + " links: not dialling " + to);
        }
        return !closed && links.size() < MAX_LINKS;
    }

    private void open(Member to, Link fresh) {
        try {
            starter.accept(fresh.thread());
            links.put(to.identity(), fresh);
        } catch (OutOfMemoryError e) { // "unable to create native thread": the message is lost
            fresh.discard();
            missedSomething(to.identity());
            counters().count("link_no_thread");
            limitedLog.warn("thread", "no thread for the link to " + to + ": " + e.getMessage());
        }
    }

    /** The caller holds the lock of links. Only the receiver that is furthest behind loses its connection. */
    private void breakTheFullest() {
        links.values().stream().max(Comparator.comparingLong(Link::queuedBytes)).ifPresent(link -> {
            counters().count("send_space_exceeded");
            link.breakOff("all queues together exceed an eighth of the heap, and this one is the largest");
        });
    }

    /** Writes everything that was queued before, as far as no link has to wait. Never blocks. */
    void flush() {
        for (Link link = nextUnflushed(); link != null; link = nextUnflushed()) {
            link.flush();
        }
    }

    private Link nextUnflushed() {
        synchronized (unflushed) {
            return unflushed.poll();
        }
    }

    /** Called by a link's thread when it ends. */
    void ended(Link link, Identity to, boolean owesRestored) {
        synchronized (links) {
            links.remove(to, link);
            if (owesRestored) {
                missedSomething(to);
            }
        }
    }

    private void missedSomething(Identity peer) {
        if (broken.add(peer) && broken.size() > MAX_REMEMBERED) {
            broken.remove(broken.iterator().next());
            hasForgotten = true;
        }
    }

    /** @param ended the link before, if its thread has yet to say whether something was lost; otherwise null */
    private boolean takeMissed(Identity peer, Link ended) {
        return broken.remove(peer) || ended != null || hasForgotten;
    }

    /** About how many bytes wait for that peer. */
    long queuedBytes(Identity to) {
        Link link;
        synchronized (links) {
            link = links.get(to);
        }
        return link == null ? 0 : link.queuedBytes();
    }

    int size() {
        synchronized (links) {
            return links.size();
        }
    }

    /** Writes what is queued, for {@code flushMs} milliseconds at most, then closes all links. */
    void close(long flushMs) {
        List<Link> open;
        synchronized (links) {
            closed = true;
            open = new ArrayList<>(links.values());
        }
        open.forEach(Link::finish);
        long deadline = System.nanoTime() + flushMs * 1_000_000;
        try {
            for (Link link : open) {
                link.awaitDone((deadline - System.nanoTime()) / 1_000_000);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        open.forEach(Link::close);
        Threads.join(200, open.stream().map(Link::thread).toArray(Thread[]::new));
    }
}
