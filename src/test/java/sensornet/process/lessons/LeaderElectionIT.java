package sensornet.process.lessons;

import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;

/** The bully algorithm: when the leader dies, the living peer with the highest id takes over. */
class LeaderElectionIT {
    @RegisterExtension
    final Peers peers = Peers.forLesson();

    @Test
    void survivorWithTheHighestIdLeadsWhenTheLeaderIsKilled() {
        // Each peer is a process of its own: java -jar peer.jar.
        List<PeerProcess> three = peers.startAll("peer1", "peer2", "peer3");
        PeerProcess leader = Peers.awaitOneGroup(three);

        leader.kill9();

        // Both survivors notice it, and agree on a view that the higher one leads.
        List<PeerProcess> two = Peers.without(three, leader);
        PeerProcess higher = Peers.highest(two);
        PeerProcess lower = Peers.without(two, higher).get(0);
        assertSame(higher, Peers.awaitOneGroup(two));
        two.forEach(peer -> peers.grep(peer, "Peer " + leader.id() + " failed"));

        // The winner has announced itself with COORDINATOR, and then taken the lead.
        peers.grep(lower, "Received COORDINATOR announcement: " + higher.id());
        peers.grep(higher, "Peer " + higher.id() + " became the Group Leader via election");
    }
}
