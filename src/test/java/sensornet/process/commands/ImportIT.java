package sensornet.process.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Await;
import sensornet.process.Jar;
import sensornet.process.PeerHttp;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;

/** An import through one peer, as the other member sees it. */
class ImportIT {
    @RegisterExtension
    final Peers peers = new Peers();

    private Jar.Ended at(PeerProcess peer, String... words) {
        List<String> args = new ArrayList<>(List.of(words));
        args.addAll(List.of("--data-dir", peers.dir().resolve("data").toString(), "--peer", peer.httpAddress()));
        Jar.Ended ended = Jar.run(args.toArray(String[]::new));
        assertEquals(0, ended.code(), ended.toString());
        return ended;
    }

    private static String line(String sensor, Instant time, int degrees) {
        return "{\"sensor\":\"" + sensor + "\",\"time\":\"" + time + "\",\"temperature\":" + degrees + "}";
    }

    @Test
    void importedRowsRaiseNoAlarmKeepTheCurrentValueAndAreRecordedOnce() throws IOException {
        List<PeerProcess> all = List.of(peers.start("a"), peers.start("b"));
        PeerProcess leader = Peers.awaitOneGroup(all);
        PeerProcess other = Peers.without(all, leader).get(0);
        leader.feed(List.of(line("freezer", Instant.now(), -20)));
        Peers.awaitSameRows(1, all);
        at(other, "alarm", "add", "* above -15");

        Path file = Files.writeString(peers.dir().resolve("freezer.csv"),
                "time,temperature\n2025-01-01T00:00:00Z,-19\n" + Instant.now() + ",17.25\n");
        assertThat(at(other, "import", file.toString()).out()).contains("Recorded 2 rows");
        assertThat(at(leader, "import", file.toString()).out()).contains("Recorded 0 rows; skipped 2");

        // A live reading behind the imported ones shows that those have been judged.
        leader.feed(List.of(line("marker", Instant.now(), 5)));
        Peers.awaitSameRows(4, all);
        for (PeerProcess peer : all) {
            Await.until("the marker's alarm", () -> PeerHttp.get(peer, "/alarms").contains("\"sensor\":\"marker\""));
            assertFalse(PeerHttp.get(peer, "/alarms").contains("\"sensor\":\"freezer\""), PeerHttp.get(peer, "/alarms"));
            assertFalse(PeerHttp.get(peer, "/sensors").matches("(?s).*17\\.25(?!\\d*Z).*"), PeerHttp.get(peer, "/sensors"));
        }
    }
}
