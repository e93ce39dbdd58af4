package sensornet.status;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import sensornet.tls.Tls;

/** @deprecated the class of release 0.2.0; use {@link sensornet.client.HttpText} */
@Deprecated
public final class HttpText {
    private static final int MOST_BYTES = 16 << 20;

    private final sensornet.client.HttpText client;

    public record Said(String peer, String text, IOException failure) {
    }

    public static final class TokenNeeded extends IOException {
        private static final long serialVersionUID = 1;

        public TokenNeeded(String message) {
            super(message);
        }
    }

    public static final class Stream implements Closeable {
        private final sensornet.client.HttpText.Stream stream;

        private Stream(sensornet.client.HttpText.Stream stream) {
            this.stream = stream;
        }

        public InputStream body() {
            return stream.body();
        }

        @Override
        public void close() throws IOException {
            stream.close();
        }
    }

    public HttpText(Tls tls) {
        client = new sensornet.client.HttpText(tls);
    }

    public sensornet.client.HttpText client() {
        return client;
    }

    public static String url(String peer) {
        return sensornet.client.HttpText.url(peer);
    }

    public String get(String peer, String path, int limitMs) throws IOException {
        return get(peer, path, limitMs, MOST_BYTES);
    }

    public String get(String peer, String path, int limitMs, int mostBytes) throws IOException {
        try {
            return client.get(peer, path, limitMs, mostBytes);
        } catch (IOException e) {
            throw asBefore(e);
        }
    }

    public List<Said> getAll(List<String> peers, String path, int eachMs, long allMs, int mostBytes) throws InterruptedException {
        return client.getAll(peers, path, eachMs, allMs, mostBytes).stream()
                .map(said -> new Said(said.peer(), said.text(), asBefore(said.failure()))).toList();
    }

    public Stream open(String peer, String path, int limitMs) throws IOException {
        try {
            return new Stream(client.open(peer, path, limitMs));
        } catch (IOException e) {
            throw asBefore(e);
        }
    }

    static IOException asBefore(IOException e) {
        return e instanceof sensornet.client.HttpText.TokenNeeded ? new TokenNeeded(e.getMessage()) : e;
    }
}
