package sensornet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.process.Await;

/** A test message for the channels that {@code to} names. */
class SomeChannelsTest {
    @TempDir
    Path dir;

    private HttpResponse<String> ring(InProcessPeer peer, String to) throws Exception {
        return HttpClient.newHttpClient().send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + peer.httpPort() + "/alarms/test"))
                .timeout(Await.PATIENCE).header("Authorization", "Bearer " + Files.readAllLines(dir.resolve("data/a/change-token")).get(0))
                .header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofString("{\"to\":\"" + to + "\"}")).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void testMessageWithAMisspeltChannelNameIsRefusedAndNotSent() throws Exception {
        try (InProcessPeer peer = InProcessPeer.ready(dir, "--notify", "anna=run:touch '" + dir.resolve("anna") + "'",
                "--notify", "ben=run:touch '" + dir.resolve("ben") + "'")) {
            Await.until("it knows its channels", () -> peer.get("/alarms").contains("\"ben\""));
            HttpResponse<String> refusal = ring(peer, "anna,bne");
            assertEquals(400, refusal.statusCode());
            assertTrue(refusal.body().contains("no host has a channel named bne"), refusal.body());
            assertEquals(400, ring(peer, " , ").statusCode());
            assertEquals(400, ring(peer, ",").statusCode());
            assertEquals(200, ring(peer, " ben ,").statusCode());
            assertTrue(Files.exists(dir.resolve("ben")));
            assertFalse(Files.exists(dir.resolve("anna")));
        }
    }
}
