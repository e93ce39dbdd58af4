package sensornet.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import sensornet.base.json.JsonReader;

/** Sends HTTP requests to a {@link PeerProcess}. */
public final class PeerHttp {
    /** Each client keeps its connection, and a peer takes only 64. */
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    private PeerHttp() {
    }

    public static int port(PeerProcess peer) {
        return Integer.parseInt(peer.httpAddress().replaceAll(".*:", ""));
    }

    public static Map<?, ?> status(PeerProcess peer) {
        return (Map<?, ?>) JsonReader.read(get(peer, "/status").substring(4));
    }

    /** Returns the status code, a space, and the body. */
    public static String get(PeerProcess peer, String path) {
        try {
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + peer.httpAddress() + path)).build();
            HttpResponse<String> response = CLIENT.send(request, HttpResponse.BodyHandlers.ofString());
            return response.statusCode() + " " + response.body();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new AssertionError("interrupted", e);
        }
    }
}
