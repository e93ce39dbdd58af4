package sensornet.process.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.Needs;
import sensornet.monitor.notify.StandIn;
import sensornet.process.Await;
import sensornet.process.Commands;
import sensornet.process.Jar;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.TerminalSession;

/** Cloning and renaming the host lab3, whose sensor "freezer" has a rule. Each SD card is a directory with the options and the data. */
class CloneIT {
    @RegisterExtension
    final Peers peers = new Peers();
    private StandIn webhook;
    private PeerProcess original;

    @BeforeEach
    void setUpTheOriginal() throws IOException {
        Needs.unix("a shell");
        webhook = new StandIn();
        setup("first", "--peer-id", "lab3", "--bind", "127.0.0.1", "--broadcast-port", "" + peers.broadcastPort(), "--sensor",
                "freezer=exec:echo temperature=-80", "--sensor-interval", "1s", "--notify", "http://" + webhook.address() + "/",
                "--data-dir", card("first").resolve("data").toString());
        original = start("first", "lab3");
        Await.until("the rule is added", () -> command("first", "alarm", "add", "freezer above -70 for 30s").code() == 0);
    }

    @AfterEach
    void stopTheWebhook() {
        if (webhook != null) {
            webhook.close();
        }
    }

    private Path card(String name) {
        return peers.dir().toAbsolutePath().resolve(name);
    }

    private String setup(String card, String... options) {
        List<String> words = new ArrayList<>(List.of("setup", "--yes", "--no-start", "--config-dir", card(card).toString()));
        words.addAll(List.of(options));
        Jar.Ended ended = Jar.run(words.toArray(String[]::new));
        assertEquals(0, ended.code(), ended::toString);
        return ended.out();
    }

    private Jar.Ended command(String card, String... command) {
        List<String> words = new ArrayList<>(List.of(command));
        words.addAll(List.of("--data-dir", card(card).resolve("data").toString()));
        return Jar.run(words.toArray(String[]::new));
    }

    private PeerProcess start(String card, String host, String... options) {
        return peers.startAt(card(card).resolve("data"), host,
                PeerProcess.Launch.by("sh", "-c", "set -a; . \"$0\"; exec \"$@\"", card(card).resolve("peer.env").toString()),
                List.of(options));
    }

    private void stopTheOriginal() {
        original.terminate();
        original.exitCode();
    }

    private void cloneTheCard() throws IOException {
        stopTheOriginal();
        Commands.tryToRun("cp", "-a", card("first").toString(), card("second").toString());
        Path options = card("second").resolve("peer.env");
        Files.writeString(options, Files.readString(options).replace(card("first").toString(), card("second").toString()));
    }

    private void restartTheOriginal() {
        original = start("first", "lab3");
        Peers.awaitOneGroup(List.of(original));
    }

    private TerminalSession setupOnTerminal(String card) throws IOException {
        Commands.assumeWorks("python3", "--version");
        return new TerminalSession(peers.dir(),
                Jar.command("setup", "--no-start", "--config-dir", card(card).toString(), "--peer-id", "lab4"));
    }

    @Test
    void refusedCloneReportsASecondComputerAndNotAFailureOfTheOriginal() throws IOException {
        cloneTheCard();
        restartTheOriginal();
        assertEquals(1, start("second", "lab3", "--join-timeout", "50s").exitCode());
        assertThat(webhook.last().body()).contains("A second computer at 127.0.0.1 has the name lab3")
                .doesNotContain("stops recording", "missing");
    }

    @Test
    void cloneWhoseOriginalAnswersGetsItsOwnSensorIdsWithoutATerminal() throws IOException {
        cloneTheCard();
        restartTheOriginal();
        assertThat(setup("second", "--peer-id", "lab4")).contains("copy of lab3", "no rule yet: lab4-freezer")
                .doesNotContain("no other host", "retire");
        PeerProcess copy = start("second", "lab4");
        Peers.awaitOneGroup(List.of(original, copy));
        Await.until("the copy records its own sensor", () -> Files.exists(card("first").resolve("data/lab3/lab4-freezer.csv")));
        assertThat(command("first", "logbook", "--kind", "retire").out()).doesNotContain("lab3 ");
    }

    @Test
    void setupAsksWhetherItIsACopyWhileTheOriginalIsSwitchedOff() throws IOException {
        cloneTheCard();
        try (TerminalSession setup = setupOnTerminal("second")) {
            setup.answer("a copy of lab3", "").await("type yes").answer("a copy of lab3", "yes").await("no rule yet").awaitExit(0);
        }
        assertThat(card("second").resolve("peer.env")).content().contains("lab4-freezer=exec");
    }

    @Test
    void onlyHostKeepsItsRulesAndHistoryWhenItIsRenamedWhileRunning() throws IOException {
        assertEquals(0, command("first", "alarm", "add", "host lab3 missing for 5m").code());
        try (TerminalSession setup = setupOnTerminal("first")) {
            setup.answer("a copy of lab3", "").await("'host lab3 missing for 5m' does not cover lab4").awaitExit(0);
        }
        PeerProcess tooEarly = start("first", "lab4");
        assertEquals(1, tooEarly.exitCode());
        assertThat(String.join("\n", tooEarly.stderr())).contains("stop lab3 first");
        stopTheOriginal();
        String history = Files.readString(card("first").resolve("data/lab3/freezer.csv"));

        Peers.awaitOneGroup(List.of(start("first", "lab4")));
        assertThat(card("first").resolve("data/lab4/freezer.csv")).content().startsWith(history);
        assertThat(command("first", "alarm", "list").out()).contains("freezer above -70");
        Await.until("lab3 is retired", () -> command("first", "logbook", "--kind", "retire").out().contains("lab3 was renamed to lab4"));
        Await.until("only the new directory is left", () -> List.of(card("first").resolve("data").toFile().list()).equals(List.of("lab4")));
    }
}
