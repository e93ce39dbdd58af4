package sensornet.cli.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.cli.PeerCommand;

class SecretsTest {
    private static void assertUsageErrorHidesSecrets(List<String> args, Map<String, String> environment) {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8);
        assertEquals(2, new PeerCommand(config -> 0, out, out).execute(args, environment));
        String line = said.toString(StandardCharsets.UTF_8);
        assertFalse(line.contains("horse") || line.contains("staple"), line);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--notify mailtos://lab:horse staple@example.org", "--notify mailtos://lab:horse -staple@example.org",
        "--notifi mailtos://lab:horse staple@example.org", "--notify tgram://1:horse staple/7", "mailtos://lab:horse@example.org",
        "--keep-data mailtos://me@example.org:horse@example.org", "--seed ntfy://horse-staple", "status --sensors pover://horse@staple",
        "--notify mailtos://lab:horse?staple=1@example.org"})
    void usageErrorShowsNoPartOfAPasswordInANotificationUrl(String line, @TempDir Path dir) throws IOException {
        assertUsageErrorHidesSecrets(List.of(line.split(" ")), Map.of());
        assertUsageErrorHidesSecrets(List.of("@" + Files.writeString(dir.resolve("args"), line)), Map.of());
    }

    @ParameterizedTest
    @ValueSource(strings = {"exec:curl http://lab:horse,staple@localhost/", "follow:mosquitto_sub -P horse,staple",
        "exc:curl -u lab:horse localhost"})
    void usageErrorShowsNoPartOfAPasswordInASensorCommand(String sensor) {
        assertUsageErrorHidesSecrets(List.of(), Map.of("PEER_SENSOR", sensor));
    }

    @Test
    void printConfigMasksThePasswordInASensorCommand() {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8);
        assertEquals(0, new PeerCommand(config -> 0, out, out)
                .execute(List.of("--print-config", "--sensor", "exec:curl -u lab:horse localhost"), Map.of()));
        assertEquals(1, said.toString(StandardCharsets.UTF_8).lines().filter(line -> line.contains("curl -u lab:**** localhost")).count());
    }

    @Test
    void nonSecretOptionValueIsNotMasked() {
        assertEquals("--port 8080x", Secrets.hide("--port 8080x",
                List.of("--ping", "http://localhost:80", "--port", "8080x", "--notify", "mailto://a:horse@example.org"), Map.of()));
    }
}
