package sensornet.sensor.listen;

import java.util.Locale;
import java.util.Map;

/**
 * The request line and headers of an HTTP request.
 *
 * @param path the decoded path, without a trailing slash
 * @param query the raw query string, with one character for each byte
 * @param headers the header values, keyed by lower-case name
 */
record RequestHead(String method, String path, String query, boolean isHttp10, Map<String, String> headers) {
    /** Returns the value of the header with this lower-case name, or an empty string if it is absent. */
    String header(String name) {
        return headers.getOrDefault(name, "");
    }

    boolean keepsAlive() {
        String connection = header("connection").toLowerCase(Locale.ROOT);
        return isHttp10 ? connection.contains("keep-alive") : !connection.contains("close");
    }

    boolean hasLength() {
        return headers.containsKey("content-length") || headers.containsKey("transfer-encoding");
    }

    boolean hasBody() {
        return hasLength() && !header("content-length").equals("0");
    }
}
