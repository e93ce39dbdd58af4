package sensornet.replication.store.disk;

import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;

/** The content of a gzip file, to be read once from its beginning to its end. */
public final class Unpacked extends ReadOnlyFile {
    private static final int BLOCK = 64 * 1024;
    private final DiskFile packed;
    private final GZIPInputStream content;

    /** @param packed is closed with this file, or at once if its gzip header cannot be read */
    public Unpacked(DiskFile packed) throws IOException {
        this.packed = packed;
        try {
            content = unpack(packed);
        } catch (IOException e) {
            packed.close();
            throw e;
        }
    }

    private static GZIPInputStream unpack(DiskFile packed) throws IOException {
        return new GZIPInputStream(new InputStream() {
            private long at;

            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] buf, int off, int len) throws IOException {
                int n = packed.read(at, buf, off, len);
                at += Math.max(0, n);
                return n;
            }

            /** Without this, GZIPInputStream takes the first member for the last. */
            @Override
            public int available() throws IOException {
                return (int) Math.min(Integer.MAX_VALUE, packed.size() - at);
            }
        }, BLOCK);
    }

    /** Unknown, but there is a limit to the size of any buffer for it. */
    @Override
    public long size() {
        return Long.MAX_VALUE / 2;
    }

    /** @param pos is where the last call ended */
    @Override
    public int read(long pos, byte[] buf, int off, int len) throws IOException {
        int n = content.readNBytes(buf, off, len); // all of it, so that damage shows as early as it can
        return n == 0 && len > 0 ? -1 : n;
    }

    @Override
    public void close() throws IOException {
        packed.close();
    }
}
