package sensornet.process.network;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.chaos.Air;
import sensornet.chaos.CutNetwork;
import sensornet.chaos.Weather;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.Readings;

/** Hosts of which not every one reaches every other: those that do reach each other order their readings (G11). */
class PartialNetworkIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Air NOTHING = new Air(0, 0, 0, 0, 0, 0, false, false);

    @RegisterExtension
    final Peers peers = new Peers();

    /** p3 has the highest id and a firewall that lets nobody in. Its offers reach the others, and their answers not it. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aHostThatCannotBeDialledHoldsUpNobody(int quorum) throws Exception {
        Weather weather = new Weather(3);
        weather.closeDoor(3, true);
        try (CutNetwork network = network(weather)) {
            PeerProcess closed = start(network, 3, quorum);
            closed.awaitLogged("Updated group view");
            List<PeerProcess> open = List.of(start(network, 1, quorum), start(network, 2, quorum));
            Peers.awaitOneGroup(open, LIMIT);
            open.get(0).feed(Readings.lines("a", 1, 10));
            open.get(1).feed(Readings.lines("b", 1, 10));
            Peers.awaitSameRows(20, open);

            weather.closeDoor(3, false);
            List<PeerProcess> all = new ArrayList<>(open);
            all.add(closed);
            Peers.awaitOneGroup(all, LIMIT);
            Peers.awaitSameRows(20, all);
        }
    }

    /** WiFi with client isolation: p2 and p3 reach p1 only, which has the lowest id and starts last. */
    @Test
    void theHubOfAStarLeadsWhereNobodyElseReachesTheQuorum() throws Exception {
        Weather weather = new Weather(3);
        weather.begin(1, List.of(new Weather.Way(2, 3), new Weather.Way(3, 2)), NOTHING);
        try (CutNetwork network = network(weather)) {
            List<PeerProcess> leaves = List.of(start(network, 2, 3), start(network, 3, 3));
            for (PeerProcess leaf : leaves) {
                leaf.awaitLogged("Updated group view");
            }
            PeerProcess hub = start(network, 1, 3);
            List<PeerProcess> all = List.of(hub, leaves.get(0), leaves.get(1));
            for (PeerProcess peer : all) {
                peer.feed(Readings.lines(peer.id(), 1, 10));
            }
            Peers.awaitOneGroup(all, LIMIT);
            Peers.awaitSameRows(30, all);
        }
    }

    private CutNetwork network(Weather weather) throws IOException {
        String impossible = CutNetwork.impossible();
        Assumptions.assumeTrue(impossible == null, impossible);
        return new CutNetwork("part-" + ProcessHandle.current().pid() + "-", 3, peers.dir(), weather, 1);
    }

    private PeerProcess start(CutNetwork network, int host, int quorum) {
        List<String> options = new ArrayList<>(Peers.QUICK);
        options.addAll(List.of("--bind", CutNetwork.INTERFACE, "--key-file=none", "--sensor", "stdin", "--quorum", "" + quorum));
        return peers.startAt(peers.dir().resolve("data"), "p" + host,
                PeerProcess.Launch.by(network.on(host).toArray(String[]::new)), options);
    }
}
