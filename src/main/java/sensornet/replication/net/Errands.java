package sensornet.replication.net;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.Fuse;
import sensornet.base.RateLimitedLog;
import sensornet.base.Threads;
import sensornet.replication.wire.Message;

/**
 * Sends messages to addresses whose peer is not known, such as seeds and former members. They may well be down, so a failure
 * is only counted. Each address has a short-lived thread and connection, and a few waiting messages at most. No connection
 * gets old: one that was open during a partition would delay the messages after it. Any thread.
 */
final class Errands {
    /** Addresses at a time; messages to further ones are dropped. */
    static final int MAX_ADDRESSES = 32;
    private static final int MAX_MESSAGES = 64;
    private static final long MAX_BYTES = 1 << 20;
    /** Since the first message; later ones use a new connection. */
    private static final long LINGER_MS = 3_000;
    /** After this time a receiver that does not read is given up. */
    private static final long WRITE_MS = 2 * LINGER_MS;
    private static final Logger LOG = LoggerFactory.getLogger(Errands.class);

    private final Dialer dialer;
    private final SendSpace space;
    private final RateLimitedLog limitedLog = new RateLimitedLog(LOG);
    private final Map<HostPort, Errand> errands = new HashMap<>();
    /** Names without an address of use, each already logged: misspelt, or the name server is not up yet. */
    private final Set<String> unresolved = new HashSet<>(); // guarded by errands
    private boolean closed;

    Errands(Dialer dialer, SendSpace space) {
        this.dialer = dialer;
        this.space = space;
    }

    void send(HostPort to, Message message) {
        synchronized (errands) {
            Errand errand = errands.get(to);
            if (errand == null) {
                if (closed || errands.size() >= MAX_ADDRESSES) {
                    dialer.counters().count("errand_limit");
                    return;
                }
                errand = new Errand(to);
                try {
                    Threads.start("dial-" + to, errand::run);
                } catch (OutOfMemoryError e) {
                    dialer.counters().count("errand_limit");
                    return;
                }
                errands.put(to, errand);
            }
            if (errand.queue.offer(new Frame(message))) {
                errands.notifyAll();
            } else {
                dialer.counters().count("errand_queue_full");
            }
        }
    }

    void close() {
        synchronized (errands) {
            closed = true;
            errands.notifyAll();
            errands.values().forEach(e -> {
                if (e.connection != null) {
                    e.connection.close();
                }
            });
        }
    }

    /**
     * All addresses of that name to which this peer can connect; none if there are none. Looked up for each message; the JDK caches the
     * result for some seconds.
     */
    private List<InetAddress> addresses(String host) {
        List<InetAddress> all;
        try {
            all = List.of(InetAddress.getAllByName(host));
        } catch (UnknownHostException e) {
            all = List.of();
        }
        List<InetAddress> found = all.stream().filter(dialer::canReach).toList();
        boolean news;
        synchronized (errands) {
            news = !found.isEmpty() ? unresolved.remove(host) : unresolved.size() < 2 * MAX_ADDRESSES && unresolved.add(host);
        }
        if (news && !found.isEmpty()) {
            LOG.info("The name {} can be resolved now", host);
        } else if (news && !all.isEmpty()) {
            LOG.warn("{} is {}, which cannot be reached from {}: one is IPv4 and the other IPv6 (are --seed and --bind right?)", host,
                    all.get(0).getHostAddress(), dialer.self().host());
        } else if (news) {
            LOG.warn("The name {} cannot be resolved (is --seed right?): continuing without it, and trying again", host);
        }
        return found;
    }

    private final class Errand {
        private final HostPort to;
        private final SendQueue queue = new SendQueue(space, MAX_BYTES, MAX_MESSAGES); // guarded by errands
        private Connection connection; // guarded by errands

        Errand(HostPort to) {
            this.to = to;
        }

        void run() {
            Connection c = dial();
            try {
                if (c != null) {
                    write(c);
                }
            } catch (IOException e) {
                LOG.debug("message to {} failed: {}", to, e.getMessage());
                dialer.counters().count("errand_failed");
            } catch (InterruptedException e) {
                LOG.debug("{} interrupted", Thread.currentThread().getName());
            } finally {
                if (c != null) {
                    c.close();
                }
                synchronized (errands) {
                    errands.remove(to, this);
                    dialer.counters().add("errand_dropped", queue.clear());
                }
            }
        }

        /**
         * A name may stand for several hosts, some of them down, and one of them may be this one. They are tried in any order, and not
         * for long: the message gets old, and the next one begins with others.
         */
        private Connection dial() {
            List<InetAddress> all = new ArrayList<>(addresses(to.host()));
            if (all.isEmpty()) {
                dialer.counters().count("errand_failed");
            }
            Collections.shuffle(all);
            long deadline = System.nanoTime() + LINGER_MS * 1_000_000;
            Connection found = null;
            for (int i = 0; i < all.size() && found == null && System.nanoTime() - deadline < 0; i++) {
                found = dial(all.get(i));
            }
            return found;
        }

        private Connection dial(InetAddress address) {
            DialResult result = dialer.dial(address.getHostAddress(), to.port(), null, false, Dialer.ANSWER_MS);
            if (result instanceof DialResult.HelloRefused rejected) {
                dialer.counters().count("dial_rejected");
                limitedLog.warn("refused", to + " refuses this peer: " + rejected.reason());
            }
            if (!(result instanceof DialResult.Up up)) {
                LOG.debug("no peer at {} ({}) to receive a message: {}", to, address, result);
                dialer.counters().count("errand_failed");
                return null;
            }
            if (up.connection().remote().identity().equals(dialer.self().identity())) {
                up.connection().close(); // a list of seeds may name this peer itself
                dialer.counters().count("errand_to_self");
                return null;
            }
            synchronized (errands) {
                connection = up.connection();
            }
            return up.connection();
        }

        private void write(Connection c) throws IOException, InterruptedException {
            Batch batch = new Batch(dialer.counters());
            List<Frame> taken = new ArrayList<>();
            long now = System.nanoTime();
            try (Fuse fuse = Fuse.lit(c::close, now + WRITE_MS * 1_000_000)) {
                while (take(taken, now + LINGER_MS * 1_000_000)) {
                    taken.forEach(frame -> {
                        batch.add(frame);
                        space.release(frame); // a few, and written within seconds
                    });
                    taken.clear();
                    c.write(batch);
                }
                c.endOutput();
            }
        }

        private boolean take(List<Frame> into, long deadline) throws InterruptedException {
            synchronized (errands) {
                long left = (deadline - System.nanoTime()) / 1_000_000;
                while (queue.isEmpty() && !closed && left > 0) {
                    errands.wait(left);
                    left = (deadline - System.nanoTime()) / 1_000_000;
                }
                if (queue.isEmpty()) {
                    errands.remove(to, this); // under the lock: the next message starts a new errand
                    return false;
                }
                queue.drainTo(into, MAX_BYTES);
                return true;
            }
        }
    }
}
