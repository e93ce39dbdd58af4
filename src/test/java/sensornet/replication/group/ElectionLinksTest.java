package sensornet.replication.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.replication.group.GroupFixture.A;
import static sensornet.replication.group.GroupFixture.B;
import static sensornet.replication.group.GroupFixture.C;
import static sensornet.replication.group.GroupFixture.D;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import sensornet.model.Identity;
import sensornet.model.Member;

/** A leads, and the priority is by id: the last of the others will coordinate the next round. */
class ElectionLinksTest {
    private static final List<Member> OTHERS = Stream.of(B, C, D).sorted(Comparator.comparing(Member::id, Priority.ID)).toList();
    private static final Member HIGHEST = OTHERS.get(2);

    private static List<Member> linksOf(Member self) {
        GroupFixture peer = new GroupFixture(self);
        ElectionLinks links = new ElectionLinks(peer.group());
        peer.install(A, A, B, C, D);
        links.onTick();
        assertEquals(List.of(), peer.standingBy(), "another view may follow at once");
        peer.pass(500);
        links.onTick();
        links.onTick();
        return peer.standingBy();
    }

    @Test
    void aMemberKeepsALinkToTheOneThatWillCoordinate() {
        assertEquals(List.of(HIGHEST), linksOf(OTHERS.get(0)));
    }

    @Test
    void theOneThatWillCoordinateKeepsLinksToTheOtherMembers() {
        assertEquals(Set.copyOf(OTHERS.subList(0, 2)), Set.copyOf(linksOf(HIGHEST)));
    }

    @Test
    void aLargeGroupDialsNobodyWhileOnePeerAfterAnotherJoins() {
        GroupFixture peer = new GroupFixture(B);
        ElectionLinks links = new ElectionLinks(peer.group());
        List<Member> members = fifty();
        for (int size = 20; size <= 50; size++) {
            peer.install(A, members.subList(0, size).toArray(Member[]::new));
            peer.pass(1_000);
            links.onTick();
        }
        assertEquals(List.of(), peer.standingBy());

        peer.pass(4_000);
        links.onTick();
        assertEquals(List.of(members.get(49)), peer.standingBy());
    }

    @Test
    void aLargeGroupKeepsItsLinksWhileALowerPeerComesAndGoes() {
        GroupFixture peer = new GroupFixture(B);
        ElectionLinks links = new ElectionLinks(peer.group());
        List<Member> members = fifty();
        peer.install(A, members.toArray(Member[]::new));
        members.remove(2);
        peer.install(A, members.toArray(Member[]::new));
        peer.pass(500);
        links.onTick();
        assertEquals(List.of(members.get(48)), peer.standingBy());
    }

    /** With rising ids. */
    private static List<Member> fifty() {
        List<Member> members = new ArrayList<>(List.of(A, B));
        for (int i = 3; i <= 50; i++) {
            members.add(new Member(Identity.drawn(String.format("p%02d", i), i), "127.0.0.1", 5000 + i));
        }
        return members;
    }

    @Test
    void theLeaderHasLinksToEverybodyAnyway() {
        assertEquals(List.of(), linksOf(A));
    }
}
