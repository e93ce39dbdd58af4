package sensornet.notify.channel;

import java.io.IOException;
import java.io.InputStream;
import java.time.DateTimeException;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads an HTTP/1 response. The constructor reads the head, which is the status line and the headers, and the caller then reads the body
 * from this stream.
 *
 * <p>This class never reads ahead. When a proxy has answered a {@code CONNECT} request, the next bytes on the same socket belong to the TLS
 * handshake with the server, and must be left for the TLS code to read.
 */
final class WebResponse extends InputStream {
    private static final Pattern STATUS = Pattern.compile("(?s)HTTP/\\d(?:\\.\\d)? +([1-9]\\d\\d)(?: .*)?");
    private static final int MAX_HEAD = 128 * 1024;

    final int status;
    private final InputStream in;
    private final Map<String, String> headers = new HashMap<>();
    private boolean hasMoreChunks;
    /** Bytes of the body, or of the present chunk. */
    private long left;
    /** Bytes that the head, or the head of a chunk, may still have. */
    private int room = MAX_HEAD;

    WebResponse(InputStream in) throws IOException {
        this.in = in;
        int code = head();
        while (code < 200) {
            code = head();
        }
        status = code;
        boolean empty = status == 204 || status == 304;
        hasMoreChunks = !empty && header("transfer-encoding").equalsIgnoreCase("chunked");
        left = empty || hasMoreChunks ? 0 : contentLength();
    }

    /** Without the header, the body lasts until the connection ends. */
    private long contentLength() {
        String length = header("content-length");
        return length.matches("\\d{1,18}") ? Long.parseLong(length) : Long.MAX_VALUE;
    }

    private int head() throws IOException {
        Matcher first = STATUS.matcher(line());
        if (!first.matches()) {
            throw new IOException("no HTTP");
        }
        headers.clear();
        for (String line = line(); !line.isEmpty(); line = line()) {
            int colon = line.indexOf(':');
            headers.put(line.substring(0, Math.max(0, colon)).toLowerCase(Locale.ROOT), line.substring(colon + 1).strip());
        }
        return Integer.parseInt(first.group(1));
    }

    /** Empty at the end of the stream: a small device may close right after its status. */
    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int c = in.read(); c >= 0 && c != '\n'; c = in.read()) {
            if (--room < 0) {
                throw new IOException("the head is too long");
            }
            line.append((char) c);
        }
        return line.toString().strip();
    }

    private String header(String name) {
        return headers.getOrDefault(name, "");
    }

    /** The server's time, or ours if it gives none. */
    long dateMs() {
        return date("date", System.currentTimeMillis());
    }

    /** 0 if the server names no time. A date is compared with the server's own, since our clock may be wrong. */
    long retryAfterMs() {
        String value = header("retry-after");
        return value.matches("\\d{1,12}") ? Long.parseLong(value) * 1_000 : Math.max(0, date("retry-after", 0) - dateMs());
    }

    private long date(String name, long otherwise) {
        try {
            return header(name).isEmpty() ? otherwise
                    : ZonedDateTime.parse(header(name), DateTimeFormatter.RFC_1123_DATE_TIME).toInstant().toEpochMilli();
        } catch (DateTimeException e) {
            return otherwise;
        }
    }

    @Override
    public int read() throws IOException {
        if (left == 0 && hasMoreChunks) {
            room = MAX_HEAD;
            String line = line();
            String size = (line.isEmpty() ? line() : line).split(";", -1)[0].strip();
            if (!size.matches("\\p{XDigit}{1,15}")) {
                throw new IOException("no chunk");
            }
            left = Long.parseLong(size, 16);
            hasMoreChunks = left > 0;
        }
        if (left == 0) {
            return -1;
        }
        left--;
        return in.read();
    }
}
