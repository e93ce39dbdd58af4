package sensornet.client;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** Reads the lines of an answer. Their length is bounded, because a stranger may send one that never ends. Not thread-safe. */
final class AnswerLines {
    /** Longer than any line of a peer. */
    private static final int MOST_LINE = 64 * 1024;

    private final InputStream in;
    private final byte[] buf = new byte[2 * MOST_LINE];
    private int from;
    private int to;

    AnswerLines(InputStream in) {
        this.in = in;
    }

    /** Whether more has already arrived. */
    boolean isReady() throws IOException {
        return from < to || in.available() > 0;
    }

    /**
     * The next line without its end; null if no whole line is left.
     *
     * @throws IOException no peer sends this
     */
    String next() throws IOException {
        for (int at = from; ; at++) {
            if (at == to) {
                if (to - from >= MOST_LINE) {
                    throw new IOException("a line is longer than " + MOST_LINE + " bytes");
                }
                System.arraycopy(buf, from, buf, 0, to - from);
                to -= from;
                at -= from;
                from = 0;
                int n = in.read(buf, to, buf.length - to);
                if (n < 0) {
                    return null;
                }
                to += n;
            }
            if (buf[at] == '\n') {
                String line = new String(buf, from, at - from, StandardCharsets.ISO_8859_1);
                from = at + 1;
                return line;
            }
        }
    }
}
