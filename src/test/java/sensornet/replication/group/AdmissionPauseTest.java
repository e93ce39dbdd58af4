package sensornet.replication.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.model.ViewId;

class AdmissionPauseTest {
    private static final long WAITED_MS = 5_000;

    /** However long the peer runs by then. */
    @Test
    void theFirstPauseIsAsLongAsTheGroupHasWaitedForTheJoiner() {
        for (long upTimeMs : new long[] {10_000, 3_600_000}) {
            GroupFixture peer = new GroupFixture(GroupFixture.A);
            peer.pass(upTimeMs);
            AdmissionPause pause = new AdmissionPause();
            pause.onRound(new ViewId(1, GroupFixture.A.identity()), List.of(GroupFixture.C), peer.group().now());
            peer.pass(WAITED_MS);
            peer.install(GroupFixture.A, GroupFixture.A, GroupFixture.B);
            assertEquals(List.of(GroupFixture.C), pause.onInstalled(peer.group(), new Shunned(64)));
            long now = peer.group().now();
            assertFalse(pause.isOver(now + WAITED_MS - 1));
            assertTrue(pause.isOver(now + WAITED_MS));
        }
    }

    /** A member had promised more, and the next round began without the joiners. */
    @Test
    void nobodyIsBlamedForARoundThatAnotherOneReplaced() {
        GroupFixture peer = new GroupFixture(GroupFixture.A);
        AdmissionPause pause = new AdmissionPause();
        pause.onRound(new ViewId(1, GroupFixture.A.identity()), List.of(GroupFixture.C), 0);
        peer.promise(GroupFixture.A);
        peer.install(GroupFixture.A, GroupFixture.A, GroupFixture.B);
        assertEquals(List.of(), pause.onInstalled(peer.group(), new Shunned(64)));
        assertTrue(pause.isOver(0));
    }
}
