package sensornet.http;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.GZIPOutputStream;

/** Serves the dashboard's static files. They contain no user data, so a browser may cache them if it revalidates at each visit. */
final class PageFiles {
    private static final Map<String, String> TYPES = Map.of("html", "text/html; charset=utf-8", "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8", "svg", "image/svg+xml", "png", "image/png");
    /** Matches valid file paths. It allows one folder and no "..", which prevents path traversal. */
    private static final Pattern NAMES = Pattern.compile("(/[a-z]{1,16})?/(\\w{1,32}\\.){1,3}(html|js|css|svg|png)");
    /** Matches an Accept-Encoding entry that allows gzip, which {@code gzip;q=0} does not. */
    private static final Pattern GZIP = Pattern.compile("gzip(\\s*;\\s*q=(1|0\\.0*[1-9]).*)?", Pattern.CASE_INSENSITIVE);
    /** The index page is never cached, because its URL and its cookie may contain a token. */
    private static final String INDEX = "/index.html";

    private PageFiles() {
    }

    static void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String file = path.equals("/") ? INDEX : path;
        try (InputStream in = NAMES.matcher(file).matches() ? PageFiles.class.getResourceAsStream("/page" + file) : null) {
            if (in == null) {
                Answers.text(exchange, 404, "not found: valid paths are"
                        + " /, /status, /sensors, /history, /query, /readings, /metrics, /healthz,"
                        + " /readyz, /findings, /alarms, /logbook, /catalog, /export, /report\n");
            } else {
                send(exchange, file, in.readAllBytes());
            }
        }
    }

    private static void send(HttpExchange exchange, String file, byte[] content) throws IOException {
        Headers headers = exchange.getResponseHeaders();
        String tag = tagOf(content);
        if (!file.equals(INDEX)) {
            headers.set("ETag", tag);
            headers.set("Cache-Control", "private, no-cache");
            headers.set("Vary", "Accept-Encoding");
        }
        String type = TYPES.get(file.substring(file.lastIndexOf('.') + 1));
        if (headerValues(exchange, "If-None-Match").anyMatch(tag::equals)) {
            headers.remove("Content-Security-Policy"); // The browser has cached this header, which would be more than half of the response.
            exchange.sendResponseHeaders(304, -1);
        } else if (headerValues(exchange, "Accept-Encoding").anyMatch(GZIP.asMatchPredicate())) {
            headers.set("Content-Encoding", "gzip");
            Answers.send(exchange, 200, type, compress(content));
        } else {
            Answers.send(exchange, 200, type, content);
        }
    }

    /**
     * Returns an ETag computed from the content, because the group's name may resolve to hosts with different releases. The tag is weak,
     * since the plain and gzip encodings share it.
     */
    private static String tagOf(byte[] content) {
        CRC32 sum = new CRC32();
        sum.update(content);
        return "W/\"" + content.length + "-" + Long.toHexString(sum.getValue()) + "\"";
    }

    private static Stream<String> headerValues(HttpExchange exchange, String header) {
        List<String> lines = exchange.getRequestHeaders().get(header);
        return lines == null ? Stream.empty() : Stream.of(String.join(",", lines).split(",")).map(String::strip);
    }

    private static byte[] compress(byte[] content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            out.write(content);
        }
        return bytes.toByteArray();
    }
}
