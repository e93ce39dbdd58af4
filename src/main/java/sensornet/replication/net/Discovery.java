package sensornet.replication.net;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.Counters;
import sensornet.base.RateLimitedLog;
import sensornet.base.Threads;
import sensornet.model.Member;
import sensornet.replication.group.PeerEvents;
import sensornet.replication.wire.Codec;
import sensornet.replication.wire.Message;

/**
 * Sends NEW_PEER_REQUEST by subnet-directed broadcast, and answers WHO_IS_THERE. One thread receives and one sends, each
 * with a raw datagram socket. All peers of a host share the port. When a socket fails because the interface went away,
 * this tries to open it again every second.
 *
 * <p>A peer on loopback also listens to {@link LoopbackMulticast}, and sends there too while it does not hear its own broadcasts.
 * The broadcast always goes out, since hearing it is what ends the multicasts.
 */
final class Discovery implements AutoCloseable {
    static final long REOPEN_MS = 1_000;
    private static final int MAX_QUEUED = 16;
    /** So many requests in a row that did not come back are no accident. */
    private static final int UNHEARD_TO_WARN = 6;
    private static final Logger LOG = LoggerFactory.getLogger(Discovery.class);

    private final InetAddress bind;
    private final InetSocketAddress broadcast;
    private final Counters counters;
    private final PeerEvents events;
    private final DatagramFilter filter;
    /** A datagram to be sent. */
    private record Outgoing(byte[] line, InetSocketAddress to) {
    }

    private final ArrayBlockingQueue<Outgoing> outgoing = new ArrayBlockingQueue<>(MAX_QUEUED);
    private final Member self;
    private final String group;
    /** The address of this peer's page, for WHO_IS_THERE; null: nobody is answered yet. */
    private volatile String http;
    private volatile boolean closed;
    private volatile DatagramSocket sending;
    private final boolean isOnLoopback;
    /** Whether the last broadcast has not come back to this peer. */
    private volatile boolean isBroadcastLost;
    /** Requests since the last that came back in either way. */
    private final AtomicInteger unheard = new AtomicInteger();
    private volatile DatagramReceiver broadcasts;
    /** Null beyond loopback, and where the system has none. */
    private volatile DatagramReceiver multicasts;
    private Thread sender;

    Discovery(InetAddress bind, InetSocketAddress broadcast, String group, Member self, PeerEvents events,
              Counters counters) {
        this.bind = bind;
        this.broadcast = broadcast;
        this.events = events;
        this.self = self;
        this.group = group;
        this.counters = counters;
        this.isOnLoopback = bind instanceof Inet4Address && bind.isLoopbackAddress() && broadcast.getAddress().isLoopbackAddress();
        this.filter = new DatagramFilter(group, self, counters, new RateLimitedLog(LOG));
    }

    /** @throws NetException one line, if the port cannot be opened at the start; later failures are retried */
    void start() throws NetException {
        try {
            broadcasts = new DatagramReceiver("discovery-receive", this::openReceiving, packet -> handle(packet, true), counters);
        } catch (IOException e) {
            throw new NetException("cannot receive broadcasts on UDP port " + broadcast.getPort() + ": "
                    + e.getMessage() + ": stop the program that has the port, or choose another --broadcast-port");
        }
        if (isOnLoopback) {
            try {
                multicasts = new DatagramReceiver("discovery-multicast", () -> LoopbackMulticast.join(broadcast.getPort()),
                        packet -> handle(packet, false), counters);
            } catch (IOException e) {
                LOG.debug("no multicast on loopback: {}", e.getMessage());
            }
        }
        sender = Threads.start("discovery-send", this::send);
    }

    /** Queues a datagram, or drops it if the queue is full: the next one comes in a moment. Never blocks. */
    void broadcast(Message.NewPeerRequest request) {
        if (!outgoing.offer(new Outgoing(Codec.encode(request), broadcast))) {
            counters.count("broadcast_dropped");
        }
    }

    /** Answers WHO_IS_THERE from now on; {@code http} is empty if there is no page. */
    void answerWith(String address) {
        http = address;
    }

    /** An answer is never longer than its question, and it is dropped before other datagrams. */
    void answer(int questionLength, InetSocketAddress asker) {
        String address = http;
        if (address == null) {
            return;
        }
        byte[] line = Codec.encode(new Message.Here(Message.VERSION, group, self, address));
        if (line.length > questionLength) {
            counters.count("question_too_short");
        } else if (outgoing.size() > MAX_QUEUED / 2 || !outgoing.offer(new Outgoing(line, asker))) {
            counters.count("answer_dropped");
        }
    }

