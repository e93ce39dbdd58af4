package sensornet.process.lessons;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.Readings;

/** A member dies without a word. The others notice that, agree on a view without it, and go on recording. */
class FaultToleranceIT {
    @RegisterExtension
    final Peers peers = Peers.forLesson();

    @Test
    void theViewShrinksWhenAMemberIsKilled() throws IOException {
        // Each peer is a process of its own: java -jar peer.jar.
        List<PeerProcess> three = peers.startAll("peer1", "peer2", "peer3");
        PeerProcess leader = Peers.awaitOneGroup(three);
        PeerProcess member = Peers.without(three, leader).get(0);

        member.kill9();

        // The two that are left have one view, with the same leader as before.
        List<PeerProcess> two = Peers.without(three, member);
        assertSame(leader, Peers.awaitOneGroup(two));
        for (PeerProcess peer : two) {
            peers.grep(peer, "Peer " + member.id() + " failed");
            peers.grep(peer, "Updated group view");
            assertFalse(peer.logged("Peer " + leader.id() + " failed"), peer.id() + " blames its leader");
        }
        // The leader did not have to wait for a heartbeat, since a killed process closes its sockets.
        peers.grep(leader, "Gave up " + member.id() + ": its connection closed");

        // A row is written when all members have it, so the dead one would hold these up if it still counted.
        leader.feed(Readings.lines("freezer", 1, 10));
        Peers.awaitSameRows(10, two);
    }
}
