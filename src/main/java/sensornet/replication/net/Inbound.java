package sensornet.replication.net;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.Fuse;
import sensornet.base.Threads;
import sensornet.model.Member;
import sensornet.replication.wire.Codec;
import sensornet.replication.wire.LineDecoder;
import sensornet.replication.wire.Message;
import sensornet.replication.wire.WireException;

/**
 * One accepted connection and its reader thread. The first line is HELLO, answered with WELCOME or REFUSED; messages
 * follow. A second HELLO says "this connection is my link" and claims the sender's slot, see {@link Senders}. This and
 * every later HELLO is answered with WELCOME, as a sign of life. Any line that is not a message ends the connection.
 */
final class Inbound {
    /** Enough for a HELLO, which holds an id, a group and an address: strangers get no more room. */
    private static final int HANDSHAKE_LINE = 4_096;
    private static final int MAX_BATCH = 256;
    private static final String SPEAKS = " speaks versions " + Message.VERSION + " and " + Message.WITH_FURTHER + " of the protocol";
    private static final Logger LOG = LoggerFactory.getLogger(Inbound.class);

    private final Listener owner;
    private final Socket socket;
    private final long generation;
    /** For the reader only: the bytes of {@link #socket}, and the lines that they form. */
    private AcceptedLayer talk;
    private LineInput lines;
    private Member from;
    private Senders.Slot slot;

    /** @param generation in the order of acceptance */
    Inbound(Listener owner, Socket socket, long generation) {
        this.owner = owner;
        this.socket = socket;
        this.generation = generation;
    }

    /** Where the connection comes from. */
    InetAddress address() {
        return socket.getInetAddress();
    }

    /** Ends the reader; any thread. */
    void close() {
        Sockets.close(socket);
    }

    void run() {
        try {
            Sockets.tune(socket);
            if (handshake()) {
                read();
            }
        } catch (HandshakeFailed e) {
            owner.counters.count(e.counter());
            owner.limitedLog.warn(e.counter(), "refused a connection from " + peer() + ": " + e.getMessage());
        } catch (SocketTimeoutException e) {
            owner.counters.count("handshake_timeout");
            owner.limitedLog.info("timeout", "closed a connection from " + peer() + ": no complete HELLO within "
                    + owner.limits.handshakeMs() + "ms");
        } catch (LineInput.LineTooLong e) {
            owner.counters.count("line_too_long");
            owner.limitedLog.warn("long", "closed a connection from " + peer() + ": it sent " + e.getMessage());
        } catch (WireException e) {
            owner.counters.count("undecodable_line");
            owner.limitedLog.warn("wire", "closed a connection from " + peer() + ": " + e.getMessage());
        } catch (IOException e) {
            LOG.debug("connection from {} ended: {}", peer(), e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            close();
            owner.done(this);
            if (slot != null) {
                owner.senders.leave(from.identity());
            }
        }
    }

    private String peer() {
        return from == null ? String.valueOf(socket.getRemoteSocketAddress()) : from.toString();
    }

    /** A fuse keeps the deadline. After one read with a timeout, Java would need three system calls for each later one. */
    private boolean handshake() throws IOException, WireException {
        long deadline = System.nanoTime() + owner.limits.handshakeMs() * 1_000_000;
        try (Fuse fuse = Fuse.lit(socket, deadline)) {
            try {
                return handshake(deadline);
            } catch (IOException e) {
                throw fuse.isBurnt() ? new SocketTimeoutException("deadline") : e;
            }
        }
    }

    private boolean handshake(long deadline) throws IOException, WireException {
        talk = owner.transport.accepted(socket);
        if (talk == null) {
            return false;
        }
        lines = new LineInput(socket, talk.input(), HANDSHAKE_LINE);
        int firstByte = lines.peek(0);
        try {
            owner.transport.check(firstByte);
        } catch (HandshakeFailed e) {
            answer(new Message.Refused(owner.self.id() + " does not use TLS")); // a TLS client reports any plain text as an error
            throw e;
        }
        if (firstByte < 0 || !lines.next(0)) {
            return false;
        }
        Message first;
        try {
            first = Codec.decode(lines.buffer(), lines.offset(), lines.length());
        } catch (WireException e) {
            if (startsWithHello()) { // perhaps of a later version: tell it the reason
                answer(new Message.Refused(owner.self.id() + SPEAKS
                        + " and cannot read your HELLO: run the same release everywhere"));
            }
            throw e;
        }
        if (!(first instanceof Message.Hello hello)) {
            throw new WireException("its first line is not HELLO");
        }
        String contradiction = talk.contradiction(hello.from().id());
        if (contradiction != null) {
            answer(new Message.Refused("you are not the peer that you claim to be: " + contradiction.replace("its", "your")));
            throw new HandshakeFailed("tls_wrong_name", "it is not the peer that it claims to be: " + contradiction);
        }
        String refusal = refusal(hello);
        if (refusal != null) {
            owner.counters.count("refused_hello");
            owner.limitedLog.info("refused", "refused " + hello.from() + ": " + refusal);
            answer(new Message.Refused(refusal));
            return false;
        }
        if (hello.from().identity().isOutdated()) {
            refuseOutdated(hello.from());
            return false;
        }
        owner.outdated.onWelcomed(hello.from().id());
        while (!owner.healthy.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0 || !Threads.sleep(50)) {
                owner.counters.count("unanswered_unhealthy");
                return false;
            }
            if (socket.isClosed() && System.nanoTime() - deadline < 0) {
                return false; // pushed out by others, which have a thread each too
            }
        }
        slot = owner.senders.enter(hello.from().identity());
        if (slot == null) {
            owner.counters.count("refused_sender_limit");
            owner.limitedLog.warn("sender", "more than " + Senders.MAX_PER_SENDER + " connections from " + hello.from());
            return false;
        }
        from = hello.from();
        Thread.currentThread().setName("read-" + from.id());
        owner.handshakeDone(this);
        lines.limit(Codec.MAX_LINE);
        answer(new Message.Welcome(owner.self));
        return true;
    }

