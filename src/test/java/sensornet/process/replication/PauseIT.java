package sensornet.process.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Await;
import sensornet.process.Feeder;
import sensornet.process.Jar;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.Readings;
import sensornet.process.WrittenRows;

/** A process that stands still and then goes on: its sockets live, its answers do not. */
class PauseIT {
    private static final List<String> IMPATIENT = List.of("--sensor", "stdin", "--join-timeout", "500ms",
            "--election-timeout", "1s", "--heartbeat-interval", "300ms", "--heartbeat-timeout", "1500ms");

    @RegisterExtension
    final Peers peers = Peers.inGerman();

    @Test
    void aLeaderPausedBeyondTheTimeoutComesBackWithAllItsReadings() throws IOException {
        pauseOneOfThree(true);
    }

    @Test
    void aMemberPausedBeyondTheTimeoutComesBackWithAllItsReadings() throws IOException {
        pauseOneOfThree(false);
    }

    @Test
    void statusNamesAFrozenHostAsOverdueUntilItAnswersAgain() {
        List<String> patient = List.of("--sensor", "none", "--join-timeout", "500ms", "--heartbeat-interval", "300ms",
                "--heartbeat-timeout", "5m");
        List<PeerProcess> two = List.of("p1", "p2").stream().map(id -> peers.startPlain(id, patient)).toList();
        Peers.awaitOneGroup(two);
        for (PeerProcess frozen : two) {
            PeerProcess other = Peers.without(two, frozen).get(0);
            frozen.pause();
            Await.until("status names the host", () -> status(other).contains("The heartbeat of " + frozen.id() + " is overdue."));
            assertThat(status(other)).contains("New readings wait").doesNotContain("All is well");
            frozen.resume();
            Await.until("all is well", () -> status(other).contains("All is well."));
        }
    }

    private String status(PeerProcess peer) {
        Jar.Ended status = peers.ask(peer, "status");
        assertEquals(0, status.code(), status.toString());
        return status.out();
    }

    private void pauseOneOfThree(boolean theLeader) throws IOException {
        List<PeerProcess> three = List.of("p1", "p2", "p3").stream()
                .map(id -> peers.startPlain(id, IMPATIENT)).toList();
        PeerProcess leader = Peers.awaitOneGroup(three);
        PeerProcess paused = theLeader ? leader : Peers.without(three, leader).get(0);
        List<PeerProcess> two = Peers.without(three, paused);
        Map<PeerProcess, Feeder> feeders = new HashMap<>();
        three.forEach(p -> feeders.put(p, new Feeder(p, "s-" + p.id(), 100)));
        Await.until("the stream runs", () -> three.stream().allMatch(p -> p.csv().rowCount() > 200));

        paused.pause();
        Peers.awaitOneGroup(two);
        int then = two.get(0).csv().rowCount();
        Await.until("the others go on", () -> two.get(0).csv().rowCount() > then + 100);
        paused.resume();
        Peers.awaitOneGroup(three);

        int fed = 0;
        for (Feeder feeder : feeders.values()) {
            fed += feeder.stop();
        }
        WrittenRows csv = Peers.awaitSameRows(fed, three);
        for (PeerProcess p : three) {
            assertEquals(Readings.rows(1, feeders.get(p).fed()), csv.readings("s-" + p.id()));
        }
    }
}
