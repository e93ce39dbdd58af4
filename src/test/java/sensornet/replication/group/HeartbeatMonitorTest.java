package sensornet.replication.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.replication.group.GroupFixture.A;
import static sensornet.replication.group.GroupFixture.B;
import static sensornet.replication.group.GroupFixture.C;
import static sensornet.replication.group.GroupFixture.HEARTBEAT_TIMEOUT_MS;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import sensornet.model.Entries;
import sensornet.model.History;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.model.Standing;
import sensornet.model.ViewId;
import sensornet.replication.group.HeartbeatMonitor.Silence;
import sensornet.replication.wire.Message;

class HeartbeatMonitorTest {
    private final GroupFixture leader = new GroupFixture(A);
    private final Membership membership = new Membership(leader.group());

    @Test
    void memberIsOverdueOnlyAfterAMissedHeartbeat() {
        leader.install(A, A, B);
        leader.pass(7_000);
        assertEquals(Map.of(B.identity(), new Silence(7_000, false)), membership.heartbeat().silences());
        leader.pass(1);
        assertEquals(Map.of(B.identity(), new Silence(7_001, true)), membership.heartbeat().silences());
        membership.heard(B.identity());
        assertEquals(Map.of(B.identity(), new Silence(0, false)), membership.heartbeat().silences());
    }

    @Test
    void newLeaderReportsNoSilenceForPeersThatItDidNotMonitor() {
        List<Map<Identity, Silence>> atFailures = new ArrayList<>();
        leader.group().addListener(new ViewListener() {
            @Override
            public void onInstalled() {
            }

            @Override
            public void onFailed(Identity peer, Failure failure) {
                atFailures.add(membership.heartbeat().silences());
            }
        });
        leader.install(C, A, B, C);
        leader.pass(3_600_000);
        leader.install(A, A);
        assertEquals(List.of(Map.of(), Map.of()), atFailures);
    }

    @Test
    void aMemberThatIsSilentForLongerThanTheTimeoutIsGivenUp() {
        leader.install(A, A, B);
        leader.pass(HEARTBEAT_TIMEOUT_MS);
        membership.onTick();
        assertEquals(Phase.LEADER, leader.group().phase());
        leader.pass(1);
        membership.onTick();
        assertEquals(Phase.COORDINATING, leader.group().phase());
    }

    @Test
    void aLeaderWhoseOwnDiskHangsBlamesNobody() {
        leader.install(A, A, B);
        leader.group().journal().append(new Entries(1, GroupFixture.run(A, 1, 1)));
        leader.pass(2 * HEARTBEAT_TIMEOUT_MS);
        membership.onTick();
        assertEquals(Phase.LEADER, leader.group().phase());
        assertEquals(Map.of(), membership.heartbeat().silences());
    }

    @Test
    void aLeaderShowsAtEachIntervalThatItLives() {
        PeerFixture a = new PeerFixture(A).in(A, A, B).holding(2);
        a.passes(10_000 - 50);
        assertEquals(2, a.count(B, Message.Heartbeat.class));
        a.passes(100);
        a.membership.onLinkRestored(B.identity());
        assertEquals(4, a.count(B, Message.Heartbeat.class), "after a broken link at once");
        assertEquals(new Message.Heartbeat(a.group.view().id(), 2, 2, 0), a.sent(B, Message.Heartbeat.class).get(0));
    }

    /** A hanging disk under a living thread would stop the whole group for ever (F18). */
    @Test
    void aMemberThatAnswersAndStoresNothingIsGivenUp() {
        PeerFixture a = new PeerFixture(A).in(A, A, B).holding(2);
        a.membership.heartbeat().progress(B.identity(), 1);
        hear(a, B, HEARTBEAT_TIMEOUT_MS);
        assertEquals(Phase.LEADER, a.group.phase());
        a.membership.heartbeat().progress(B.identity(), 1); // nothing new
        hear(a, B, 1_000);
        assertEquals(Phase.COORDINATING, a.group.phase());

        PeerFixture well = new PeerFixture(A).in(A, A, B).holding(2);
        well.membership.heartbeat().progress(B.identity(), 2);
        hear(well, B, 2 * HEARTBEAT_TIMEOUT_MS);
        well.holding(3);
        hear(well, B, HEARTBEAT_TIMEOUT_MS);
        assertEquals(Phase.LEADER, well.group.phase(), "it has as long for each reading");
        hear(well, B, 1_000);
        assertEquals(Phase.COORDINATING, well.group.phase());
    }

    private static void hear(PeerFixture a, Member from, long ms) {
        for (long left = ms; left > 0; left -= 1_000) {
            a.membership.heard(from.identity());
            a.passes(1_000);
        }
    }

    /** It costs the group a timeout each time. */
    @Test
    void aMemberThatHungIsNotBackAtOnceAndNeitherIsItsHostUnlessOthersLiveThere() {
        Member far = new Member(Identity.drawn("far", 7), "127.0.0.7", 5007);
        Member sameHost = new Member(Identity.drawn("other", 8), "127.0.0.7", 5008);
        for (boolean acknowledged : new boolean[] {false, true}) {
            assertEquals(acknowledged ? List.of() : List.of(new Message.Wait()), afterHanging(far, sameHost, acknowledged));
            assertEquals(List.of(new Message.Wait()), afterHanging(far, new Member(Identity.drawn("far", 9), "127.0.0.9", 5009), acknowledged));
        }
        assertEquals(List.of(), afterHanging(new Member(Identity.drawn("near", 7), B.host(), 5007), GroupFixture.D, false), "B lives there");
    }

    /** What a newcomer is told after a member was silent for too long. */
    private static List<Message.Wait> afterHanging(Member hung, Member newcomer, boolean acknowledged) {
        PeerFixture a = new PeerFixture(A).in(A, A, B, hung);
        a.membership.heartbeat().progress(B.identity(), 0);
        if (acknowledged) {
            a.membership.heartbeat().progress(hung.identity(), 0);
        }
        hear(a, B, HEARTBEAT_TIMEOUT_MS + 1_000);
        assertEquals(Phase.COORDINATING, a.group.phase());
        a.diskIsDone();
        a.hears(B, PeerFixture.promise(a.group.promised(), a.group.journal().standing(), History.FULL));
        assertEquals(List.of(A, B), a.group.view().members());
        a.hears(newcomer, new Message.Join(a.group.view().id(), newcomer, new Standing(ViewId.NONE, 0), 0, a.group.settings().options(), 1));
        return a.sent(newcomer, Message.Wait.class);
    }

    @Test
    void aMemberGivesUpALeaderThatIsSilentOrCommitsNothing() {
        PeerFixture b = new PeerFixture(B).in(A, A, B);
        b.passes(HEARTBEAT_TIMEOUT_MS);
        assertEquals(Phase.MEMBER, b.group.phase());
        b.passes(50);
        assertEquals(Phase.COORDINATING, b.group.phase());

        PeerFixture stuck = new PeerFixture(B).in(A, A, B);
        stuck.group.journal().append(new Entries(1, GroupFixture.run(B, 1, 1)));
        stuck.diskIsDone();
        hear(stuck, A, 2 * HEARTBEAT_TIMEOUT_MS);
        assertEquals(Phase.MEMBER, stuck.group.phase());
        hear(stuck, A, 1_000);
        assertEquals(Phase.COORDINATING, stuck.group.phase());
    }
}