    private void refuseOutdated(Member outdated) throws IOException {
        String reason = "a release before 0.14.0 cannot be in one group with " + owner.self.id() + ": upgrade " + outdated.id();
        owner.outdated.onRefused(outdated.id());
        owner.counters.count("refused_old_release");
        owner.limitedLog.warn("outdated", "refused " + outdated + ": " + reason);
        answer(new Message.Refused(reason));
    }

    private boolean startsWithHello() {
        return new String(lines.buffer(), lines.offset(), Math.min(5, lines.length()), StandardCharsets.US_ASCII)
                .equals("HELLO");
    }

    /** Why the dialling peer is refused; null if it is welcome. */
    private String refusal(Message.Hello hello) {
        if (hello.version() < Message.VERSION || hello.version() > Message.WITH_FURTHER) {
            return owner.self.id() + SPEAKS + ", you speak version " + hello.version() + ": run the same release everywhere";
        }
        if (!hello.group().equals(owner.group)) {
            return owner.self.id() + " is in group '" + owner.group + "', you are in group '" + hello.group()
                    + "': check --group";
        }
        return null;
    }

    /** Handles everything that has arrived as one batch: the busier the link, the larger the batches. */
    private void read() throws IOException, WireException, InterruptedException {
        List<Message> batch = new ArrayList<>();
        LineDecoder decoder = new LineDecoder();
        while (lines.next(0)) {
            Message message = decode(decoder, batch);
            if (!(message instanceof Message.Hello)) {
                batch.add(message);
            }
            boolean batchEnds = message instanceof Message.Hello || batch.size() == MAX_BATCH || !lines.hasNext();
            if (batchEnds && !batch.isEmpty() && !deliver(batch)) {
                return;
            }
            if (message instanceof Message.Hello hello && !claim(hello)) {
                return;
            }
        }
    }

    /** A line that is not a message ends the connection, after the messages before it were handled. */
    private Message decode(LineDecoder decoder, List<Message> before) throws WireException {
        try {
            return decoder.decode(lines.buffer(), lines.offset(), lines.length());
        } catch (WireException e) {
            deliver(before);
            throw e;
        }
    }

    private boolean claim(Message.Hello again) throws IOException, WireException, InterruptedException {
        if (!again.from().identity().equals(from.identity())) {
            throw new WireException("HELLO of " + again.from() + " on its connection");
        }
        if (!owner.senders.claim(slot, generation, this::close)) {
            owner.counters.count("claim_denied");
            return false;
        }
        if (owner.healthy.getAsBoolean()) {
            answer(new Message.Welcome(owner.self));
        }
        return true;
    }

    private boolean deliver(List<Message> batch) {
        try {
            if (owner.senders.deliver(slot, generation, () -> owner.events.onMessages(from, batch))) {
                batch.clear();
                return true;
            }
            owner.counters.count("retired_reader");
        } catch (RuntimeException e) {
            // The rest of this connection may build on the message that was not handled: end it, the sender repeats.
            owner.counters.count("handler_failed");
            LOG.error("handling {} messages of {} failed", batch.size(), from, e);
        }
        return false;
    }

    private void answer(Message message) throws IOException {
        talk.write(Codec.framed(message));
    }
}
