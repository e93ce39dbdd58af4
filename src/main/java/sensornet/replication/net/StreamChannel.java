package sensornet.replication.net;

import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;

/**
 * A blocking channel for a socket that has none, and for buffers with an array. {@code Channels.newChannel} would need two system calls for
 * each 8 KiB that it reads.
 */
record StreamChannel(Socket socket) implements ByteChannel {
    @Override
    public int read(ByteBuffer into) throws IOException {
        int n = socket.getInputStream().read(into.array(), into.arrayOffset() + into.position(), into.remaining());
        into.position(into.position() + Math.max(n, 0));
        return n;
    }

    @Override
    public int write(ByteBuffer bytes) throws IOException {
        int n = bytes.remaining();
        socket.getOutputStream().write(bytes.array(), bytes.arrayOffset() + bytes.position(), n);
        bytes.position(bytes.limit());
        return n;
    }

    @Override
    public boolean isOpen() {
        return !socket.isClosed();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
