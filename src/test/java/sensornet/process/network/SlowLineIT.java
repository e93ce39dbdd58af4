package sensornet.process.network;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.chaos.Air;
import sensornet.chaos.CutNetwork;
import sensornet.chaos.Weather;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.Readings;

/** A host joins over a line of 2 Mbit/s, on which the history takes twelve seconds. */
class SlowLineIT {
    private static final int ROWS = 60_000;
    private static final int KBIT = 2_000;

    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    void theHistoryGoesOverTheLineOnceAndTheNewcomerNeverLeadsAlone() throws Exception {
        Weather weather = new Weather(2);
        weather.begin(1, List.of(new Weather.Way(1, 2), new Weather.Way(2, 1)),
                new Air(0, 0, 0, 0, 0, KBIT, true, true));
        try (CutNetwork network = network(weather)) {
            PeerProcess first = start(network, 1);
            Peers.awaitOneGroup(List.of(first));
            first.feed(Readings.lines("s", 1, ROWS));
            Peers.awaitSameRows(ROWS, List.of(first));
            long history = first.dataDir().resolve("p1").resolve("journal").toFile().length();
            PeerProcess late = start(network, 2);
            List<PeerProcess> both = List.of(first, late);
            long began = System.nanoTime();
            Peers.awaitOneGroup(both, Duration.ofMinutes(3));
            Peers.awaitSameRows(ROWS, both);
            System.out.println("caught up on " + history + " bytes in " + (System.nanoTime() - began) / 1_000_000 + " ms");
            assertTrue(late.views().stream().allMatch(v -> v.members().size() == 2), "alone meanwhile: " + late.views());
            long traffic = received(network);
            assertTrue(traffic <= 1.3 * history, traffic + " bytes for a history of " + history);
        }
    }

    private CutNetwork network(Weather weather) throws IOException {
        String impossible = CutNetwork.impossible();
        Assumptions.assumeTrue(impossible == null, impossible);
        return new CutNetwork("slow-" + ProcessHandle.current().pid() + "-", 2, peers.dir(), weather, 1);
    }

    private PeerProcess start(CutNetwork network, int host) {
        return peers.startAt(peers.dir().resolve("data"), "p" + host,
                PeerProcess.Launch.by(network.on(host).toArray(String[]::new)),
                List.of("--bind", CutNetwork.INTERFACE, "--key-file=none", "--sensor", "stdin"));
    }

    /** Bytes that came to the second host, with all headers. */
    private static long received(CutNetwork network) {
        try {
            ProcessBuilder cat = new ProcessBuilder(new ArrayList<>(network.on(2)));
            cat.command().addAll(List.of("cat", "/sys/class/net/" + CutNetwork.INTERFACE + "/statistics/rx_bytes"));
            return Long.parseLong(new String(cat.start().getInputStream().readAllBytes()).strip());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
