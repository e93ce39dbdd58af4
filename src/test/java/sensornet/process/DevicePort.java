package sensornet.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import sensornet.FreePorts;

/** A peer of any release with the source {@code own=listen:PORT}. */
public record DevicePort(PeerProcess peer, int port) {
    /** Returns when the port answers, which may be before the peer has a group. */
    public static DevicePort start(Peers peers, String id, Path data, PeerProcess.Launch launch, int broadcastPort, String... more)
            throws IOException {
        int port = FreePorts.next();
        List<String> options = new ArrayList<>(Peers.QUICK);
        options.addAll(List.of("--broadcast-port", "" + broadcastPort, "--sensor", "own=listen:" + port, "--keep-data"));
        options.addAll(List.of(more));
        DevicePort started = new DevicePort(peers.startAt(data, id, launch, options), port);
        Await.until("its port answers", () -> {
            try {
                return started.post("/ping", "") > 0;
            } catch (UncheckedIOException e) {
                return false;
            }
        });
        return started;
    }

    /** The status of the answer. */
    public int post(String path, String body) {
        return post(path, body, Await.PATIENCE);
    }

    /** Hangs up and throws if the response takes longer than the timeout. */
    public int post(String path, String body, Duration timeout) {
        try {
            HttpURLConnection request = (HttpURLConnection) URI.create("http://127.0.0.1:" + port + path).toURL().openConnection();
            request.setDoOutput(true);
            request.setReadTimeout((int) timeout.toMillis());
            request.setRequestProperty("Content-Type", "text/plain");
            request.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
            int status = request.getResponseCode();
            request.disconnect();
            return status;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
