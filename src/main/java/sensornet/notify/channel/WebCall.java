package sensornet.notify.channel;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpRetryException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import sensornet.base.Fuse;
import sensornet.base.Threads;
import sensornet.json.JsonReader;
import sensornet.notify.delivery.SendResult;

/** One HTTP request with a deadline and a bounded answer. It follows no redirect, which could carry a secret to another host. */
final class WebCall {
    private static final int LIMIT_MS = 10_000;
    /** Telegram repeats the whole message in its answer, with six bytes for each letter outside ASCII. */
    private static final int MAX_ANSWER = 64 * 1024;

    final URI uri;
    final Map<String, String> headers = new LinkedHashMap<>();
    /** Null for a GET. */
    final String body;

    /** @param retryAfterMs 0 if the server named no time */
    record Reply(int status, long retryAfterMs, String body) {

        /** The members of the body; none if it is no JSON object. */
        Map<?, ?> json() {
            try {
                return JsonReader.read(body, Double::valueOf) instanceof Map<?, ?> members ? members : Map.of();
            } catch (IllegalArgumentException e) {
                return Map.of();
            }
        }

        /** The usual meaning of the status. */
        SendResult result(String detail) {
            if (status / 100 == 2) {
                return SendResult.SENT;
            }
            String problem = problem(status / 100 == 3 ? "a redirect; give the final URL" : detail);
            boolean passing = status >= 500 || status == 408 || status == 425 || status == 429 || retryAfterMs > 0;
            return passing ? SendResult.failed(problem, retryAfterMs) : SendResult.refused(problem);
        }

        String problem(String detail) {
            return "HTTP " + status + (detail.isEmpty() ? "" : ", " + detail);
        }
    }

    WebCall(URI uri, String contentType, String body) {
        this.uri = uri;
        this.body = body;
        header("Content-Type", contentType);
    }

    /** An empty value sets nothing. */
    WebCall header(String name, String value) {
        if (!value.isEmpty()) {
            headers.put(name, value);
        }
        return this;
    }

    /** The value of {@code Authorization}; empty without a login. */
    static String basic(String user, String password) {
        return (user + password).isEmpty() ? "" : "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
    }

    SendResult send(Function<Reply, SendResult> judge) {
        return send(judge, LIMIT_MS);
    }

    SendResult send(Function<Reply, SendResult> judge, int limitMs) {
        long deadline = System.nanoTime() + limitMs * 1_000_000L;
        try {
            HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
            // disconnect() may wait for the reader, and a fuse must not block.
            Fuse fuse = Fuse.lit(() -> Threads.start("notify-abort", connection::disconnect), deadline);
            try {
                return judge.apply(exchange(connection, limitMs, deadline));
            } finally {
                fuse.close();
                connection.disconnect();
            }
        } catch (IOException e) {
            return SendResult.failed(System.nanoTime() - deadline >= 0 ? Problems.TIMEOUT : Problems.of(e));
        }
    }

    private Reply exchange(HttpURLConnection connection, int limitMs, long deadline) throws IOException {
        connection.setConnectTimeout(limitMs);
        connection.setReadTimeout(limitMs);
        connection.setInstanceFollowRedirects(false);
        connection.setRequestProperty("User-Agent", "Sensornet");
        connection.setRequestProperty("Accept", "*/*");
        // No "Connection: close": unless the server repeats it, Java keeps the connection and sends the next message into a closing one.
        headers.forEach(connection::setRequestProperty);
        if (body != null) {
            byte[] bytes = body.getBytes(UTF_8);
            connection.setDoOutput(true);
            // Without this, Java silently repeats a POST whose answer was lost.
            connection.setFixedLengthStreamingMode(bytes.length);
            try (OutputStream out = connection.getOutputStream()) {
                out.write(bytes);
            }
        }
        try {
            int status = connection.getResponseCode();
            if (status < 200) {
                throw new IOException("no HTTP");
            }
            return new Reply(status, retryAfterMs(connection), read(connection, status, deadline));
        } catch (HttpRetryException e) {
            return new Reply(e.responseCode(), 0, "");
        }
    }

    /** The status stands even if the body breaks off: the receiver has the message. */
    private static String read(HttpURLConnection connection, int status, long deadline) {
        byte[] bytes = new byte[MAX_ANSWER];
        int length = 0;
        try (InputStream in = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            for (int n = 0; in != null && n >= 0 && length < bytes.length && System.nanoTime() - deadline < 0; ) {
                n = in.read(bytes, length, bytes.length - length);
                length += Math.max(0, n);
            }
        } catch (IOException e) {
            return "";
        }
        return new String(bytes, 0, length, UTF_8);
    }

    /** A date is compared with the server's own, since our clock may be wrong. */
    private static long retryAfterMs(HttpURLConnection connection) {
        String value = connection.getHeaderField("Retry-After");
        if (value == null) {
            return 0;
        }
        if (value.strip().matches("\\d{1,12}")) {
            return Long.parseLong(value.strip()) * 1_000;
        }
        long now = connection.getDate() > 0 ? connection.getDate() : System.currentTimeMillis();
        return Math.max(0, connection.getHeaderFieldDate("Retry-After", now) - now);
    }
}
