package sensornet.bridge.mqtt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import sensornet.cli.common.UsageException;
import sensornet.sensor.Mosquitto;
import sensornet.tls.TestCa;

/** How the bridge and a real broker check each other. */
class MqttLoginTest {
    private static final String ONE_READING = "sequence,timestamp,sensor_id,temperature_c,humidity_pct,pressure_hpa,origin,n,position\n"
            + "1,2026-01-01T00:00:00Z,attic,1,,,a/1,1,x-1\n#at x-1\n";

    @TempDir
    Path dir;

    private final TestCa ca = new TestCa("the broker's");
    /** Answers like a peer with one reading. */
    private HttpServer peer;

    @BeforeEach
    void serve() throws IOException {
        peer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        peer.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            try (OutputStream out = exchange.getResponseBody()) {
                out.write(ONE_READING.getBytes(StandardCharsets.US_ASCII));
            }
        });
        peer.start();
    }

    @AfterEach
    void stop() {
        peer.stop(0);
    }

    private Path pem(String name, String type, byte[]... contents) throws IOException {
        StringBuilder text = new StringBuilder();
        for (byte[] each : contents) {
            text.append("-----BEGIN ").append(type).append("-----\n").append(Base64.getMimeEncoder().encodeToString(each))
                    .append("\n-----END ").append(type).append("-----\n");
        }
        return Files.writeString(dir.resolve(name), text);
    }

    /** The settings of a broker with that certificate for 127.0.0.1. */
    private String[] tls(TestCa.Wish wish) throws Exception {
        TestCa.Store store = ca.store(dir, wish);
        char[] password = Files.readString(store.password()).strip().toCharArray();
        KeyStore keys = KeyStore.getInstance(store.keystore().toFile(), password);
        return new String[] {"certfile " + pem("broker.crt", "CERTIFICATE", keys.getCertificate("peer").getEncoded()),
                "keyfile " + pem("broker.key", "PRIVATE KEY", keys.getKey("peer", password).getEncoded())};
    }

    private int send(String... options) throws Exception {
        List<String> all = new ArrayList<>(List.of("--once", "--peer", "127.0.0.1:" + peer.getAddress().getPort()));
        all.addAll(Arrays.asList(options));
        MqttCommand command = new MqttCommand();
        return command.run(new CommandLine(command.spec()).parseArgs(all.toArray(String[]::new)), new PrintStream(OutputStream.nullOutputStream()),
                System.err);
    }

    private void assertRefused(String reason, String... options) {
        String message = assertThrows(IOException.class, () -> send(options)).getMessage();
        assertTrue(message.contains(reason) && message.lines().count() == 1, message);
    }

    @Test
    @Tag("long")
    void onlyABrokerWithTheRightCertificateGetsTheReadings() throws Exception {
        String right = pem("ca.pem", "CERTIFICATE", ca.certificate().getEncoded()).toString();
        String wrong = pem("other.pem", "CERTIFICATE", new TestCa("another").certificate().getEncoded()).toString();
        try (Mosquitto broker = new Mosquitto(dir, tls(TestCa.Wish.of("broker")))) {
            String address = "127.0.0.1:" + broker.port();
            assertRefused("did not sign", "--broker", address, "--broker-tls", "--broker-ca", wrong);
            assertRefused("did not sign", "--broker", address, "--broker-tls");
            assertRefused("is for another name", "--broker", "localhost:" + broker.port(), "--broker-tls", "--broker-ca", right);
            assertRefused("with or without --broker-tls", "--broker", address);
        }
        Instant now = Instant.now();
        try (Mosquitto broker = new Mosquitto(dir, tls(TestCa.Wish.of("broker").from(now.minus(Duration.ofDays(9))).until(now.minus(Duration.ofDays(2)))))) {
            assertRefused("has expired", "--broker", "127.0.0.1:" + broker.port(), "--broker-tls", "--broker-ca", right);
        }
    }

    @Test
    @Tag("long")
    void aUserLogsInWithTheRightPasswordAndOverTls() throws Exception {
        Path users = userShip();
        String authority = pem("ca.pem", "CERTIFICATE", ca.certificate().getEncoded()).toString();
        String right = Files.writeString(dir.resolve("right"), "right\n").toString();
        String wrong = Files.writeString(dir.resolve("wrong"), "wrong\n").toString();
        List<String> settings = new ArrayList<>(List.of("allow_anonymous false", "password_file " + users));
        settings.addAll(0, List.of(tls(TestCa.Wish.of("broker"))));
        try (Mosquitto broker = new Mosquitto(dir, settings.toArray(String[]::new))) {
            String[] options = {"--broker", "127.0.0.1:" + broker.port(), "--broker-tls", "--broker-ca", authority, "--user", "ship"};
            assertRefused("refuses the user ship: check --user and --password-file", with(options, "--password-file", wrong));
            assertRefused("refuses the user ship", options);
            assertRefused("requires a login: add --user", Arrays.copyOf(options, options.length - 2));
            assertEquals(0, send(with(options, "--password-file", right)));
        }
    }

    @Test
    @Tag("long")
    void passwordGoesUnencryptedToAnotherMachineOnlyWithTlsSwitchedOff() throws Exception {
        String password = Files.writeString(dir.resolve("password"), "right\n").toString();
        try (Mosquitto broker = new Mosquitto(dir, "allow_anonymous false", "password_file " + userShip())) {
            // This spelling of the loopback address counts as another machine.
            String[] options = {"--broker", "[::ffff:127.0.0.1]:" + broker.port(), "--user", "ship", "--password-file", password};
            assertThrows(UsageException.class, () -> send(options));
            assertEquals(0, send(with(options, "--broker-tls=false")));
            assertEquals(0, send(with(options, "--broker-tls", "false")));
        }
    }

    /** Returns a broker's password file with one user. */
    private Path userShip() throws IOException, InterruptedException {
        Mosquitto.assumeInstalled();
        Path users = dir.resolve("users");
        assertEquals(0, new ProcessBuilder("mosquitto_passwd", "-b", "-c", users.toString(), "ship", "right").inheritIO().start().waitFor());
        return users;
    }

    private static String[] with(String[] options, String... more) {
        List<String> all = new ArrayList<>(Arrays.asList(options));
        all.addAll(Arrays.asList(more));
        return all.toArray(String[]::new);
    }
}
