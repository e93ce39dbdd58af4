package sensornet.notify.channel;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import sensornet.json.JsonReader;
import sensornet.notify.delivery.SendResult;

/** One HTTP request with a deadline and a bounded answer. It follows no redirect, which could carry a secret to another host. */
final class WebCall {
    private static final int LIMIT_MS = 10_000;
    /** Telegram repeats the whole message in its answer, with six bytes for each letter outside ASCII. */
    private static final int MAX_ANSWER = 64 * 1024;
    /** Request Timeout, Too Early and Too Many Requests. Any other 4xx will come again. */
    private static final Set<Integer> TRY_LATER = Set.of(408, 425, 429);

    final URI uri;
    final Map<String, String> headers = new LinkedHashMap<>();
    /** Null for a GET. */
    final String body;
    private String method;
    private Map<String, String> environment = System.getenv();

    /**
     * @param retryAfterMs 0 if the server named no time
     * @param dateMs the server's time
     */
    record Reply(int status, long retryAfterMs, String body, long dateMs) {

        /** The status stands even if the body breaks off: the receiver has the message. */
        static Reply of(WebResponse response) {
            ByteArrayOutputStream body = new ByteArrayOutputStream();
            try {
                for (int c = response.read(); c >= 0 && body.size() < MAX_ANSWER; c = response.read()) {
                    body.write(c);
                }
            } catch (IOException e) {
                // What has come is judged.
            }
            return new Reply(response.status, response.retryAfterMs(), body.toString(UTF_8), response.dateMs());
        }

        /** The members of the body; none if it is no JSON object. */
        Map<?, ?> json() {
            return object(body);
        }

        /** The usual meaning of the status. */
        SendResult result(String detail) {
            if (status / 100 == 2) {
                return SendResult.SENT;
            }
            String problem = problem(status / 100 == 3 ? "a redirect; give the final URL" : detail);
            boolean passing = status >= 500 || TRY_LATER.contains(status) || retryAfterMs > 0;
            return passing ? SendResult.failed(problem, retryAfterMs) : SendResult.refused(problem);
        }

        /**
         * Whether the server was reached, and only declines the question of a connection check: a relay may take only POST, or the server
         * is busy. That does not fail the check. A wrong address gets 404, which does.
         */
        boolean declinesQuestion() {
            return status == 405 || status == 429 || status == 501;
        }

        String problem(String detail) {
            return "HTTP " + status + (detail.isEmpty() ? "" : ", " + detail);
        }
    }

    WebCall(URI uri, String contentType, String body) {
        this.uri = uri;
        this.body = body;
        method = body == null ? "GET" : "POST";
        header("Content-Type", contentType);
    }

    /** The members of a JSON object; none for any other text. */
    static Map<?, ?> object(String json) {
        try {
            return JsonReader.read(json, Double::valueOf) instanceof Map<?, ?> members ? members : Map.of();
        } catch (IllegalArgumentException e) {
            return Map.of();
        }
    }

    WebCall method(String other) {
        method = other;
        return this;
    }

    /** Where it looks for a proxy. */
    WebCall environment(Map<String, String> variables) {
        environment = variables;
        return this;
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
        try (WebConnection connection = WebConnection.open(uri, environment, limitMs)) {
            return judge.apply(Reply.of(connection.exchange(method, headers, body)));
        } catch (IOException e) {
            return SendResult.failed(Problems.of(e));
        }
    }

    /**
     * Connects, with TLS if the URL has it, and asks nothing: any request might sound a siren, or count as a ping. Only a proxy for plain
     * HTTP needs one to try the server, and gets it for another path.
     */
    SendResult reach() {
        try (WebConnection connection = WebConnection.open(uri.resolve("/.well-known/sensornet"), environment, LIMIT_MS)) {
            int status = connection.isForwarded() ? connection.exchange("OPTIONS", Map.of(), null).status : 0;
            return status == 407 || status >= 502 ? SendResult.failed("through the proxy, HTTP " + status) : SendResult.SENT;
        } catch (IOException e) {
            return SendResult.failed(Problems.of(e));
        }
    }

    /** For a caller that reads the response as a stream. */
    WebConnection connect() throws IOException {
        return WebConnection.open(uri, environment, LIMIT_MS);
    }
}
