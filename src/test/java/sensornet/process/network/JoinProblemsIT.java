package sensornet.process.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Await;
import sensornet.process.Commands;
import sensornet.process.Jar;
import sensornet.process.Lan;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.Readings;

/** Tests that a host which cannot join its group says why, and what to do. */
class JoinProblemsIT {
    private static final int ROWS = 2_000;
    private static final Duration PATIENCE = Duration.ofSeconds(180);

    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    void hostJoiningOverALinkThatDropsFullSizePacketsLogsAnMtuWarning() throws IOException {
        try (Lan lan = new Lan(2)) {
            lan.limitPackets(2, 1_400);
            List<String> options = List.of("--bind", Lan.INTERFACE, "--key-file=none", "--sensor", "stdin");
            PeerProcess leader = peers.startAt(peers.dir().resolve("data"), "lab1", lan.host(1), options);
            Peers.awaitOneGroup(List.of(leader));
            leader.feed(Readings.lines("s", 1, ROWS));
            Peers.awaitSameRows(ROWS, List.of(leader));

            PeerProcess joiner = peers.startAt(peers.dir().resolve("data"), "lab2", lan.host(2), options);
            joiner.awaitLogged("Cannot finish joining the group led by lab1 at " + Lan.address(1));
            assertTrue(joiner.log().stream().anyMatch(line -> line.contains("WARN") && line.contains("MTU")), joiner.log()::toString);

            lan.ip(2, "link set $ mtu 1400"); // This is the remedy that the manual gives.
            Peers.awaitOneGroup(List.of(leader, joiner));
            Peers.awaitSameRows(ROWS, List.of(leader, joiner));
        }
    }

    @Test
    void groupThatCannotCopyALongerHistoryRaisesAlarmsReportsThatHostAndMergesLater() throws IOException {
        try (Lan lan = new Lan(3)) {
            lan.limitPackets(3, 1_400);
            lan.moveToIsland(3);
            List<String> options = List.of("--bind", Lan.INTERFACE, "--key-file=none", "--sensor", "stdin");
            PeerProcess lab1 = peers.startAt(peers.dir().resolve("data"), "lab1", lan.host(1), options);
            PeerProcess lab2 = peers.startAt(peers.dir().resolve("data"), "lab2", lan.host(2), options);
            PeerProcess far = peers.startAt(peers.dir().resolve("data"), "far", lan.host(3), options);
            List<PeerProcess> lab = List.of(lab1, lab2);
            Peers.awaitOneGroup(lab);
            lab1.feed(List.of(freezerAt(-20)));
            far.feed(Readings.lines("far", 1, ROWS));
            Peers.awaitSameRows(1, lab);
            addRule(lan.host(1), lab1, "freezer above -15");
            Peers.awaitSameRows(ROWS, List.of(far));

            lan.heal(3);
            Await.until("far is reported", PATIENCE, () -> lan.get(1, lab1.httpAddress(), "/findings").contains("cannot_join"));
            lab1.feed(List.of(freezerAt(5)));
            Peers.awaitSameRows(2, lab);
            Await.until("the thaw raises an alarm", () -> lan.get(1, lab1.httpAddress(), "/findings").contains("alarm_limit"));
            assertFalse(lab1.logged("Cut ") || lab2.logged("Cut "), lab1::describe);

            lan.ip(3, "link set $ mtu 1400");
            Peers.awaitOneGroup(List.of(lab1, lab2, far), PATIENCE);
            Peers.awaitSameRows(ROWS + 2, List.of(lab1, lab2, far));
            Await.until("far is no longer reported", () -> !lan.get(1, lab1.httpAddress(), "/findings").contains("cannot_join"));
        }
    }

    private static String freezerAt(int degrees) {
        return "DATA|freezer|" + Instant.now() + "|" + degrees + "||";
    }

    private static void addRule(PeerProcess.Launch host, PeerProcess peer, String rule) {
        List<String> command = new ArrayList<>(host.command());
        command.addAll(List.of(Jar.command("alarm", "add", rule)));
        command.addAll(List.of("--peer", peer.httpAddress(), "--data-dir", peer.dataDir().toString()));
        Commands.run(command.toArray(String[]::new));
    }

    @Test
    void hostRefusedForADifferentRetentionPeriodLogsHowToFixItAndKeepsItsRows() throws IOException {
        PeerProcess host = start("lab1");
        Peers.awaitOneGroup(List.of(host));
        host.feed(Readings.lines("s", 1, ROWS));
        Peers.awaitSameRows(ROWS, List.of(host));
        host.terminate();
        assertEquals(0, host.exitCode());

        PeerProcess spare = start("spare", "--keep-for", "7d");
        Peers.awaitOneGroup(List.of(spare));
        PeerProcess refused = start("lab1");
        assertEquals(1, refused.exitCode());
        String log = String.join("\n", refused.log());
        List.of("start it with the group's options", "switch spare off", "permanently deletes all older readings")
                .forEach(words -> assertTrue(log.contains(words), log));

        spare.terminate();
        assertEquals(0, spare.exitCode());
        PeerProcess restarted = start("lab1");
        Peers.awaitOneGroup(List.of(restarted));
        Peers.awaitSameRows(ROWS, List.of(restarted));
    }

    private PeerProcess start(String id, String... more) {
        List<String> options = new ArrayList<>(List.of("--broadcast-port", "" + peers.broadcastPort(), "--sensor", "stdin", "--keep-data"));
        options.addAll(List.of(more));
        return peers.startAt(peers.dir().resolve("data"), id, options);
    }
}
