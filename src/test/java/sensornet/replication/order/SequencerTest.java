package sensornet.replication.order;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.replication.group.GroupFixture.A;
import static sensornet.replication.group.GroupFixture.B;
import static sensornet.replication.group.GroupFixture.C;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sensornet.replication.group.GroupFixture;
import sensornet.replication.group.Membership;
import sensornet.replication.wire.Message;

class SequencerTest {
    private final GroupFixture leader = new GroupFixture(A);
    private final Sequencer sequencer = new Sequencer(leader.group(), new Membership(leader.group()).heartbeat());

    @BeforeEach
    void leads() {
        leader.install(A, A, B, C);
    }

    private void request(long firstN, int count) {
        sequencer.onRequest(new Message.SequencerRequest(leader.group().view().id(), GroupFixture.run(B, firstN, count), false));
    }

    @Test
    void readingsAreCommittedWhenEveryMemberHoldsThem() {
        request(1, 3);
        leader.diskIsDone();
        sequencer.onAck(B, 3);
        assertEquals(0, leader.group().journal().committed());
        sequencer.onAck(C, 2);
        assertEquals(2, leader.group().journal().committed());
        assertEquals(Map.of(B.identity(), 3L, C.identity(), 2L), sequencer.acknowledged());
    }

    @Test
    void aRunIsOrderedOnlyAsTheNextOneOfItsOrigin() {
        request(2, 1);
        assertEquals(0, leader.group().journal().last());
        request(1, 2);
        request(1, 2);
        assertEquals(2, leader.group().journal().last());
    }

    /** Otherwise one forged request would make all later readings of that peer look like repeated ones. */
    @Test
    void aGapThatNoRetentionCanLeaveIsNone() {
        for (long firstN : new long[] {100_000_000_000_000_000L, 1L << 33, 1_000_000_000}) {
            sequencer.onRequest(new Message.SequencerRequest(leader.group().view().id(), GroupFixture.run(B, firstN, 1), true));
            assertEquals(firstN > 1L << 32 ? 0 : 1, leader.group().journal().last());
        }
    }

    @Test
    void whatAMemberHasMissedIsSentAgainAfterTheHeartbeatThatShowsIt() {
        request(1, 3);
        request(4, 2);
        int sent = leader.sent(Message.Append.class).size();
        sequencer.onHeartbeatAck(B, new Message.HeartbeatAck(leader.group().view().id(), 3, 3, 0));
        assertEquals(sent, leader.sent(Message.Append.class).size(), "the rest may still be on its way");
        sequencer.onHeartbeatAck(B, new Message.HeartbeatAck(leader.group().view().id(), 3, 5, 0));
        assertEquals(sent + 1, leader.sent(Message.Append.class).size());
        assertEquals(4, leader.sent(Message.Append.class).get(sent).entries().first());
    }

    /** G10. */
    @Test
    void readingsWaitUntilTheMembersHoldEnoughOfTheOnesBefore() {
        int run = 50_000; // as many bytes
        for (int i = 0; i < 100; i++) {
            request(i * run + 1L, run);
        }
        long taken = leader.group().journal().last();
        assertTrue(taken >= 4 << 20 && taken < (4 << 20) + run, taken + " bytes");
        assertEquals((100 - taken / run) * (run - 1L), sequencer.waitingBytes());
        leader.diskIsDone();
        sequencer.onAck(B, taken);
        sequencer.onAck(C, 2L * run);
        assertEquals(taken + 2L * run, leader.group().journal().last());
        sequencer.onAck(C, taken);
        leader.diskIsDone();
        assertEquals(100L * run, leader.group().journal().last());
        assertEquals(0, sequencer.waitingBytes());
    }

    /** The member repeats what is dropped. */
    @Test
    void whatWaitsIsBoundedToo() {
        int run = 50_000;
        for (int i = 0; i < 500; i++) {
            request(i * run + 1L, run);
        }
        assertTrue(sequencer.waitingBytes() > (16 << 20) - run && sequencer.waitingBytes() <= 16 << 20, sequencer.waitingBytes() + " bytes");
        assertTrue(leader.counted().contains("request_over_window"));
    }

    @Test
    void belowTheQuorumNothingIsOrdered() {
        GroupFixture alone = new GroupFixture(A, 0, 3);
        Sequencer sequencer = new Sequencer(alone.group(), new Membership(alone.group()).heartbeat());
        alone.install(A, A, B);
        sequencer.onRequest(new Message.SequencerRequest(alone.group().view().id(), GroupFixture.run(B, 1, 1), false));
        assertEquals(0, alone.group().journal().last());
        assertEquals(List.of("request_below_quorum"), alone.counted());
    }

    @Test
    void anAcknowledgementOfWhatWasNeverSentDoesNotCount() {
        request(1, 3);
        leader.diskIsDone();
        sequencer.onAck(B, 3);
        sequencer.onAck(C, 4);
        assertEquals(0, leader.group().journal().committed());
    }

    /** Whoever has not installed it may still belong to a round that replaces it. */
    @Test
    void inANewViewNothingIsCommittedBeforeAllMembersHaveShownThatTheyInstalledIt() {
        sequencer.onAck(B, 0);
        sequencer.onAck(C, 0);
        leader.install(A, A, B, C);
        request(1, 1);
        leader.diskIsDone();
        sequencer.onAck(B, 1);
        assertEquals(0, leader.group().journal().committed());
        sequencer.onAck(C, 1);
        assertEquals(1, leader.group().journal().committed());
    }
}
