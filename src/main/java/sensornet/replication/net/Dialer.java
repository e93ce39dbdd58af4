package sensornet.replication.net;

import java.io.IOException;
import java.net.ConnectException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.Counters;
import sensornet.base.Fuse;
import sensornet.base.RateLimitedLog;
import sensornet.base.host.SystemFailure;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.replication.wire.Codec;
import sensornet.replication.wire.Message;
import sensornet.replication.wire.WireException;

/** Connects and shakes hands on the calling thread, which it blocks. Any thread. */
final class Dialer {
    /** Windows asks a closed port three times, half a second apart, before it says "refused". */
    private static final int CONNECT_MS = Sockets.WINDOWS ? 3_000 : 1_000;
    static final int ANSWER_MS = 2_000;
    private static final Logger LOG = LoggerFactory.getLogger(Dialer.class);

    private final InetAddress local;
    private final Member self;
    private final Counters counters;
    private final Transport transport;
    private final RateLimitedLog limitedLog = new RateLimitedLog(LOG);
    private final RateLimitedLog rareLog = new RateLimitedLog(LOG, 1, Duration.ofMinutes(10));
    private final DialGate gate = new DialGate(System::nanoTime);
    private final String group;

    Dialer(InetAddress local, Member self, String group, Counters counters, Transport transport) {
        this.local = local;
        this.self = self;
        this.counters = counters;
        this.transport = transport;
        this.group = group;
    }

    Member self() {
        return self;
    }

    /** Whether a socket that is bound to this peer's address can connect to that one: not from IPv4 to IPv6, nor back. */
    boolean canReach(InetAddress address) {
        return address instanceof Inet4Address == local instanceof Inet4Address;
    }

    Counters counters() {
        return counters;
    }

    /** The HELLO line. Sent again on an open link, it asks for a sign of life. */
    byte[] hello() {
        return Codec.framed(new Message.Hello(Message.VERSION, group, self));
    }

    /**
     * @param expected the peer that should answer; null: any peer, at an address that no stranger named
     * @param link whether to claim the slot of this peer's link there, see {@link Senders}. That happens only after WELCOME:
     *     otherwise a process that continues after a stop would find the claims of abandoned dials, and retire the open link
     * @param answerMs milliseconds to wait for the answer without TLS, from the connection on, and once more to be a link
     */
    DialResult dial(String host, int port, Identity expected, boolean link, int answerMs) {
        InetSocketAddress to;
        try {
            to = new InetSocketAddress(InetAddress.getByName(host), port);
        } catch (IOException | IllegalArgumentException e) {
            return noAnswer(e);
        }
        int limitMs = answerMs * transport.patience();
        return expected == null ? dial(to, null, link, limitMs) : gate.dial(to, expected, () -> dial(to, expected, link, limitMs));
    }

    private DialResult dial(InetSocketAddress to, Identity expected, boolean link, int answerMs) {
        Socket raw = null;
        try {
            raw = SocketChannel.open().socket();
            raw.bind(new InetSocketAddress(local, 0));
            connect(raw, to, expected);
            if (raw.getLocalSocketAddress().equals(raw.getRemoteSocketAddress())) {
                return new DialResult.ConnectionRefused(); // the socket got the dialled port and met itself: nobody listens
            }
            Sockets.tune(raw);
            Layer talk;
            LineInput lines;
            Message answer;
            long deadline = deadline(answerMs);
            try (Fuse fuse = transport.fuse(raw, deadline)) {
                talk = transport.dialled(raw);
                lines = new LineInput(raw, talk.input(), Codec.MAX_LINE);
                answer = ask(talk, lines, deadline);
            }
            if (answer instanceof Message.Refused refused) {
                return new DialResult.HelloRefused(refused.reason());
            }
            if (!(answer instanceof Message.Welcome welcome)) {
                return new DialResult.NoAnswer("the answer to HELLO was not WELCOME");
            }
            String contradiction = talk.contradiction(welcome.from().id());
            if (contradiction != null) { // checked first: another id would prove a death
                throw new HandshakeFailed("tls_wrong_name", "it is not the peer that it claims to be: " + contradiction);
            }
            if (expected != null && !welcome.from().identity().equals(expected)) {
                return new DialResult.OtherPeer(welcome.from());
            }
            if (link) {
                long again = deadline(answerMs);
                try (Fuse fuse = transport.fuse(raw, again)) {
                    ask(talk, lines, again);
                }
            }
            raw.setSoTimeout(0);
            Connection connection = transport.connection(raw, talk, welcome.from());
            raw = null;
            return new DialResult.Up(connection);
        } catch (HandshakeFailed e) {
            return failed(to, e);
        } catch (SSLException e) {
            return TlsTransport.explained(e) instanceof HandshakeFailed told ? failed(to, told) : noAnswer(e);
        } catch (ConnectException e) {
            // The same exception also says "timed out": only the message tells them apart (attack F19).
            boolean refused = SystemFailure.REFUSED.isCauseOf(e);
            return refused ? new DialResult.ConnectionRefused() : new DialResult.NoAnswer(String.valueOf(e.getMessage()));
        } catch (ClosedChannelException e) {
            return new DialResult.NoAnswer("no handshake within " + answerMs + "ms"); // the fuse
        } catch (IOException | WireException | IllegalArgumentException e) {
            return noAnswer(e);
        } finally {
            if (raw != null) {
                Sockets.close(raw);
            }
        }
    }

    /** A host behind a firewall is heard, since its broadcasts go out, and hears nothing. So only this end can tell. */
    private void connect(Socket raw, InetSocketAddress to, Identity expected) throws IOException {
        try {
            raw.connect(to, CONNECT_MS);
        } catch (SocketTimeoutException | NoRouteToHostException e) {
            if (expected != null) {
                counters.count("dial_unreached");
                rareLog.info("unreached", expected.id() + " at " + to.getAddress().getHostAddress() + " takes no connection: if that host"
                        + " is on, its firewall has to let in TCP port " + to.getPort() + " and the UDP port of --broadcast-port");
            }
            throw e;
        }
    }

    private static long deadline(int ms) {
        return System.nanoTime() + ms * 1_000_000L;
    }

    private static DialResult noAnswer(Exception e) {
        return new DialResult.NoAnswer(e.getClass().getSimpleName() + ": " + e.getMessage());
    }

    /** Something answers that is not a trusted peer. This proves no death, and the operator should know. */
    private DialResult failed(InetSocketAddress to, HandshakeFailed e) {
        counters.count(e.counter());
        limitedLog.warn(e.counter(), "no connection to " + to.getAddress().getHostAddress() + ":" + to.getPort() + ": " + e.getMessage());
        return new DialResult.NoAnswer(e.getMessage());
    }

    private Message ask(Layer talk, LineInput lines, long deadline) throws IOException, WireException {
        talk.write(ByteBuffer.wrap(hello()));
        int first = lines.peek(deadline);
        transport.check(first);
        if (first < 0 || !lines.next(deadline)) {
            throw new IOException("the connection was closed in the handshake");
        }
        return Codec.decode(lines.buffer(), lines.offset(), lines.length());
    }
}
