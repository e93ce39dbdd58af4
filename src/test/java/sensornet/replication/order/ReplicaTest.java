package sensornet.replication.order;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.replication.group.GroupFixture.A;
import static sensornet.replication.group.GroupFixture.B;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sensornet.model.Entries;
import sensornet.replication.group.GroupFixture;
import sensornet.replication.group.Membership;
import sensornet.replication.wire.Message;

/** A leads this member, B. */
class ReplicaTest {
    private final GroupFixture member = new GroupFixture(B);
    private final Replica replica = new Replica(member.group(), new Membership(member.group()).retention());

    @BeforeEach
    void isInAView() {
        member.install(A, A, B);
    }

    private void append(long first, int count, long committed) {
        replica.onAppend(new Message.Append(member.group().view().id(), committed, new Entries(first, GroupFixture.run(A, first, count))));
    }

    private List<Long> acknowledged() {
        return member.sent(Message.Ack.class).stream().map(Message.Ack::last).toList();
    }

    @Test
    void whatIsOnDiskIsAcknowledgedOnce() {
        replica.acknowledge();
        append(1, 3, 0);
        replica.acknowledge();
        assertEquals(List.of(0L), acknowledged(), "only that the view is installed");
        member.diskIsDone();
        replica.acknowledge();
        replica.acknowledge();
        assertEquals(List.of(0L, 3L), acknowledged());
        replica.repeat();
        assertEquals(List.of(0L, 3L, 3L), acknowledged());
    }

    /** F6. */
    @Test
    void nothingIsAcknowledgedAfterAHigherPromise() {
        append(1, 3, 0);
        member.promise(A);
        member.diskIsDone();
        replica.repeat();
        assertEquals(List.of(), acknowledged());
    }

    @Test
    void readingsAreTakenOnceAndInOrder() {
        append(4, 1, 0);
        assertEquals(0, member.group().journal().last());
        append(1, 3, 0);
        append(2, 4, 0);
        append(1, 3, 0);
        assertEquals(5, member.group().journal().last());
        assertEquals(5, member.group().journal().lastOf(A.identity()));
    }

    @Test
    void rowsAreShownUpToWhatTheLeaderHasCommitted() {
        append(1, 3, 2);
        assertEquals(2, member.group().journal().committed());
        replica.onCommit(new Message.Commit(member.group().view().id(), 3));
        assertEquals(3, member.group().journal().committed());
    }

    @Test
    void aHeartbeatIsAnsweredWithWhatIsHereAndTheLastAcknowledgement() {
        append(1, 3, 0);
        member.diskIsDone();
        replica.onHeartbeat(A, new Message.Heartbeat(member.group().view().id(), 7, 2, 0));
        assertEquals(List.of(new Message.HeartbeatAck(member.group().view().id(), 3, 7, 0)), member.sent(Message.HeartbeatAck.class));
        assertEquals(List.of(3L), acknowledged());
        assertEquals(2, member.group().journal().committed());
    }

    /** Nothing has to be on disk for that. */
    @Test
    void aViewBelowTheQuorumIsAcknowledgedAtOnce() {
        GroupFixture alone = new GroupFixture(B, 0, 3);
        Replica replica = new Replica(alone.group(), new Membership(alone.group()).retention());
        alone.install(A, A, B);
        assertEquals(1, alone.sent(Message.Ack.class).size());
        replica.acknowledge();
        assertEquals(1, alone.sent(Message.Ack.class).size());
    }

    /** Found by fuzzing: one message in the name of such a view's leader ended a peer. */
    @Test
    void belowTheQuorumNothingIsOrderedOrShown() {
        GroupFixture alone = new GroupFixture(B, 0, 3);
        Replica replica = new Replica(alone.group(), new Membership(alone.group()).retention());
        alone.install(A, A, B);
        replica.onAppend(new Message.Append(alone.group().view().id(), 1, new Entries(1, GroupFixture.run(A, 1, 1))));
        replica.onCommit(new Message.Commit(alone.group().view().id(), 1));
        assertEquals(List.of("append_below_quorum"), alone.counted());
        assertEquals(0, alone.group().journal().last());
    }
}
