package sensornet.replication.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.replication.group.GroupFixture.A;
import static sensornet.replication.group.GroupFixture.B;
import static sensornet.replication.group.GroupFixture.C;
import static sensornet.replication.group.GroupFixture.D;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.model.Identity;
import sensornet.model.Member;

/** A leads B. */
class NextMembersTest {
    private final GroupFixture leader = new GroupFixture(A);
    private final NextMembers next = new NextMembers(leader.group(), new Suspicions(leader.group()));

    NextMembersTest() {
        leader.install(A, A, B);
    }

    /** Either it is a member of the next view, or it did not want to be (F17). */
    @Test
    void aPeerThatInstalledAnotherViewIsInvitedOnce() {
        next.addStray(C);
        assertEquals(List.of(D, A, B, C), next.with(List.of(D)));
        leader.install(A, A, B);
        assertEquals(List.of(A, B), next.with(List.of()));
    }

    @Test
    void joinersThatDoNotFitGoOnWaiting() {
        List<Member> joiners = new ArrayList<>();
        for (int i = 0; i < GroupView.MAX_MEMBERS; i++) {
            joiners.add(new Member(Identity.drawn("j" + i, 1), "127.0.0.1", 6_000 + i));
        }
        List<Member> invited = next.with(joiners);
        assertEquals(GroupView.MAX_MEMBERS, invited.size());
        assertEquals(List.of(joiners.get(joiners.size() - 1), A, B), invited.subList(GroupView.MAX_MEMBERS - 3, GroupView.MAX_MEMBERS));
        assertEquals(List.of("member_limit"), leader.counted());
    }
}
