package sensornet.process.releases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Await;
import sensornet.process.Jar;
import sensornet.process.OldRelease;
import sensornet.process.PeerHttp;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;

/** A report that somebody has signed must come out the same after an upgrade, for single probes and for cleanly replaced ones. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs broadcast on loopback, for earlier releases")
class SameFiguresIT {
    private static final Instant START = Instant.parse("2025-06-01T00:00:00Z");
    private static final int SECONDS = 6 * 86_400;
    private static final String PERIOD = "from=2025-06-02&to=2025-06-07&time-zone=Europe/Berlin";

    @RegisterExtension
    final Peers peers = new Peers();
    private final Random random = new Random(Long.getLong("figures.seed", 1));
    private final List<String> lines = new ArrayList<>();

    @Test
    void reportAndExportStatisticsAreUnchangedAfterAnUpgrade() throws IOException {
        probe("wired", 0, SECONDS, () -> 60);
        probe("outages", 0, SECONDS, () -> random.nextInt(300) == 0 ? random.nextInt(200, 20_000) : 120);
        probe("radio", 0, SECONDS, () -> 57 * (1 + (int) -Math.log(random.nextDouble())));
        probe("bursts", 0, SECONDS, () -> lines.size() % 5 == 0 ? 900 : 2);
        probe("changes", 0, SECONDS, () -> random.nextBoolean() ? 1_800 : random.nextInt(10, 1_800));
        probe("old", 0, SECONDS / 3, () -> 300);
        probe("new", SECONDS / 3, 2 * SECONDS / 3, () -> 60);
        probe("newest", 2 * SECONDS / 3 + 7_200, SECONDS, () -> 120);
        PeerProcess last = start(OldRelease.V0_6_0.launch());
        last.feed(lines);
        Peers.awaitSameRows(lines.size(), List.of(last));
        List.of("old", "new", "newest").forEach(id -> ask(last, "name", id, "Replaced"));
        ask(last, "alarm", "add", "* above -18.2 for 20m");
        ask(last, "note", "Replaced", "bench", "--exclude", "--from", "2025-06-04T10:00:00Z", "--to", "2025-06-04T11:00:30Z");
        List<String> before = figures(last);
        last.terminate();
        assertEquals(0, last.exitCode());
        assertIterableEquals(before, figures(start(PeerProcess.Launch.PLAIN)));
    }

    private void probe(String id, int from, int to, IntSupplier pause) {
        for (int second = from; second < to; second += pause.getAsInt()) {
            lines.add("DATA|" + id + "|" + START.plusSeconds(second) + "|" + random.nextInt(-220, -180) / 10.0 + "||");
        }
    }

    private static List<String> figures(PeerProcess peer) {
        String days = PeerHttp.get(peer, "/report?format=csv&" + PERIOD);
        assertTrue(days.contains(",Replaced,") && days.contains(",new newest old,"), days);
        String hours = PeerHttp.get(peer, "/export?every=1h&stat=time-mean,mean,count&" + PERIOD);
        String hash = PeerHttp.get(peer, "/report?" + PERIOD).replaceAll("(?s).*(sha256 of .*?</code>).*", "$1");
        return String.join("\n", days, hours, hash).lines().toList();
    }

    private PeerProcess start(PeerProcess.Launch launch) {
        List<String> options = new ArrayList<>(Peers.QUICK);
        options.addAll(List.of("--broadcast-port", "" + peers.broadcastPort(), "--sensor", "stdin", "--keep-data"));
        PeerProcess peer = peers.startAt(peers.dir().resolve("data"), "p", launch, options);
        Peers.awaitOneGroup(List.of(peer));
        Await.until("it is ready", () -> PeerHttp.get(peer, "/readyz").startsWith("200"));
        return peer;
    }

    private void ask(PeerProcess peer, String... words) {
        Jar.Ended ended = peers.ask(peer, words);
        assertEquals(0, ended.code(), ended::toString);
    }
}
