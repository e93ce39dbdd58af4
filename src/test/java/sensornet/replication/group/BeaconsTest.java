package sensornet.replication.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.replication.group.GroupFixture.A;
import static sensornet.replication.group.GroupFixture.B;
import static sensornet.replication.group.GroupFixture.C;

import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.model.Member;
import sensornet.replication.wire.Message;

/** How often a peer calls for other groups. */
class BeaconsTest {
    private static final int MINUTE_MS = 60_000;

    private final GroupFixture peer = new GroupFixture(A);
    private final Beacons beacons = new Beacons(peer.group(), new SelfDescription(peer.group()));

    private int callsInAMinute() {
        peer.forget();
        for (int i = 0; i < MINUTE_MS / 50; i++) {
            peer.pass(50);
            beacons.onTick();
        }
        return peer.sent(null, Message.NewPeerRequest.class).size();
    }

    @Test
    void aLeaderBroadcastsEachSecondAndCallsSeedsAndFormerMembersEachFiveSeconds() {
        peer.install(A, A, B, C);
        assertEquals(60 + 12, callsInAMinute(), "everybody, and a seed");
        peer.install(A, A, C);
        assertEquals(60 + 12 + 12, callsInAMinute(), "and B");
    }

    @Test
    void aKnownHostIsCalledOnceAndOnlyWhileItIsAbsent() {
        peer.group().setKnownHosts(List.of(new Settings.Seed(B.host(), B.port()), new Settings.Seed(C.host(), C.port())));
        peer.install(A, A, B);
        assertEquals(60 + 12 + 12, callsInAMinute(), "C");
        peer.install(A, A);
        assertEquals(60 + 12 + 24, callsInAMinute(), "B and C");
    }

    @Test
    void aRetiredHostIsNotCalled() {
        peer.install(A, A, B, C);
        peer.install(A, A);
        peer.group().setRetired(B.id()::equals);
        assertEquals(60 + 12 + 12, callsInAMinute(), "only C");
    }

    @Test
    void theAddressThatAHostHasLeftIsNotCalled() {
        peer.install(A, A, B);
        peer.install(A, A, new Member(B.identity(), "10.9.9.9", B.port()));
        assertEquals(60 + 12, callsInAMinute());
    }

    @Test
    void aMemberOfAWholeGroupIsSilent() {
        peer.install(B, A, B);
        assertEquals(0, callsInAMinute());
    }
}
