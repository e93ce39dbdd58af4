package sensornet.sensor.listen;

import java.nio.charset.StandardCharsets;
import java.util.Map;

/** An HTTP response to a device. */
record DeviceAnswer(int status, String type, String body) {
    static final DeviceAnswer NO_CONTENT = text(204, "");

    private static final Map<Integer, String> PHRASES = Map.ofEntries(Map.entry(200, "OK"), Map.entry(204, "No Content"),
            Map.entry(400, "Bad Request"), Map.entry(401, "Unauthorized"), Map.entry(403, "Forbidden"), Map.entry(404, "Not Found"),
            Map.entry(405, "Method Not Allowed"), Map.entry(408, "Request Timeout"), Map.entry(411, "Length Required"),
            Map.entry(413, "Content Too Large"), Map.entry(415, "Unsupported Media Type"),
            Map.entry(431, "Request Header Fields Too Large"), Map.entry(500, "Internal Server Error"),
            Map.entry(503, "Service Unavailable"));

    static DeviceAnswer text(int status, String line) {
        return new DeviceAnswer(status, "text/plain; charset=utf-8", line + "\n");
    }

    static DeviceAnswer json(int status, String json) {
        return new DeviceAnswer(status, "application/json", json + "\n");
    }

    /** Encodes the response for a single write, because small clients use only what their first read returns. */
    byte[] bytes(boolean withBody, boolean keepAlive) {
        StringBuilder text = new StringBuilder(256).append("HTTP/1.1 ").append(status).append(' ').append(PHRASES.get(status));
        text.append("\r\nX-Influxdb-Version: 1.8-sensornet"); // InfluxDB clients expect this header in the response to /ping.
        text.append(keepAlive ? "\r\nConnection: keep-alive" : "\r\nConnection: close");
        text.append(switch (status) {
            case 401 -> "\r\nWWW-Authenticate: Basic realm=\"sensornet\"";
            case 405 -> "\r\nAllow: POST, PUT";
            case 503 -> "\r\nRetry-After: 5";
            default -> "";
        });
        if (status != 204) {
            text.append("\r\nContent-Type: ").append(type).append("\r\nX-Content-Type-Options: nosniff\r\nCache-Control: no-store")
                    .append("\r\nContent-Length: ").append(body.getBytes(StandardCharsets.UTF_8).length);
        }
        return text.append("\r\n\r\n").append(withBody && status != 204 ? body : "").toString().getBytes(StandardCharsets.UTF_8);
    }
}
