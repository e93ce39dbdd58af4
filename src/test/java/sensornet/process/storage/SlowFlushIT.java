package sensornet.process.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Await;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.Readings;

/** Tests G11 with real peers and the default timeouts, while each flush of one host takes 3 s. */
class SlowFlushIT {
    private static final Duration PATIENCE = Duration.ofSeconds(180);
    private static final List<String> OPTIONS = List.of("--sensor", "stdin", "--keep-data");

    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    void slowHostLosesAMergeRejoinsAndLeadsAfterAFailover() throws IOException {
        PeerProcess leader = peers.startPlain("b", OPTIONS);
        leader.feed(Readings.lines("b", 1, 30));
        Peers.awaitSameRows(30, List.of(leader));
        PeerProcess member = peers.startPlain("a", OPTIONS);
        Peers.awaitOneGroup(List.of(leader, member));
        leader.pause();
        member.pause();

        Path isSlow = peers.dir().resolve("slow");
        PeerProcess slow = WornCard.start(peers, "slow", List.of(), "FLUSH_WHILE=" + isSlow, "FLUSH_MS=3000");
        slow.feed(Readings.lines("slow", 1, 10));
        Peers.awaitSameRows(10, List.of(slow));
        Files.createFile(isSlow);
        leader.resume();
        member.resume();
        Peers.awaitOneGroup(List.of(leader, member, slow), PATIENCE);
        Await.until("the slow host shows all rows", PATIENCE, () -> slow.csv().rowCount() == 40);
        assertEquals(1, slow.log().stream().filter(line -> line.contains("Cut 10 readings")).count(), slow::describe);

        int views = member.views().size();
        leader.kill9();
        assertEquals(slow, Peers.awaitOneGroup(List.of(member, slow), PATIENCE));
        member.feed(Readings.lines("a", 1, 1));
        Await.until("the slow host shows the new row", PATIENCE, () -> slow.csv().rowCount() == 41);
        Peers.awaitSameRows(41, List.of(member, slow));
        assertEquals(views + 1, member.views().size(), member::describe);
    }
}
