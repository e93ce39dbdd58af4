package sensornet.monitor.notify.channel;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import sensornet.base.HttpResponseStream;
import sensornet.base.json.JsonReader;
import sensornet.monitor.notify.delivery.SendProblem;
import sensornet.monitor.notify.delivery.SendResult;

/** One HTTP request with a deadline and a reply size limit. It follows no redirects, which could leak a secret to another host. */
final class WebCall {
    private static final int TIMEOUT_MS = 10_000;
    /** The reply size limit. It is large because Telegram echoes the whole message, with six bytes for each non-ASCII character. */
    private static final int MAX_REPLY_BYTES = 64 * 1024;
    /** The 4xx statuses that are temporary: Request Timeout, Too Early and Too Many Requests. */
    private static final Set<Integer> TRY_LATER = Set.of(408, 425, 429);

    final URI uri;
    final Map<String, String> headers = new LinkedHashMap<>();
    /** The request body, or null if there is none. */
    final String body;
    private String method;

    /**
     * @param retryAfterMs the delay that the server asks for before a retry, or 0 if it gave none
     * @param dateMs the server's time, in milliseconds since 1970
     */
    record Reply(int status, long retryAfterMs, String body, long dateMs) {

        /** Reads the response. The status counts even if the body is truncated, because the server has already received the message. */
        static Reply of(HttpResponseStream response) {
            ByteArrayOutputStream body = new ByteArrayOutputStream();
            try {
                for (int c = response.read(); c >= 0 && body.size() < MAX_REPLY_BYTES; c = response.read()) {
                    body.write(c);
                }
            } catch (IOException e) {
                // Use the part of the body that has arrived.
            }
            return new Reply(response.status(), ResponseTimes.retryAfterMs(response), body.toString(UTF_8), ResponseTimes.dateMs(response));
        }

        /** Returns the body as a JSON object, or an empty map if it is not one. */
        Map<?, ?> json() {
            return object(body);
        }

        /** Classifies the HTTP status as a success, a temporary failure or a permanent refusal. */
        SendResult result(String detail) {
            if (status / 100 == 2) {
                return SendResult.SENT;
            }
            SendProblem problem = problem(status / 100 == 3 ? "a redirect; give the final URL" : detail);
            boolean isTemporary = status >= 500 || TRY_LATER.contains(status) || retryAfterMs > 0;
            return isTemporary ? SendResult.failed(problem, retryAfterMs) : SendResult.refused(problem);
        }

        /**
         * Returns whether the server was reached but declined a connection check's request, because it is busy or is a relay that accepts
         * only POST. The check usually passes then. Status 404 is not included, because it indicates a wrong address.
         */
        boolean declinesCheck() {
            return status == 405 || status == 429 || status == 501;
        }

        SendProblem problem(String detail) {
            return SendProblem.of(SendProblem.Reason.ofHttpStatus(status), "HTTP " + status + (detail.isEmpty() ? "" : ", " + detail));
        }
    }

    WebCall(URI uri, String contentType, String body) {
        this.uri = uri;
        this.body = body;
        method = body == null ? "GET" : "POST";
        header("Content-Type", contentType);
    }

    /** Parses a JSON object, or returns an empty map for any other text. */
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

    /** Sets a header, unless the value is empty. */
    WebCall header(String name, String value) {
        if (!value.isEmpty()) {
            headers.put(name, value);
        }
        return this;
    }

    /** Returns the {@code Authorization} value for basic authentication, or "" if the user and the password are both empty. */
    static String basic(String user, String password) {
        return (user + password).isEmpty() ? "" : "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
    }

    SendResult send(Function<Reply, SendResult> toResult) {
        return send(toResult, TIMEOUT_MS);
    }

    SendResult send(Function<Reply, SendResult> toResult, int limitMs) {
        try (WebConnection connection = WebConnection.open(uri, System.getenv(), limitMs)) {
            return toResult.apply(Reply.of(connection.exchange(method, headers, body)));
        } catch (IOException e) {
            return SendResult.failed(Problems.of(e));
        }
    }

    /**
     * Tests the connection, including TLS, without sending a request, which might sound a siren or count as a ping. A proxy for plain HTTP
     * contacts the server only when it gets a request, so in that case an OPTIONS request goes to an unrelated path.
     */
    SendResult testConnection() {
        try (WebConnection connection = WebConnection.open(uri.resolve("/.well-known/sensornet"), System.getenv(), TIMEOUT_MS)) {
            int status = connection.isForwarded() ? connection.exchange("OPTIONS", Map.of(), null).status() : 0;
            return status == 407 || status >= 502 ? SendResult.failed("through the proxy, HTTP " + status) : SendResult.SENT;
        } catch (IOException e) {
            return SendResult.failed(Problems.of(e));
        }
    }

    /** Opens the connection without sending the request, for callers that read the response as a stream. */
    WebConnection connect() throws IOException {
        return WebConnection.open(uri, System.getenv(), TIMEOUT_MS);
    }
}