    private void handle(DatagramPacket packet, boolean isBroadcast) {
        try {
            InetSocketAddress source = (InetSocketAddress) packet.getSocketAddress();
            DatagramSocket own = sending;
            if (own != null && source.equals(own.getLocalSocketAddress())) {
                unheard.set(0);
                if (isBroadcast) {
                    isBroadcastLost = false;
                }
            }
            Message message;
            synchronized (filter) {
                message = filter.accept(packet.getData(), packet.getLength(), source, System.nanoTime());
            }
            if (message instanceof Message.NewPeerRequest request) {
                events.onDatagram(request);
            } else if (message != null) {
                answer(packet.getLength(), source);
            }
        } catch (RuntimeException e) {
            counters.count("handler_failed");
            LOG.error("handling a datagram failed", e);
        }
    }

    private void send() {
        boolean failing = false;
        while (!closed) {
            try {
                Outgoing next = outgoing.take();
                if (sending == null) {
                    sending = openSending();
                }
                if (!next.to().equals(broadcast)) {
                    sendAnswer(next);
                    continue;
                }
                sendRequest(next.line());
                if (failing) {
                    failing = false;
                    LOG.info("sending broadcasts to {} again", broadcast);
                    broadcasts.reopen(); // some systems do not continue to receive when an interface returns: open a new socket
                }
            } catch (IOException e) {
                close(sending);
                sending = null;
                if (closed) {
                    return;
                }
                counters.count("broadcast_failed");
                if (!failing) {
                    failing = true;
                    LOG.warn("cannot broadcast to {}: {}; trying again every {}ms", broadcast, e.getMessage(),
                            REOPEN_MS);
                }
                Threads.sleep(REOPEN_MS);
                outgoing.clear();
            } catch (InterruptedException e) {
                return;
            } catch (RuntimeException e) {
                counters.count("broadcast_failed");
                LOG.error("a discovery datagram could not be sent", e);
            }
        }
    }

    private void sendRequest(byte[] line) throws IOException {
        if (isOnLoopback && unheard.getAndIncrement() == UNHEARD_TO_WARN) {
            LOG.warn("Peers on this computer cannot find each other: nothing that is sent to UDP port {} on loopback arrives."
                    + " Let it through the firewall, or use --port and --seed", broadcast.getPort());
        }
        boolean needsMulticast = isBroadcastLost;
        isBroadcastLost = true; // until it comes back
        try {
            sending.send(new DatagramPacket(line, line.length, broadcast));
        } catch (IOException e) {
            if (multicasts == null) {
                throw e;
            }
            needsMulticast = true;
        }
        if (needsMulticast && multicasts != null) {
            LoopbackMulticast.send(sending, line, broadcast.getPort());
        }
    }

    /** A stranger chooses where an answer goes. If nothing can be sent there, that says nothing about broadcasts. */
    private void sendAnswer(Outgoing answer) {
        try {
            sending.send(new DatagramPacket(answer.line(), answer.line().length, answer.to()));
        } catch (IOException | IllegalArgumentException e) {
            counters.count("answer_failed");
            LOG.debug("no answer to {}: {}", answer.to(), e.getMessage());
            close(sending); // in case that it is the socket
            sending = null;
        }
    }

    /**
     * Binds to the broadcast address itself where the system allows it, so that only broadcasts come in and several
     * sockets get each of them; Windows and macOS only know the wildcard.
     */
    private DatagramSocket openReceiving() throws IOException {
        try {
            // Not DatagramChannel.open(INET): the JDK lets no pure IPv4 socket have 127.255.255.255.
            return bound(new DatagramSocket(null), broadcast);
        } catch (IOException e) {
            LOG.debug("no socket on {} ({}): taking the wildcard address", broadcast, e.getMessage());
            return bound(new DatagramSocket(null), new InetSocketAddress(broadcast.getPort()));
        }
    }

    boolean isBoundToBroadcast() {
        return broadcasts.isBoundTo(broadcast.getAddress());
    }

    private DatagramSocket openSending() throws IOException {
        DatagramSocket socket = multicasts == null ? new DatagramSocket(null) : LoopbackMulticast.unbound();
        return bound(socket, new InetSocketAddress(bind, 0)); // bound, so that datagrams leave by the chosen interface only
    }

    private static DatagramSocket bound(DatagramSocket socket, InetSocketAddress local) throws IOException {
        try {
            socket.setReuseAddress(true);
            socket.setBroadcast(true);
            if (socket.supportedOptions().contains(StandardSocketOptions.SO_REUSEPORT)) {
                socket.setOption(StandardSocketOptions.SO_REUSEPORT, true);
            }
            socket.bind(local);
            return socket;
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }

    private static void close(DatagramSocket socket) {
        if (socket != null) {
            socket.close();
        }
    }

    @Override
    public void close() {
        closed = true;
        close(sending);
        Stream.of(broadcasts, multicasts).filter(Objects::nonNull).forEach(DatagramReceiver::close);
        if (sender != null) {
            sender.interrupt();
            Threads.join(200, sender);
        }
    }
}
