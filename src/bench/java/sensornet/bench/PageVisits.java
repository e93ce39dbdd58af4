package sensornet.bench;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/** Fetches the page and the files that it links and imports, as a browser with a cache does. */
final class PageVisits {
    private static final Pattern LINK = Pattern.compile("(?:src=|href=|from |import )['\"]([\\w./]+\\.(?:js|css|svg))['\"]");
    private static final int STATUS_LINE_BYTES = 29;

    private final HttpClient http;
    private final URI peer;
    private final String token;
    private final List<String> paths = new ArrayList<>(List.of("/"));
    private final Map<String, String> tags = new HashMap<>();

    PageVisits(HttpClient http, URI peer, String token) {
        this.http = http;
        this.peer = peer;
        this.token = token;
    }

    /** The bytes of all answers, with their headers. */
    long visit() throws IOException, InterruptedException {
        long bytes = 0;
        for (int i = 0; i < paths.size(); i++) {
            String path = paths.get(i);
            HttpResponse<byte[]> answer = get(path);
            answer.headers().firstValue("ETag").ifPresent(tag -> tags.put(path, tag));
            List<String> linked = LINK.matcher(text(answer)).results()
                    .map(link -> peer.resolve(path).resolve(link.group(1)).getPath()).distinct().toList();
            paths.addAll(linked.stream().filter(link -> !paths.contains(link)).toList());
            bytes += STATUS_LINE_BYTES + answer.body().length;
            for (Map.Entry<String, List<String>> header : answer.headers().map().entrySet()) {
                bytes += (header.getKey() + ": " + String.join(", ", header.getValue()) + "\r\n").length();
            }
        }
        return bytes;
    }

    private HttpResponse<byte[]> get(String path) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(peer.resolve(path)).timeout(Duration.ofSeconds(AlarmPeers.PATIENCE_SECONDS))
                .header("Authorization", "Bearer " + token).header("Accept-Encoding", "gzip, deflate");
        if (tags.containsKey(path)) {
            request.header("If-None-Match", tags.get(path));
        }
        HttpResponse<byte[]> answer = http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        if (answer.statusCode() != 200 && answer.statusCode() != 304) {
            throw new IllegalStateException(path + " got " + answer.statusCode());
        }
        return answer;
    }

    private static String text(HttpResponse<byte[]> answer) throws IOException {
        InputStream body = new ByteArrayInputStream(answer.body());
        try (InputStream in = answer.headers().firstValue("Content-Encoding").isPresent() ? new GZIPInputStream(body) : body) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
