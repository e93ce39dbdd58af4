package sensornet.process.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.net.DatagramSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Await;
import sensornet.process.Commands;
import sensornet.process.Jar;
import sensornet.process.Peers;

/** {@code scripts/demo.sh}, the first command of the README. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs GNU timeout")
class DemoIT {
    @RegisterExtension
    final Peers peers = new Peers();
    private Path temporary;
    private Process terminal;

    private void start() throws IOException {
        temporary = Files.createDirectories(peers.dir().resolve("with a blank"));
        // Like a terminal, timeout passes a signal on to its whole process group.
        ProcessBuilder builder = new ProcessBuilder("timeout", "600", "scripts/demo.sh");
        builder.environment().put("TMPDIR", temporary.toString());
        builder.environment().put("PEER_BROADCAST_PORT", "" + peers.broadcastPort());
        builder.environment().put("PEER_DATA_DIR", temporary.resolve("the user's own record").toString());
        terminal = builder.redirectErrorStream(true).redirectOutput(peers.dir().resolve("demo.out").toFile()).start();
    }

    @AfterEach
    void stop() {
        System.out.println(said());
        terminal.descendants().forEach(ProcessHandle::destroyForcibly);
        terminal.destroyForcibly();
    }

    @Test
    void demoSendsOneAlarmDespiteAKilledLeaderAndCleansUpOnCtrlC() throws IOException {
        start();
        awaitWords("#view=hosts\n");
        assertTrue(said().indexOf("Open this address") < said().indexOf("peer import"), "the link comes before the lab is filled");
        assertThat(said().lines().findFirst().orElseThrow()).contains("mock readings");
        assertThat(said()).containsPattern("(?s)Peer peer. failed.*Sent COORDINATOR.*became the Group Leader"
                + ".*Freezer 1 is at -14.2 °C, above -15 °C.*identical up to sequence \\d{5,6}\n");
        assertEquals(1, count("Alarm: ", Commands.text(labs().get(0).resolve("phone"))));

        String page = said().replaceAll("(?s).*Open this address: (http://127\\.0\\.0\\.1:\\d+/)#change=.*", "$1");
        assertThat(said()).contains(": " + page + "#view=hosts\n");
        String sensors = get(page + "sensors");
        assertEquals(1, count("\"state\":\"alarm\"", sensors), sensors);
        assertEquals(11, count("\"state\":\"(ok|silent)\"", sensors), sensors); // a busy machine can make a poll late
        assertEquals(12, count("\"name\":\"[A-Z]", sensors), sensors);
        assertEquals(12, count("\"place\":\"", sensors), sensors);
        assertEquals(1, count("\"ids\":\\[\"cold-2\",\"cold-2b\"]", sensors), sensors);
        assertEquals(1, count("Ultra-low 2</bdi></b>[^.]* was out of range", get(page + "report")), "last month has its thaw");
        assertFreezerRecoversAfterTheAcknowledgement(page);
        pressCtrlC();
    }

    private void assertFreezerRecoversAfterTheAcknowledgement(String page) throws IOException {
        assertThat(said()).contains("Freezer 1 then cools down").doesNotContain("closes the door");
        String data = labs().get(0).resolve("data").toString();
        Jar.Ended ack = Jar.run("alarm", "ack", "Freezer 1", "--data-dir", data, "--peer", URI.create(page).getAuthority());
        assertEquals(0, ack.code(), ack::toString);
        awaitWords("Freezer 1 is back at");
        assertThat(get(page + "alarms/history")).contains("\"recovered\":true");
        assertEquals(1, count("Alarm: ", Commands.text(labs().get(0).resolve("phone"))));
    }

    @Test
    void demoStartsDespiteAPortInUseAndCleansUpOnCtrlCDuringACommand() throws IOException {
        try (DatagramSocket taken = new DatagramSocket(peers.broadcastPort())) {
            start();
            awaitWords("peer import");
        }
        pressCtrlC();
    }

    private static String get(String url) throws IOException {
        try (InputStream in = URI.create(url).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private void awaitWords(String words) {
        Await.until("it says: " + words, Duration.ofMinutes(5), () -> said().contains(words) || !terminal.isAlive());
        assertTrue(terminal.isAlive(), this::said);
    }

    private void pressCtrlC() throws IOException {
        List<ProcessHandle> family = terminal.descendants().toList();
        assertTrue(family.size() > 3, family::toString);
        Commands.output("bash", "-c", "kill -INT " + terminal.pid());
        Await.until("the script has ended", () -> !terminal.isAlive());
        try {
            Await.until("all that it started is gone", () -> family.stream().noneMatch(LauncherIT::runs));
        } finally {
            family.forEach(ProcessHandle::destroyForcibly);
        }
        assertEquals(0, terminal.exitValue());
        assertEquals(List.of(), labs());
    }

    private List<Path> labs() throws IOException {
        try (Stream<Path> files = Files.list(temporary)) {
            return files.toList();
        }
    }

    private static long count(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().count();
    }

    private String said() {
        return Commands.text(peers.dir().resolve("demo.out"));
    }
}
