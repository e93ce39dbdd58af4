package sensornet.sensor.imports.file;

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

/** An append-only temporary file that can be read from any offset. The OS deletes it even after a crash. Not thread-safe. */
public final class ScratchFile implements Closeable {
    private static final int BUFFER = 32 << 10;

    private final FileChannel channel;
    private final DataOutputStream out = new DataOutputStream(new Appender());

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
                + "): free up space there, or choose another directory with java -Djava.io.tmpdir=DIR", cause);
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

    /** Flushes the buffer, and returns the file's length in bytes. */
    public long end() throws IOException {
        out.flush();
        return channel.position();
    }

    /** Returns a stream that reads the flushed data from byte offset {@code start}. Closing the stream leaves the file open. */
    public DataInputStream from(long start) {
        return new DataInputStream(new Reader(start));
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    /** Has its own buffer, like {@link Reader}, because the JDK's buffered streams take a lock for each byte of a number. */
    private final class Appender extends OutputStream {
        private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER);

        @Override
        public void write(int b) throws IOException {
            makeRoom();
            buffer.put((byte) b);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            for (int done = 0; done < length;) {
                makeRoom();
                int n = Math.min(length - done, buffer.remaining());
                buffer.put(bytes, from + done, n);
                done += n;
            }
        }

        private void makeRoom() throws IOException {
            if (!buffer.hasRemaining()) {
                flush();
            }
        }

        @Override
        public void flush() throws IOException {
            buffer.flip();
            try {
                while (buffer.hasRemaining()) {
                    channel.write(buffer);
                }
            } catch (IOException e) {
                throw noRoom(e);
            } finally {
                buffer.compact();
            }
        }
    }

    private final class Reader extends InputStream {
        private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER).limit(0);
        private long at;

        Reader(long start) {
            at = start;
        }

        /** Refills the buffer if it is empty. Returns false at the end of the file. */
        private boolean fill() throws IOException {
            if (!buffer.hasRemaining()) {
                at += Math.max(0, channel.read(buffer.clear(), at));
                buffer.flip();
            }
            return buffer.hasRemaining();
        }

        @Override
        public int read() throws IOException {
            return fill() ? buffer.get() & 0xff : -1;
        }

        @Override
        public int read(byte[] bytes, int from, int length) throws IOException {
            if (length > 0 && !fill()) {
                return -1;
            }
            int n = Math.min(length, buffer.remaining());
            buffer.get(bytes, from, n);
            return n;
        }
    }
}
