package sensornet.replication.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.replication.group.GroupFixture.A;
import static sensornet.replication.group.GroupFixture.B;
import static sensornet.replication.group.GroupFixture.C;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import sensornet.base.LogLines;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.model.View;
import sensornet.model.ViewId;
import sensornet.replication.wire.Message;

/** People grep for these lines. */
class ViewLogTest {
    private final LogLines lines = new LogLines(ViewLog.class);
    private final List<Identity> failed = new ArrayList<>();
    private final ViewLog log = new ViewLog(List.of(new ViewListener() {
        @Override
        public void onInstalled() {
        }

        @Override
        public void onFailed(Identity peer, Failure failure) {
            failed.add(peer);
        }
    }));
    private long epoch;

    @AfterEach
    void stopListening() {
        lines.close();
    }

    private List<String> installed(String became, List<String> left, Member... members) {
        lines.clear();
        log.installed(new View(new ViewId(++epoch, members[0].identity()), List.of(members), true), became, left, 1);
        return lines.all();
    }

    @Test
    void eachChangeIsToldOnce() {
        assertEquals(List.of("Peer a is now part of the network", "Peer b is now part of the network", "Peer c is now part of the network",
                "Peer a became the Group Leader via election", "Updated group view: view_id=1 leader=a members=[a, b, c]"),
                installed("a", List.of(), A, B, C));
        log.failed(B.identity(), Failure.KILLED);
        log.failed(B.identity(), Failure.KILLED);
        assertEquals("Peer b failed", lines.all().get(5));
        assertEquals(6, lines.all().size());
        assertEquals(List.of(B.identity()), failed);
        assertEquals(List.of("Peer c left the network", "Updated group view: view_id=2 leader=a members=[a]"), installed(null, List.of("c"), A));
    }

    @Test
    void whoIsNotInTheNextViewHasFailed() {
        installed(null, List.of(), A, B);
        assertEquals(List.of("Peer b failed", "Updated group view: view_id=2 leader=a members=[a]"), installed(null, List.of(), A));
    }

    @Test
    void whoHasMovedHasNotFailed() {
        installed(null, List.of(), A, B);
        Member moved = new Member(Identity.drawn("a", 9), "127.0.0.9", 5001);
        log.moved(A.identity(), moved);
        assertEquals(List.of("Updated group view: view_id=2 leader=b members=[b, a]"), installed(null, List.of(), B, moved));
    }

    @Test
    void whoComesBackCanFailAgain() {
        installed(null, List.of(), A, B);
        installed(null, List.of(), A);
        assertEquals("Peer b is now part of the network", installed(null, List.of(), A, B).get(0));
        assertEquals("Peer b failed", installed(null, List.of(), A).get(0));
    }

    @Test
    void aLeaderIsElectedOnceAndThenLeadsOn() {
        GroupFixture a = new GroupFixture(A);
        a.install(A, A, B);
        a.install(A, A, B, C);
        a.install(B, A, B);
        a.install(A, A, B);
        assertEquals(2, lines.all().stream().filter("Peer a became the Group Leader via election"::equals).count());
    }

    @Test
    void whoLeavesHasNotFailed() {
        PeerFixture a = new PeerFixture(A).in(A, A, B);
        lines.clear();
        a.hears(B, new Message.Leave(a.group.view().id()));
        a.diskIsDone();
        assertEquals(List.of("Peer b left the network", "Updated group view: view_id=2 leader=a members=[a]"), lines.all());
    }

    /** LEAVE goes to the leader only, and the process may have ended before the next view is there. */
    @Test
    void whoLeavesHasNotFailedForAMemberThatSeesItsProcessEnd() {
        PeerFixture b = new PeerFixture(B).in(A, A, B, C);
        lines.clear();
        b.membership.onGone(C.identity(), Failure.KILLED);
        View next = new View(b.next(A), List.of(A, B), true);
        b.group.promise(next.id());
        b.group.install(next, 1, List.of("c"));
        assertEquals(List.of("Peer c left the network", "Updated group view: view_id=2 leader=a members=[a, b]"), lines.all());
    }

    @Test
    void aMemberTellsWhyAnotherFailedOnceTheNextViewLacksIt() {
        PeerFixture b = new PeerFixture(B).in(A, A, B, C);
        List<Failure> told = new ArrayList<>();
        b.group.addListener(new ViewListener() {
            @Override
            public void onInstalled() {
            }

            @Override
            public void onFailed(Identity peer, Failure failure) {
                told.add(failure);
            }
        });
        b.membership.onGone(C.identity(), Failure.KILLED);
        b.in(A, A, B);
        assertEquals(List.of(Failure.KILLED), told);
    }

    @Test
    void aFailureIsToldBeforeTheNextViewIsThere() {
        PeerFixture a = new PeerFixture(A).in(A, A, B, C);
        lines.clear();
        a.membership.onGone(B.identity(), Failure.KILLED);
        assertEquals(List.of("Peer b failed"), lines.all());
    }
}
