package sensornet.replication.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.replication.group.GroupFixture.A;
import static sensornet.replication.group.GroupFixture.B;

import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.model.Entries;
import sensornet.model.Standing;
import sensornet.model.View;
import sensornet.model.ViewId;
import sensornet.model.ViewMark;
import sensornet.replication.journal.StoreOp;

class GroupViewTest {
    private final GroupFixture peer = new GroupFixture(A);

    @Test
    void onlyTheViewOfTheRoundThatWasPromisedLastIsInstalled() {
        ViewId earlier = new ViewId(1, B.identity());
        peer.group().promise(earlier);
        peer.group().promise(new ViewId(2, B.identity()));
        assertThrows(IllegalStateException.class, () -> peer.group().install(new View(earlier, List.of(A, B), true), 1, List.of()));
        peer.install(B, A, B);
        assertEquals(3, peer.group().view().id().epoch());
    }

    @Test
    void aDiskThatDoesNotReadHangsToo() {
        peer.install(A, A, B);
        peer.pass(10 * peer.group().settings().diskTimeoutMs());
        assertFalse(peer.group().diskHangs());
        peer.group().journal().read(new StoreOp.Read(1, 0, 1, "tag"));
        peer.pass(peer.group().settings().diskTimeoutMs() + 1);
        assertTrue(peer.group().diskHangs());
        peer.group().journal().onRead();
        assertFalse(peer.group().diskHangs());
        peer.group().journal().read(new StoreOp.ReadBase("tag"));
        peer.pass(peer.group().settings().diskTimeoutMs() + 1);
        assertTrue(peer.group().diskHangs());
    }

    /** Otherwise a peer that may have lost readings could depose a group that has them (F4). */
    @Test
    void aJournalThatDoesNotCountIsNotShownToOtherGroups() {
        GroupFixture peer = new GroupFixture(A, 0, 2);
        ViewId view = new ViewId(1, B.identity());
        peer.group().promise(view);
        peer.group().journal().mark(new ViewMark(view, 1));
        peer.group().journal().append(new Entries(1, GroupFixture.run(B, 1, 5)));
        peer.group().journal().commit(5);
        assertEquals(new Standing(ViewId.NONE, 0), peer.group().shown());
        peer.install(A, A, B);
        assertEquals(new Standing(peer.group().view().id(), 5), peer.group().shown());
    }
}
