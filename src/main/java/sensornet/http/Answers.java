package sensornet.http;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** What all HTTP answers have in common. */
final class Answers {
    /** Content from this peer only, and no inline scripts. Of other hosts the page may only ask whether they live, to move there. */
    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:;"
            + " manifest-src 'self';"
            + " connect-src 'self' http://*:*/healthz https://*:*/healthz; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
    /** Addresses, localhost and this host's names only: another web site could point its own DNS name at 127.0.0.1, and read this page. */
    private static final Pattern HOST = Pattern.compile(
            "((localhost|\\d{1,3}(\\.\\d{1,3}){3})\\.?|\\[[0-9a-f:.]{2,45}])(:\\d{0,5})?", Pattern.CASE_INSENSITIVE);
    private static final int MOST_QUERY = 2_000;
    /** These may name thousands of sensors. */
    private static final Pattern LONG_QUERIES = Pattern.compile("/(export|report)/?");
    private static final int MOST_LONG_QUERY = 64 * 1024;

    private Answers() {
    }

    /**
     * Whether to continue; otherwise the request was answered here.
     *
     * @param anyName whether any host name is allowed: only if clients must authenticate
     * @param isChange whether it is a POST to a path that takes one
     */
    static boolean isAllowed(HttpExchange exchange, boolean anyName, boolean isChange) throws IOException {
        Headers headers = exchange.getResponseHeaders();
        headers.set("Content-Security-Policy", POLICY);
        headers.set("X-Content-Type-Options", "nosniff");
        headers.set("Referrer-Policy", "no-referrer");
        headers.set("Cache-Control", "no-store");
        String host = exchange.getRequestHeaders().getFirst("Host");
        if (!isChange && !exchange.getRequestMethod().equals("GET") && !isHead(exchange)) {
            headers.set("Allow", "GET, HEAD");
            text(exchange, 405, "only GET and HEAD are allowed\n");
        } else if (!anyName && (host == null || !HOST.matcher(host).matches() && !OwnNames.include(host))) {
            text(exchange, 403, "this host name is not allowed: use the IP address, localhost, or the host's own name\n");
        } else if (exchange.getRequestURI().toString().length()
                > (LONG_QUERIES.matcher(exchange.getRequestURI().getPath()).matches() ? MOST_LONG_QUERY : MOST_QUERY)) {
            text(exchange, 414, "the URL is too long\n");
        } else {
            return true;
        }
        return false;
    }

    static void text(HttpExchange exchange, int status, String text) throws IOException {
        send(exchange, status, "text/plain; charset=utf-8", text.getBytes(StandardCharsets.UTF_8));
    }

    /** Refuses for a reason that passes. The commands ask another peer then, or this one again. */
    static void busy(HttpExchange exchange, String why) throws IOException {
        exchange.getResponseHeaders().remove("Content-Disposition"); // a browser has to show the reason, not save it
        exchange.getResponseHeaders().set("Retry-After", "5");
        text(exchange, 503, why + ": try again in a moment\n");
    }

    static void json(HttpExchange exchange, String text) throws IOException {
        send(exchange, 200, "application/json", text.getBytes(StandardCharsets.UTF_8));
    }

    static boolean isHead(HttpExchange exchange) {
        return exchange.getRequestMethod().equals("HEAD");
    }

    static void send(HttpExchange exchange, int status, String type, byte[] body) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", type);
        if (isHead(exchange)) {
            head(exchange, status, "Content-Length", Integer.toString(body.length));
            return;
        }
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        try (OutputStream out = exchange.getResponseBody()) {
            out.write(body);
        }
    }

    /**
     * Begins an answer of unknown length.
     *
     * @return false for a HEAD request, which is then complete
     */
    static boolean begin(HttpExchange exchange, String type) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", type);
        if (isHead(exchange)) {
            head(exchange, 200, "Transfer-Encoding", "chunked");
            return false;
        }
        exchange.sendResponseHeaders(200, 0);
        // Java 25 holds the headers back until the first flush, so the client of a quiet stream would wait for them.
        exchange.getResponseBody().flush();
        return true;
    }

    /** The JDK does not write the length of a body that is not sent, and prints a warning if it is given one. */
    private static void head(HttpExchange exchange, int status, String length, String value) throws IOException {
        exchange.getResponseHeaders().set(length, value);
        exchange.sendResponseHeaders(status, -1);
    }
}
