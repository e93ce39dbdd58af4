package sensornet.process.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.process.PeerHttp.get;
import static sensornet.process.PeerHttp.port;
import static sensornet.process.PeerHttp.status;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Await;
import sensornet.process.Jar;
import sensornet.process.Lan;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.Readings;

/** What a peer says over HTTP. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs sh")
class HttpIT {
    private static final List<String> QUIET = List.of("--sensor", "none");

    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    void statusMetricsAndReadinessOfAGroupThatLosesItsLeader() throws IOException {
        List<PeerProcess> three = peers.startAll("a", "b", "c");
        PeerProcess leader = Peers.awaitOneGroup(three);
        PeerProcess member = Peers.without(three, leader).get(0);
        leader.feed(Readings.lines("s", 1, 20));
        Peers.awaitSameRows(20, three);

        Map<?, ?> status = status(leader);
        assertEquals("LEADER", at(status, "peer", "phase"));
        assertEquals(20L, at(status, "log", "delivered"));
        Await.until("the leader knows that nobody lags", () -> ((List<?>) at(status(leader), "view", "members")).stream()
                .allMatch(m -> Long.valueOf(0).equals(((Map<?, ?>) m).get("lag"))));
        assertEquals(1L, status.get("sensor_count"));
        assertEquals("200 ready\n", get(member, "/readyz"));

        leader.kill9();
        PeerProcess next = Peers.awaitOneGroup(Peers.without(three, leader));
        Await.until("the story tells it", () -> status(next).toString().contains(leader.id() + " was lost: its process ended."));
        assertEquals(List.of(leader.id()), status(next).get("missing"));
        assertTrue(((Map<?, ?>) status(next).get("last_election")).get("text").toString().contains(leader.id())
                || status(next).get("last_election") != null, status(next).toString());
        String metrics = get(next, "/metrics");
        for (String line : List.of("sensornet_delivered_sequence 20.0", "sensornet_role{role=\"leader\"} 1.0",
                "sensornet_view_members 2.0", "sensornet_peers_missing 1.0", "# TYPE sensornet_elections_total counter",
                "sensornet_sensors 1.0", "# TYPE sensornet_process_pauses_total counter",
                "sensornet_dropped_total{reason=\"malformed_readings\"} 0.0")) {
            assertTrue(metrics.contains(line + "\n"), () -> line + " in\n" + metrics);
        }
    }

    @Test
    void madeUpReadingsAreMarked() throws IOException {
        PeerProcess made = peers.startQuick("a", List.of());
        PeerProcess measured = peers.startQuick("b", QUIET);
        Peers.awaitOneGroup(List.of(made, measured));
        assertEquals(true, status(made).get("mock"));
        assertEquals(false, status(measured).get("mock"));
        assertEquals(1, made.log().stream().filter(l -> l.contains("WARN") && l.contains("Made-up readings")).count());
        assertEquals(0, measured.log().stream().filter(l -> l.contains("Made-up readings")).count());
    }

    @Test
    void belowTheQuorumAPeerIsAliveAndNotReady() {
        PeerProcess lonely = peers.start("a", "--quorum", "2");
        lonely.awaitLogged("Below --quorum 2");
        assertEquals("200 alive\n", get(lonely, "/healthz"));
        assertEquals("503 below --quorum 2: 1 peers\n", get(lonely, "/readyz"));
    }

    @Test
    void aSensorThatHasNeverGivenAValueIsReportedWithTheReason() throws IOException {
        PeerProcess a = peers.startQuick("a", List.of("--sensor", "attic=exec:false # secret", "--sensor", "hall=mock", "--sensor", "none"));
        Await.until("it is silent", () -> status(a).get("silent_sensors") instanceof List<?> some && !some.isEmpty());
        Map<?, ?> attic = (Map<?, ?>) ((List<?>) status(a).get("silent_sensors")).get(0);
        assertEquals(List.of("attic", "exec"), List.of(attic.get("id"), attic.get("source")));
        assertTrue(attic.get("reason").toString().contains("'false' failed"), attic.toString());
        assertFalse(get(a, "/status").contains("secret"), "the command is nobody's business");
        assertEquals(1, ((List<?>) status(a).get("silent_sensors")).size());
        assertTrue(get(a, "/sensors?match=att").contains("\"silent\":[{\"id\":\"attic\""), get(a, "/sensors"));
        assertTrue(get(a, "/metrics").contains("sensornet_sensor_silent{sensor_id=\"attic\"} 1.0\n"));
        Jar.Ended shown = Jar.run("status", "--peer", a.httpAddress());
        assertEquals(3, shown.code(), shown.out());
        assertTrue(shown.out().contains("attic has never reported a value, so it is not monitored: host a"
                    + " reads this sensor from exec: "),
                shown.out());
    }

    @Test
    void anotherHostSeesThePageWhereTheUserPutItAndNeedsTheTokenIfThereIsOne() throws IOException {
        Path token = Files.writeString(peers.dir().resolve("token"), "0123456789abcdefg\n");
        try (Lan lan = new Lan(2)) {
            List<String> options = List.of("--bind", Lan.INTERFACE, "--key-file=none", "--sensor", "none",
                    "--http-bind", Lan.INTERFACE, "--http-port");
            PeerProcess open = peers.startAt(peers.dir().resolve("d1"), "open", lan.host(1), with(options, "8080"));
            PeerProcess closed = peers.startAt(peers.dir().resolve("d2"), "closed", lan.host(1),
                    with(options, "8081", "--http-token-file", token.toString()));
            open.awaitLogged("Page, /status and /metrics at");
            closed.awaitLogged("Page, /status and /metrics at");
            assertTrue(lan.get(2, Lan.address(1) + ":8080", "/status").startsWith("200 {"));
            assertTrue(open.logged("The page is open to everyone who reaches " + Lan.address(1)));
            assertEquals("401 the token is needed", lan.get(2, Lan.address(1) + ":8081", "/status"));
            assertTrue(lan.get(1, Lan.address(1) + ":8081", "/status").startsWith("200 {"), "the users of the host itself need none");
        }
    }

    private static List<String> with(List<String> options, String... more) {
        return Stream.concat(options.stream(), Stream.of(more)).toList();
    }

    @Test
    void headIsAnsweredAsGetIsButForTheBody() throws IOException {
        PeerProcess a = peers.start("a");
        Peers.awaitOneGroup(List.of(a));
        a.feed(Readings.lines("s", 1, 10));
        Peers.awaitSameRows(10, List.of(a));
        for (String path : List.of("/", "/app.js", "/status", "/sensors", "/neighbours", "/healthz", "/readyz", "/metrics",
                "/readings", "/readings?follow", "/readings?from=0", "/history?sensor=s", "/history?sensor=none", "/query?sensor=s", "/query", "/nowhere")) {
            String got = raw(a, "GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n");
            // The connection goes on: whatever came behind the head would be taken for the next answer.
            String head = all(a, "HEAD " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n"
                    + "GET /healthz HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");
            assertEquals(head(got), head(head), path);
            assertTrue(head.substring(head.indexOf("\r\n\r\n") + 4).startsWith("HTTP/1.1 200"), head);
        }
        assertEquals(List.of(), a.stderr());
    }

    /** Without what may differ from one moment to the next. */
    private static List<String> head(String answer) {
        return answer.substring(0, answer.indexOf("\r\n\r\n")).lines().map(l -> l.replaceFirst("^(Date|Content-length): .*", "$1"))
                .sorted().toList();
    }

    @Test
    void aPortThatIsTakenIsOneLineAndOffMeansNone() {
        PeerProcess a = peers.startQuick("a", QUIET);
        a.awaitLogged("Page, /status and /metrics at");
        PeerProcess b = peers.startQuick("b", List.of("--http-port", Integer.toString(port(a))));
        assertEquals(1, b.exitCode());
        assertEquals(1, b.stderr().size());
        assertTrue(b.stderr().get(0).contains("cannot serve HTTP on port " + port(a)), b.stderr().get(0));
        PeerProcess c = peers.startQuick("c", List.of("--sensor", "none", "--http-port", "off"));
        Peers.awaitOneGroup(List.of(a, c));
        assertFalse(c.logged("Page, /status"));
    }

    // ---- helpers

    private static Object at(Map<?, ?> map, String first, String second) {
        return ((Map<?, ?>) map.get(first)).get(second);
    }

    /** What comes until the peer ends the connection. */
    private static String all(PeerProcess peer, String requests) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", port(peer))) {
            socket.setSoTimeout(20_000);
            socket.getOutputStream().write(requests.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    private static String raw(PeerProcess peer, String request) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", port(peer))) {
            socket.setSoTimeout(20_000);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            byte[] answer = new byte[64 * 1024];
            int n = socket.getInputStream().read(answer);
            return n < 0 ? "" : new String(answer, 0, n, StandardCharsets.ISO_8859_1);
        }
    }
}
