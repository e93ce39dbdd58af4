package sensornet.replication.net;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.Counters;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.replication.group.PeerEvents;
import sensornet.replication.wire.Message;

/**
 * The whole network side of a peer. The constructor binds the TCP port, so that {@link #self} is known before
 * {@link #start}. {@link #send} and its siblings are the network half of {@link sensornet.replication.group.Effects}: they may be
 * called by any thread and only queue; {@link #flush} writes.
 */
public final class Network implements AutoCloseable {
    private static final long FLUSH_MS = 300;
    private static final long FAREWELL_MS = 1_500;
    private static final Logger LOG = LoggerFactory.getLogger(Network.class);

    private final NetSettings settings;
    private final Counters counters;
    private final Transport transport;
    private final Member self;
    private final Listener listener;
    // all set by start() before the first thread that calls the events exists
    private volatile Links links;
    private volatile Errands errands;
    private volatile Probes probes;
    private volatile Discovery discovery;
    /** See {@link #answerWith}. */
    private volatile String http;

    /**
     * Binds; nobody is answered yet.
     *
     * @throws NetException one line: the port is in use, or the address is not of this machine
     */
    public Network(NetSettings settings, Identity identity, Counters counters) throws NetException {
        this.settings = settings;
        this.counters = counters;
        this.transport = settings.tls() == null ? new PlainTransport() : new TlsTransport(settings.tls());
        this.listener = new Listener(settings.bind(), settings.port(), settings.group(), Listener.Limits.of(transport),
                counters, transport);
        this.self = new Member(identity, settings.bind().getHostAddress(), listener.port());
    }

    /** This incarnation of this peer, with its actual port. */
    public Member self() {
        return self;
    }

    /** The ids of the hosts that this peer has recently refused for their old release. */
    public List<String> outdatedHosts() {
        return listener.outdated.recent();
    }

    /**
     * Call once. Events come from many threads, from before this returns until {@link #close} has.
     *
     * @param healthy while false handshakes are not answered (attack F18); must not block
     * @throws NetException one line: the broadcast port cannot be opened
     */
    public void start(PeerEvents events, BooleanSupplier healthy) throws NetException {
        Dialer dialer = new Dialer(settings.bind(), self, settings.group(), counters, transport);
        SendSpace space = SendSpace.ofHeap();
        links = new Links(dialer, events, space, Links.idleMs(settings.heartbeatIntervalMs()));
        errands = new Errands(dialer, space);
        probes = new Probes(dialer, events);
        discover(settings.broadcast(), events);
        listener.start(self, events, healthy);
    }

    private void discover(InetAddress broadcast, PeerEvents events) throws NetException {
        if (broadcast == null) {
            if (!settings.bind().isLoopbackAddress()) {
                LOG.warn("{} has no broadcast address: other peers are found only with --seed",
                        settings.bind().getHostAddress());
            }
            return;
        }
        Discovery d = new Discovery(settings.bind(), new InetSocketAddress(broadcast, settings.broadcastPort()),
                settings.group(), self, events, counters);
        d.start();
        d.answerWith(http);
        discovery = d;
    }

    /**
     * The broadcast address has changed, and the address of this peer has not: links stay. One thread.
     *
     * @param broadcast null: there is none any more
     * @throws NetException one line: the broadcast port cannot be opened
     */
    public void broadcastTo(InetAddress broadcast, PeerEvents events) throws NetException {
        Discovery before = discovery;
        discovery = null;
        if (before != null) {
            before.close();
        }
        discover(broadcast, events);
    }

    /**
     * Sends a message in the name of {@code former}, the identity that this peer had before its address changed. Returns when
     * it is sent, within about two seconds.
     */
    public void sayAs(Identity former, Message message, List<Member> to, PeerEvents events) {
        Dialer dialer = new Dialer(settings.bind(), new Member(former, self.host(), self.port()), settings.group(),
                counters, transport);
        Links parting = new Links(dialer, events, SendSpace.ofHeap(), FAREWELL_MS);
        to.forEach(member -> parting.send(member, message));
        parting.flush();
        parting.close(FAREWELL_MS);
    }

    /** See {@link sensornet.replication.group.Effects#send}. */
    public void send(Member to, Message message) {
        links.send(to, message);
    }

    /** Writes what {@link #send} has queued, as far as that needs no waiting; the threads of the links do the rest. */
    public void flush() {
        links.flush();
    }

    /** See {@link sensornet.replication.group.Effects#standBy}. */
    public void standBy(Member peer) {
        links.standBy(peer);
    }

    /** See {@link sensornet.replication.group.Effects#sendTo}. */
    public void sendTo(String host, int port, Message message) {
        errands.send(new HostPort(host, port), message);
    }

    /** See {@link sensornet.replication.group.Effects#broadcast}. */
    public void broadcast(Message.NewPeerRequest request) {
        Discovery d = discovery;
        if (d != null) {
            d.broadcast(request);
        }
    }

    /**
     * Answers WHO_IS_THERE from now on: programs ask with it for peers.
     *
     * @param http host and port of this peer's page; empty if it has none
     */
    public void answerWith(String http) {
        this.http = http;
        Discovery d = discovery;
        if (d != null) {
            d.answerWith(http);
        }
    }

    /** See {@link sensornet.replication.group.Effects#probe}. */
    public void probe(Member peer) {
        probes.probe(peer);
    }

    /** About how many bytes wait for that peer. */
    public long queuedBytes(Identity peer) {
        return links == null ? 0 : links.queuedBytes(peer);
    }

    /** Writes what is queued, for 300 ms at most, then closes everything. Returns within about a second. */
    @Override
    public void close() {
        if (discovery != null) {
            discovery.close();
        }
        if (links != null) {
            links.close(FLUSH_MS);
            errands.close();
        }
        listener.close();
    }
}
