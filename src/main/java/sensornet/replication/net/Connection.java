package sensornet.replication.net;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import sensornet.model.Member;

/** A dialled connection after its handshake. One thread at a time writes, another watches, and any thread may close it. */
class Connection {
    private final SocketChannel channel;
    private final Layer layer;
    private final Member remote;
    private Selector readable;
    private Selector writable;
    private volatile boolean broken;
    private volatile long pingedAt;
    private volatile long blockedAt;
    private volatile long movedAt;

    Connection(SocketChannel channel, Layer layer, Member remote) {
        this.channel = channel;
        this.layer = layer;
        this.remote = remote;
    }

    Member remote() {
        return remote;
    }

    /** From now on {@link #writeNow} does not wait. Call it before any other thread uses the connection. */
    void becomeLink() throws IOException {
        channel.configureBlocking(false);
        readable = Selector.open();
        writable = Selector.open();
        channel.register(readable, SelectionKey.OP_READ);
        channel.register(writable, SelectionKey.OP_WRITE);
    }

    /** Writes what takes little time, on a link without waiting; true if that was everything. */
    boolean writeNow(Batch batch) throws IOException {
        boolean all = layer.isLittle(batch.bytes().remaining()) && layer.write(batch.bytes());
        if (all) {
            batch.clear();
        }
        return all;
    }

    /** Blocks while the receiver does not read. */
    void write(Batch batch) throws IOException {
        write(batch.bytes());
        batch.clear();
    }

    private void write(ByteBuffer bytes) throws IOException {
        while (!layer.write(bytes)) {
            blockedAt = nonZero(System.nanoTime());
            try {
                writable.select();
                writable.selectedKeys().clear();
            } catch (ClosedSelectorException e) {
                throw new IOException("closed", e);
            }
            blockedAt = 0;
            movedAt = nonZero(System.nanoTime()); // room comes only when the receiver's system takes something: a sign of life
        }
    }

    /**
     * Waits for signs of life and discards them. Only for links.
     *
     * @return bytes read; 0 if none came in time, -1 at the end
     */
    int readSigns(long ms) throws IOException {
        try {
            if (readable.select(ms) == 0) {
                return 0;
            }
            readable.selectedKeys().clear();
        } catch (ClosedSelectorException e) {
            return -1;
        }
        return layer.skip();
    }

    /** Tells the receiver that nothing more follows. */
    void endOutput() throws IOException {
        layer.endOutput();
        write(ByteBuffer.allocate(0));
        channel.socket().shutdownOutput();
    }

    /** When the missing sign of life was asked for, in {@link System#nanoTime}; 0 if none is due. */
    long pingedAt() {
        return pingedAt;
    }

    void pingedAt(long nanos) {
        pingedAt = nanos;
    }

    /**
     * Nanoseconds without any sign that the receiver accepts data, while a sign of life is due or a write waits for room; 0
     * if neither is so. A slow connection on which writes make some progress is not silent.
     */
    long silentNanos(long now) {
        long pinged = pingedAt;
        long blocked = blockedAt;
        long moved = movedAt;
        long due = pinged == 0 ? 0 : now - pinged;
        long stands = blocked == 0 ? 0 : now - blocked;
        long silent = Math.max(due, stands);
        return moved == 0 ? silent : Math.min(silent, now - moved);
    }

    private static long nonZero(long nanos) {
        return nanos == 0 ? 1 : nanos;
    }

    /** Nobody begins another write. Follow it with {@link #close}, which may have to wait briefly for a writer. */
    void condemn() {
        broken = true;
    }

    boolean isBroken() {
        return broken;
    }

    /** Unblocks the writer and the watch. */
    void close() {
        broken = true;
        Sockets.close(channel.socket());
        closeQuietly(readable);
        closeQuietly(writable); // the system closes the socket only now: a selector holds it
    }

    private static void closeQuietly(Selector selector) {
        try {
            if (selector != null) {
                selector.close();
            }
        } catch (IOException e) {
            // nothing to do: it is closed as far as possible
        }
    }
}
