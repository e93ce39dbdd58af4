package sensornet.replication.net;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.Counters;
import sensornet.base.RateLimitedLog;
import sensornet.base.Threads;
import sensornet.base.host.SystemFailure;
import sensornet.model.Member;
import sensornet.replication.group.PeerEvents;

/**
 * Accepts connections and gives each its own reader thread ({@link Inbound}); the accept thread itself reads nothing. The
 * number of connections is bounded, and so is the number without a finished handshake: when those are too many, one
 * is closed, so that silent strangers cannot keep a peer out.
 */
final class Listener implements AutoCloseable {
    /**
     * How many connections and handshakes there may be. Connections are enough for a group of 256. Each takes a thread,
     * and all threads together have to stay below TasksMax of the unit in scripts.
     *
     * @param handshakeMs milliseconds from accept to the end of the handshake
     */
    record Limits(int connections, int handshakes, long handshakeMs) {
        static final Limits DEFAULT = new Limits(320, 64, 5_000);

        /** This end must not give up before the one that dials. */
        static Limits of(Transport transport) {
            return new Limits(DEFAULT.connections, DEFAULT.handshakes,
                    Math.max(DEFAULT.handshakeMs, (long) Dialer.ANSWER_MS * transport.patience()));
        }
    }

    private static final int BACKLOG = 128;
    /** Threads that connections leave free when the system runs out of them: even handling a signal takes one. */
    private static final int SPARE_THREADS = 16;
    private static final long SPARE_NANOS = 60_000_000_000L;
    private static final Logger LOG = LoggerFactory.getLogger(Listener.class);

    final String group;
    final Limits limits;
    final Counters counters;
    final Transport transport;
    final RateLimitedLog limitedLog = new RateLimitedLog(LOG);
    final Senders senders = new Senders();
    final OutdatedHosts outdated = new OutdatedHosts(System::nanoTime);
    private final ServerSocket server;
    private final LinkedHashSet<Inbound> connections = new LinkedHashSet<>();
    private final LinkedHashSet<Inbound> handshakes = new LinkedHashSet<>();
    /** Guarded by connections: how many there may be, and until when that is less than the limit. */
    private int room;
    private long scarceUntil;
    private volatile boolean closed;
    private Thread acceptor;

    // set once in start(), before any thread that reads them exists
    Member self;
    PeerEvents events;
    BooleanSupplier healthy;

    /** Binds at once; connections wait in the backlog until {@link #start}. */
    Listener(InetAddress bind, int port, String group, Limits limits, Counters counters, Transport transport)
            throws NetException {
        this.group = group;
        this.transport = transport;
        this.limits = limits;
        this.room = limits.connections;
        this.counters = counters;
        this.server = bound(bind, port);
    }

    private static ServerSocket bound(InetAddress bind, int port) throws NetException {
        try {
            ServerSocket server = new ServerSocket();
            try {
                server.setReuseAddress(!Sockets.WINDOWS); // Windows would then allow two listeners on one port
                server.bind(new InetSocketAddress(bind, port), BACKLOG);
                return server;
            } catch (IOException e) {
                server.close();
                throw e;
            }
        } catch (IOException e) {
            if (e instanceof BindException && SystemFailure.PORT_IN_USE.isCauseOf(e)) {
                throw new NetException("TCP port " + port + " on " + bind.getHostAddress()
                        + " is in use: stop the program that has it, or choose another --port (0 takes any free one)");
            }
            throw new NetException("cannot listen on " + bind.getHostAddress() + " port " + port + ": "
                    + e.getMessage() + ": check --bind and --port");
        }
    }

    int port() {
        return server.getLocalPort();
    }

    /**
     * @param healthy while false no handshake is answered: a peer whose disk hangs must not look alive (attack F18)
     */
    void start(Member self, PeerEvents events, BooleanSupplier healthy) {
        this.self = self;
        this.events = events;
        this.healthy = healthy;
        acceptor = Threads.start("accept", this::accept);
    }

    private void accept() {
        long generation = 0;
        while (!closed) {
            Socket socket;
            try {
                socket = server.accept();
            } catch (IOException e) {
                if (!closed) {
                    // Probably out of file handles: without a pause this loop would use a whole core.
                    counters.count("accept_failed");
                    limitedLog.warn("accept", "cannot accept a connection: " + e.getMessage());
                    Threads.sleep(100);
                }
                continue;
            }
            counters.count("accepted");
            Inbound inbound = new Inbound(this, socket, ++generation);
            if (!admit(inbound)) {
                if (!closed) { // counted before it is closed: its client may ask for the reason
                    counters.count("refused_connection_limit");
                    limitedLog.warn("limit", "no room for more connections: closed one from "
                            + socket.getRemoteSocketAddress());
                }
                Sockets.close(socket);
                continue;
            }
            try {
                Threads.start("read-" + socket.getPort(), inbound::run);
            } catch (OutOfMemoryError e) { // "unable to create native thread": lose one connection and not the acceptor
                counters.count("accept_failed");
                limitedLog.warn("accept", "no thread for a connection: " + e.getMessage());
                inbound.close();
                done(inbound);
                spareThreads();
            }
        }
    }

    private void spareThreads() {
        List<Inbound> newest;
        synchronized (connections) {
            room = Math.max(1, connections.size() - SPARE_THREADS);
            scarceUntil = System.nanoTime() + SPARE_NANOS;
            List<Inbound> all = new ArrayList<>(connections);
            newest = all.subList(Math.min(room, all.size()), all.size());
        }
        counters.add("closed_for_threads", newest.size());
        newest.forEach(Inbound::close);
    }

    private boolean admit(Inbound inbound) {
        Inbound evicted = null;
        synchronized (connections) {
            if (closed) {
                return false;
            }
            if (room < limits.connections && System.nanoTime() - scarceUntil > 0) {
                room = limits.connections;
            }
            if (handshakes.size() >= limits.handshakes) {
                evicted = mostExpendable();
                handshakes.remove(evicted);
                connections.remove(evicted);
            } else if (connections.size() >= room) {
                return false;
            }
            connections.add(inbound);
            handshakes.add(inbound);
        }
        if (evicted != null) {
            counters.count("handshake_evicted");
            evicted.close();
        }
        return true;
    }

    /**
     * The oldest handshake of the address that has the most. So one host that connects faster than others shake hands, which takes a
     * while with TLS, pushes out its own connections and not theirs.
     */
    private Inbound mostExpendable() {
        Map<InetAddress, Integer> perAddress = new HashMap<>();
        handshakes.forEach(i -> perAddress.merge(i.address(), 1, Integer::sum));
        int most = Collections.max(perAddress.values());
        return handshakes.stream().filter(i -> perAddress.get(i.address()) == most).findFirst().orElseThrow();
    }

    void handshakeDone(Inbound inbound) {
        synchronized (connections) {
            handshakes.remove(inbound);
        }
    }

    void done(Inbound inbound) {
        synchronized (connections) {
            handshakes.remove(inbound);
            connections.remove(inbound);
        }
    }

    /** Open connections, in a handshake or past it. */
    int connections() {
        synchronized (connections) {
            return connections.size();
        }
    }

    /** Delivers nothing new; waits for the threads, for a bounded time. */
    @Override
    public void close() {
        Set<Inbound> open;
        synchronized (connections) {
            closed = true;
            open = new HashSet<>(connections);
        }
        try {
            server.close();
        } catch (IOException e) {
            LOG.debug("closing the listening socket failed", e);
        }
        open.forEach(Inbound::close);
        if (acceptor != null) {
            Threads.join(200, acceptor);
        }
    }
}
