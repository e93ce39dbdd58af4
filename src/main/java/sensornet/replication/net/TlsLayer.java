package sensornet.replication.net;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import sensornet.tls.Tls;

/**
 * The bytes in TLS records, at either end. It uses an {@link SSLEngine} and not an {@code SSLSocket}. A write to such a socket may block, so each
 * message would have to change to the link's own thread. A read from it returns one record, so messages that wait would never form a batch.
 */
final class TlsLayer implements Layer, AcceptedLayer {
    /** More is encrypted by the link's own thread, so that a leader does that for all members side by side. */
    private static final int LITTLE_BYTES = 4_096;
    /** Records that may come while the engine has an answer to send. It queues one for each request for new keys, without a bound (G10). */
    private static final int MOST_UNANSWERED = 16;
    /** Full records for one system call. A buffer holds one at first, because anybody can connect, and grows only under load. */
    private static final int MOST_RECORDS = 4;

    private final ByteChannel channel;
    private final Tls tls;
    private final SSLEngine engine;
    private final int recordBytes;

    // the writing thread
    /** What the channel has not taken of the last records, and how many of the caller's bytes are in them. */
    private ByteBuffer records;
    private int inRecords;

    // the reading thread; the bytes between position and limit are still to be handled
    private ByteBuffer received;
    private final ByteBuffer decrypted;
    private int unanswered;

    TlsLayer(ByteChannel channel, Tls tls, SSLEngine engine) {
        this.channel = channel;
        this.tls = tls;
        this.engine = engine;
        recordBytes = engine.getSession().getPacketBufferSize();
        records = ByteBuffer.allocate(recordBytes).flip();
        received = ByteBuffer.allocate(records.capacity()).flip();
        decrypted = ByteBuffer.allocate(engine.getSession().getApplicationBufferSize()).flip();
    }

    /** Gives back the first byte of the connection, which the caller has read. Call it before the handshake. */
    void unread(byte first) {
        received.clear().put(first).flip();
    }

    /** Blocks; call it first, under a fuse. */
    void shakeHands() throws IOException {
        try {
            engine.beginHandshake();
            while (engine.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING) {
                if (!advance()) {
                    throw new EOFException("the connection was closed in the TLS handshake");
                }
            }
            if (engine.isInboundDone()) { // the session may hold a certificate whose key was not proven
                throw new EOFException("the TLS handshake was cancelled");
            }
        } catch (SSLException e) {
            try {
                write(ByteBuffer.allocate(0)); // the alert, so that the operator of the other end also learns why
            } catch (IOException gone) {
                e.addSuppressed(gone);
            }
            throw e;
        }
    }

    /** Does the next thing that the engine needs, blocking; false at the end of the input. */
    private boolean advance() throws IOException {
        if (engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
            return write(ByteBuffer.allocate(0));
        }
        return decrypt() || !engine.isInboundDone() && receive() >= 0;
    }

    @Override
    public boolean write(ByteBuffer bytes) throws IOException {
        while (sendRecords()) {
            bytes.position(bytes.position() + inRecords);
            inRecords = 0;
            if (!bytes.hasRemaining() && engine.getHandshakeStatus() != HandshakeStatus.NEED_WRAP) {
                return true;
            }
            encrypt(bytes.duplicate());
        }
        return false;
    }

    @Override
    public void write(byte[] bytes) throws IOException {
        write(ByteBuffer.wrap(bytes));
    }

    private boolean sendRecords() throws IOException {
        while (records.hasRemaining()) {
            if (channel.write(records) == 0) {
                return false;
            }
        }
        return true;
    }

