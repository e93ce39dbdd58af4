package sensornet.replication.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static sensornet.replication.group.GroupFixture.A;
import static sensornet.replication.group.GroupFixture.B;

import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.FullTier;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.model.Offer;
import sensornet.replication.wire.Message;

/** Two groups whose leaders have the same peer ID cannot merge, so exactly one leader has to stop. */
@FullTier
class DuplicateLeaderIdTest {
    private static final Member TWIN = new Member(Identity.drawn("a", 9), "127.0.0.1", 5009);

    @Test
    void onlyOneOfTwoLeadersWithTheSameIdStops() {
        PeerFixture original = new PeerFixture(A).in(A, A, B);
        PeerFixture twin = new PeerFixture(TWIN).in(TWIN, TWIN);
        offerMerge(original, twin);
        offerMerge(twin, original);

        assertThat(original.outside.stopped()).startsWith("1 another peer with the id a").contains("127.0.0.1:5009", "--peer-id");
        assertEquals(List.of(), original.outside.sent(Message.Go.class));
        assertNull(twin.outside.stopped());
        assertEquals(Phase.LEADER, twin.group.phase());
    }

    @Test
    void cloneThatStartedWithoutANetworkStopsInsteadOfTheOriginalWithTheLongerHistory() {
        PeerFixture original = new PeerFixture(A).in(A, A, B).holding(100);
        PeerFixture clone = new PeerFixture(TWIN).in(TWIN, TWIN).holding(90);
        clone.membership.onRequest(new SelfDescription(original.group).beacon());
        clone.probed(A, PeerEvents.ProbeResult.ALIVE);
        clone.outside.sent(A, Message.AddedToNetwork.class).forEach(offer -> original.hears(TWIN, offer));
        original.outside.sent(TWIN, Message.AddedToNetwork.class).forEach(offer -> clone.hears(A, offer));

        assertNull(original.outside.stopped());
        assertThat(clone.outside.stopped()).startsWith("1 another peer with the id a");
        assertThat(clone.group.isDuplicate()).isTrue();
    }

    private static void offerMerge(PeerFixture from, PeerFixture to) {
        GroupView group = from.group;
        Offer offer = new Offer(group.self(), group.view().id(), true, group.journal().standing(), List.of(), 5,
                group.settings().options(), 0, 1);
        to.hears(group.self(), new Message.AddedToNetwork(offer));
    }
}
