package sensornet.client;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/**
 * The answer to one request, read from a socket: the status, then the body as a stream. A stranger may answer, so the head is
 * bounded, and redirects are not followed. An answer that is cut short ends with an exception and never looks complete. One
 * thread.
 */
final class HttpAnswer extends InputStream {
    private static final int MOST_HEAD = 16 * 1024;
    private static final int MOST_CHUNK_LINE = 256;

    private final InputStream in;
    private final int status;
    private final boolean chunked;
    /** Bytes left of the body or of this chunk; -1: up to the end of the stream. */
    private long left = -1;
    private boolean begun;

    /** @throws IOException it is not an HTTP answer */
    HttpAnswer(InputStream socket) throws IOException {
        in = new BufferedInputStream(socket, 16 * 1024);
        String first = line(MOST_HEAD);
        if (!first.matches("HTTP/1\\.[01] \\d{3}( .*)?")) {
            throw new IOException("its answer is not HTTP");
        }
        status = Integer.parseInt(first.substring(9, 12));
        int room = MOST_HEAD - first.length();
        boolean inChunks = false;
        for (String line = line(room); !line.isEmpty(); line = line(room)) {
            room -= line.length();
            String lower = line.toLowerCase(java.util.Locale.ROOT).replace(" ", "");
            inChunks |= lower.equals("transfer-encoding:chunked");
            if (lower.matches("content-length:\\d{1,18}")) {
                left = Long.parseLong(lower.substring(15));
            }
        }
        chunked = inChunks;
        if (chunked) {
            left = 0;
        }
    }

    int status() {
        return status;
    }

    private String line(int most) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int c = in.read(); c != '\n'; c = in.read()) {
            if (c < 0) {
                throw new EOFException("it closed the connection");
            }
            if (line.length() >= most) {
                throw new IOException("a line of its answer is too long");
            }
            line.append((char) c);
        }
        int end = line.length();
        return line.substring(0, end > 0 && line.charAt(end - 1) == '\r' ? end - 1 : end);
    }

    /** False at the end of the body. */
    private boolean hasMore() throws IOException {
        if (left == 0 && chunked) {
            if (begun) {
                line(MOST_CHUNK_LINE); // the end of the previous chunk
            }
            begun = true;
            String size = line(MOST_CHUNK_LINE).replaceAll("[; ].*", "");
            if (!size.matches("[0-9a-fA-F]{1,8}")) {
                throw new IOException("a chunk of its answer has no size");
            }
            left = Long.parseLong(size, 16);
            if (left == 0) {
                left = -2;
            }
        }
        return left == -1 || left > 0;
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (!hasMore()) {
            return -1;
        }
        int n = in.read(into, from, left < 0 ? length : (int) Math.min(length, left));
        if (left > 0) {
            if (n < 0) {
                throw new EOFException("the answer broke off");
            }
            left -= n;
        }
        return n;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int available() throws IOException {
        int there = in.available();
        // Between two chunks is a size, which does not belong to the body.
        return left > 0 ? (int) Math.min(left, there) : left == -1 ? there : left == 0 && there > 4 ? 1 : 0;
    }

    /** The whole body as text. */
    String text(int mostBytes) throws IOException {
        byte[] bytes = readNBytes(mostBytes);
        if (bytes.length == mostBytes && read() >= 0) {
            throw new IOException("its answer is longer than " + mostBytes + " bytes");
        }
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