    private void encrypt(ByteBuffer bytes) throws IOException {
        if (bytes.remaining() > records.capacity()) {
            records = grown(records);
        }
        ByteBuffer room = records.limit(0).duplicate().clear();
        do {
            SSLEngineResult result = guarded(() -> engine.wrap(bytes, room));
            if (result.bytesProduced() == 0 && result.getHandshakeStatus() != HandshakeStatus.FINISHED) {
                throw new IOException("TLS takes nothing more: " + result.getStatus());
            }
            records.limit(room.position());
            inRecords += result.bytesConsumed();
        } while (bytes.hasRemaining() && room.remaining() >= recordBytes);
    }

    private ByteBuffer grown(ByteBuffer buffer) {
        return buffer.capacity() < MOST_RECORDS * recordBytes ? ByteBuffer.allocate(2 * buffer.capacity()).put(buffer).flip() : buffer;
    }

    private int receive() throws IOException {
        if (received.remaining() == received.capacity()) {
            throw new SSLException("it sent more than a record can hold");
        }
        int n = channel.read(received.compact());
        received.flip();
        return n;
    }

    /** Puts the next record in the place of what was decrypted before; false if there is no whole one. */
    private boolean decrypt() throws SSLException {
        SSLEngineResult result = guarded(() -> engine.unwrap(received, decrypted.clear()));
        decrypted.flip();
        // One task handles all messages of a record, unless one fails. The engine's next call reports that failure.
        // In Java 17 a second task would handle the remaining messages, and so finish a handshake whose signature was malformed.
        Runnable task = engine.getDelegatedTask();
        if (task != null) {
            task.run();
        }
        return result.bytesConsumed() > 0;
    }

    private interface EngineCall {
        SSLEngineResult run() throws SSLException;
    }

    /** Java 17 passes on whatever a stranger's malformed certificate makes its parser throw. That must not end a thread, and so the peer. */
    private static SSLEngineResult guarded(EngineCall call) throws SSLException {
        try {
            return call.run();
        } catch (RuntimeException e) {
            throw new SSLException("it sent something malformed (" + e + ")", e);
        }
    }

    @Override
    public boolean isLittle(int bytes) {
        return bytes <= LITTLE_BYTES;
    }

    @Override
    public void endOutput() {
        engine.closeOutbound();
    }

    @Override
    public InputStream input() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                return awaitBytes() ? decrypted.get() & 0xff : -1;
            }

            @Override
            public int read(byte[] into, int from, int most) throws IOException {
                if (!awaitBytes()) {
                    return -1;
                }
                if (received.limit() == received.capacity()) {
                    received = grown(received); // it was full, so more is probably waiting
                }
                int n = 0;
                do {
                    int more = Math.min(most - n, decrypted.remaining());
                    decrypted.get(into, from + n, more);
                    n += more;
                } while (n < most && mayDecryptMore() && decrypt());
                return n;
            }
        };
    }

    /** An answer of the engine goes first, so that requests for new keys do not pile up. The next read sends it, because that may block. */
    private boolean mayDecryptMore() {
        return received.hasRemaining() && engine.getHandshakeStatus() != HandshakeStatus.NEED_WRAP;
    }

    private boolean awaitBytes() throws IOException {
        while (!decrypted.hasRemaining()) {
            if (!advance()) {
                return false;
            }
        }
        return true;
    }

    /** What the engine has to answer, such as a request for new keys, goes with the next write. */
    @Override
    public int skip() throws IOException {
        boolean ended = receive() < 0;
        int skipped = 0;
        while (decrypt()) {
            skipped += decrypted.remaining();
            unanswered = engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP ? unanswered + 1 : 0;
            if (unanswered > MOST_UNANSWERED) {
                throw new SSLException("it asks for new keys again and again");
            }
        }
        return ended || engine.isInboundDone() ? -1 : skipped;
    }

    @Override
    public String contradiction(String id) throws HandshakeFailed {
        try {
            String name = tls.peerName(engine.getSession());
            return name.equals(id) ? null : "its certificate names '" + name + "' and not '" + id + "'";
        } catch (SSLPeerUnverifiedException e) {
            throw new HandshakeFailed("tls_expired", e.getMessage());
        }
    }
}
