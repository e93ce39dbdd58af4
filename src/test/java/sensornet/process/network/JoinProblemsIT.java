package sensornet.process.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Lan;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.Readings;

/** Tests that a host which cannot join its group says why, and what to do. */
class JoinProblemsIT {
    private static final int ROWS = 2_000;

    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    void hostJoiningOverALinkThatDropsFullSizePacketsLogsAnMtuWarning() throws IOException {
        try (Lan lan = new Lan(2)) {
            lan.limitPackets(2, 1_400);
            List<String> options = List.of("--bind", Lan.INTERFACE, "--sensor", "stdin");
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
