package sensornet.net;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import sensornet.tls.Tls;

/**
 * The bytes in TLS records. It uses an {@link SSLEngine}, because a write to an {@code SSLSocket} may block: each message would have to
 * change to the link's own thread.
 */
final class TlsLayer implements Layer {
    /** More is encrypted by the link's own thread, so that a leader does that for all members side by side. */
    private static final int LITTLE_BYTES = 4_096;
    /** Records that may come while the engine has an answer to send. It queues one for each request for new keys, without a bound (G10). */
    private static final int MOST_UNANSWERED = 16;

    private final SocketChannel channel;
    private final Tls tls;
    private final SSLEngine engine;

    // the writing thread
    /** What the channel has not taken of the last record, and how many of the caller's bytes are in that record. */
    private final ByteBuffer record;
    private int inRecord;

    // the reading thread; the bytes between position and limit are still to be handled
    private final ByteBuffer received;
    private final ByteBuffer decrypted;
    private int unanswered;

    TlsLayer(SocketChannel channel, Tls tls) {
        this.channel = channel;
        this.tls = tls;
        engine = tls.clientEngine(channel.socket());
        record = ByteBuffer.allocate(engine.getSession().getPacketBufferSize()).flip();
        received = ByteBuffer.allocate(record.capacity()).flip();
        decrypted = ByteBuffer.allocate(engine.getSession().getApplicationBufferSize()).flip();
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
        while (sendRecord()) {
            bytes.position(bytes.position() + inRecord);
            inRecord = 0;
            if (!bytes.hasRemaining() && engine.getHandshakeStatus() != HandshakeStatus.NEED_WRAP) {
                return true;
            }
            encrypt(bytes.duplicate());
        }
        return false;
    }

    private boolean sendRecord() throws IOException {
        while (record.hasRemaining()) {
            if (channel.write(record) == 0) {
                return false;
            }
        }
        return true;
    }

    private void encrypt(ByteBuffer bytes) throws IOException {
        record.limit(0);
        SSLEngineResult result = guarded(() -> engine.wrap(bytes, record.duplicate().clear()));
        if (result.bytesProduced() == 0) {
            throw new IOException("TLS takes nothing more: " + result.getStatus());
        }
        record.limit(result.bytesProduced());
        inRecord = result.bytesConsumed();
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
        for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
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
                int n = Math.min(most, decrypted.remaining());
                decrypted.get(into, from, n);
                return n;
            }
        };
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
        return TlsTransport.contradiction(tls, engine.getSession(), id);
    }
}
