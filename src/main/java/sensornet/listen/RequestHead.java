package sensornet.listen;

import java.util.Locale;
import java.util.Map;

/**
 * What stands in front of the body of a request.
 *
 * @param path decoded, without a slash at its end
 * @param query as it was sent
 * @param headers by their names in lower case
 */
record RequestHead(String method, String path, String query, boolean isHttp10, Map<String, String> headers) {
    /** "" if it is not there. */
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
