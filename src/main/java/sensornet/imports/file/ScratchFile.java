package sensornet.imports.file;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;

/** A temporary file that is appended to and read at any place. The system removes it however the process ends. Not thread-safe. */
public final class ScratchFile implements Closeable {
    private static final int BUFFER = 32 << 10;

    private final FileChannel channel;
    private final DataOutputStream out = new DataOutputStream(new BufferedOutputStream(new Appender(), BUFFER));

    public ScratchFile() throws IOException {
        try {
            channel = FileChannel.open(Files.createTempFile("sensornet-import", ".tmp"), StandardOpenOption.READ, StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
        } catch (IOException e) {
            throw noRoom(e);
        }
    }

    private static IOException noRoom(IOException cause) {
        return new IOException("cannot write a temporary file in " + System.getProperty("java.io.tmpdir") + " (" + cause.getMessage()
                + "): free space there, or choose another place with java -Djava.io.tmpdir=DIR", cause);
    }

    public DataOutputStream out() {
        return out;
    }

    /** Appends a text of any length. */
    public void write(String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    /** Reads what {@link #write} wrote. */
    public static String text(DataInputStream in) throws IOException {
        byte[] bytes = new byte[in.readInt()];
        in.readFully(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** Writes out what is buffered, and returns the length. */
    public long end() throws IOException {
        out.flush();
        return channel.position();
    }

    /** Reads from that place on, up to {@link #end}. Closing the stream leaves the file open. */
    public DataInputStream from(long start) {
        return new DataInputStream(new BufferedInputStream(new Reader(start), BUFFER));
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    private final class Appender extends OutputStream {
        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            try {
                for (ByteBuffer rest = ByteBuffer.wrap(bytes, from, length); rest.hasRemaining();) {
                    channel.write(rest);
                }
            } catch (IOException e) {
                throw noRoom(e);
            }
        }
    }

    private final class Reader extends InputStream {
        private long at;

        Reader(long start) {
            at = start;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] bytes, int from, int length) throws IOException {
            int n = channel.read(ByteBuffer.wrap(bytes, from, length), at);
            at += Math.max(0, n);
            return n;
        }
    }
}
