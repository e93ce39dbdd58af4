package sensornet.process.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Await;
import sensornet.process.Commands;
import sensornet.process.Feeder;
import sensornet.process.Jar;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.Readings;
import sensornet.process.TerminalSession;

/** What a person sees who starts peers in terminals. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs pseudo-terminals and signals")
class TerminalsIT {
    private static final String TIME = "\\d\\d:\\d\\d:\\d\\d\\.\\d{3} ";

    @RegisterExtension
    final Peers peers = new Peers();
    private final List<TerminalSession> terminals = new ArrayList<>();

    @AfterEach
    void close() {
        terminals.forEach(TerminalSession::close);
    }

    @Test
    void survivingPeersPrintTheSameRowsInTheirTerminalsAfterTheLeaderIsKilled() throws IOException {
        peer("c").await("became the Group Leader").await("#3 c ");
        TerminalSession a = peer("a").await("Earlier rows fetched from the group: ");
        TerminalSession b = peer("b").await("members=[").await(" a ");
        Commands.run("sh", "-c", "kill -9 $(cat \"$0\")", peers.dir().resolve("data/c/lock").toString());
        b.await("Peer c failed").await("Peer b became the Group Leader via election").await(" a ").await(" b ").await("hPa");

        List<String> ofB = rows(b);
        Await.until("a has the rows of b", () -> rows(a).containsAll(ofB));
        List<String> ofA = rows(a);
        assertEquals(ofB, ofA.subList(ofA.indexOf(ofB.get(0)), ofA.indexOf(ofB.get(0)) + ofB.size()));
        assertTrue(b.screen().lines().allMatch(line -> line.matches(TIME + "(?!INFO|\\[).*")), b::screen);
        assertTrue(b.screen().contains(" WARN Made-up readings"), b::screen);
        String log = Files.readString(peers.dir().resolve("logs/b_log.txt"));
        assertTrue(log.contains("Z INFO  [main] Peer ID: b") && !log.contains("hPa"), log);
    }

    @Test
    void peerPrintsNoRowsIfShowReadingsIsOffOrItsSensorIsRealOrStdoutIsRedirected() throws IOException {
        TerminalSession shown = peer("shown");
        List<TerminalSession> silent = List.of(peer("off", "--show-readings=false"), peer("real", "--sensor", "exec:echo temperature=4"));
        PeerProcess file = peers.startPlain("file", List.of("--sensor-interval", "200ms"));
        for (String id : List.of("off", "real", "file")) {
            Await.until(id + " is shown", () -> shown.screen().matches("(?s).*#\\d+ " + id + " .*"));
        }
        shown.await("#").await("#").await("#");
        silent.forEach(terminal -> assertEquals(List.of(), rows(terminal)));
        assertTrue(file.console().stream().allMatch(line -> line.matches("\\d{4}-\\S+Z (INFO|WARN)  \\[.*")), file::describe);
    }

    @Test
    void launcherInATerminalPrintsRowsAndUsesTheShortLogFormat() throws IOException {
        TerminalSession launcher = open(List.of("scripts/start-peers.sh", "1"));
        launcher.await("#2 peer1 ").answer("hPa", TerminalSession.CTRL_C).await("Peer peer1 has left the network").awaitExit(0);
        assertTrue(launcher.screen().matches("(?s).*peer1 \\| " + TIME + "Peer ID: peer1.*"), launcher::screen);
    }

    /** Nobody reads the pipe, as when a pager waits. It is full after 64 KiB, and the peer then has to log a new view. */
    @Test
    void blockedStandardOutputStallsNeitherTheGroupNorShutdown() throws IOException {
        PeerProcess healthy = peers.start("a");
        Process stuck = Jar.start(Stream.concat(Peers.QUICK.stream(), withOptions(List.of("--peer-id", "z", "--show-readings"))
                .stream()).toArray(String[]::new));
        try (Feeder feeder = new Feeder(healthy, "s".repeat(60), 400)) {
            Await.until("the pipe is full", () -> available(stuck) > 60_000);
            int fed = feeder.fed();
            Await.until("more rows come than the pipe takes", () -> feeder.fed() > fed + 400);
            PeerProcess late = peers.start("b");
            Await.until("all three are a group", () -> late.lastView() != null && late.lastView().members().size() == 3);
            assertFalse(healthy.logged("Peer z failed"));
            stuck.toHandle().destroy();
            Await.until("it has ended", () -> !stuck.isAlive());
            assertEquals(0, stuck.exitValue());
        } finally {
            stuck.destroyForcibly();
        }
    }

    @Test
    void showElectionOptionLogsTheHeartbeatTimeoutOfAPausedMember() throws IOException {
        List<PeerProcess> two = Stream.of("a", "b").map(id -> peers.start(id, "--show-election", "--heartbeat-timeout", "2s")).toList();
        PeerProcess leader = Peers.awaitOneGroup(two);
        PeerProcess member = Peers.without(two, leader).get(0);
        // A member that pauses before it acknowledges the view is removed for its stalled journal instead.
        leader.feed(Readings.lines("s", 1, 1));
        Peers.awaitSameRows(1, two);
        member.pause();
        leader.awaitLogged("Gave up " + member.id() + ": its heartbeat timed out after 2000 ms");
    }

    private static int available(Process process) {
        try {
            return process.getInputStream().available();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static List<String> rows(TerminalSession terminal) {
        return Pattern.compile("#\\d+ .*(?=\r)").matcher(terminal.screen()).results().map(MatchResult::group).toList();
    }

    private TerminalSession peer(String id, String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(Jar.command("--peer-id", id, "--join-timeout", "500ms")));
        command.addAll(List.of(options));
        return open(command);
    }

    private TerminalSession open(List<String> command) throws IOException {
        terminals.add(new TerminalSession(peers.dir(), withOptions(command).toArray(String[]::new)));
        return terminals.get(terminals.size() - 1);
    }

    private List<String> withOptions(List<String> command) {
        return Stream.concat(command.stream(), Stream.of("--broadcast-port", "" + peers.broadcastPort(), "--sensor-interval", "200ms",
                "--data-dir", peers.dir() + "/data", "--log-dir", peers.dir() + "/logs")).toList();
    }
}
