package sensornet.replication.net;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/** The bytes as they are. */
final class PlainLayer implements Layer {
    /** The most for one system call: after a partial write, only the rest of this is copied again. */
    private static final int SLICE = 128 * 1_024;

    private final SocketChannel channel;
    private final ByteBuffer ignored = ByteBuffer.allocate(1_024);

    PlainLayer(SocketChannel channel) {
        this.channel = channel;
    }

    @Override
    public boolean write(ByteBuffer bytes) throws IOException {
        int end = bytes.limit();
        try {
            while (bytes.position() < end) {
                bytes.limit(Math.min(end, bytes.position() + SLICE));
                channel.write(bytes);
                if (bytes.hasRemaining() && !channel.isBlocking()) {
                    return false;
                }
            }
        } finally {
            bytes.limit(end);
        }
        return true;
    }

    @Override
    public boolean isLittle(int bytes) {
        return true;
    }

    @Override
    public void endOutput() {
        // TCP says it
    }

    @Override
    public InputStream input() throws IOException {
        return channel.socket().getInputStream();
    }

    @Override
    public int skip() throws IOException {
        return channel.read(ignored.clear());
    }

    @Override
    public String contradiction(String id) {
        return null;
    }
}
