package sensornet.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.replication.wire.Message;

/** Whatever ends a peer, what its sensors gave and no group took is on disk for the next start. */
class PutAsideTest {
    private static final String READING = "DATA|s1|2026-01-01T00:00:10Z|1.5||";
    private final LonePeer peer = new LonePeer(new Member(Identity.drawn("a", 1), "127.0.0.1", 5001));

    private void assertPutAside(String reason) {
        assertTrue(peer.stopped.startsWith(reason), peer.stopped);
        assertEquals(1, peer.disk.list().stream().filter("parked-1"::equals).count());
        assertTrue(new String(peer.disk.content("parked-1"), StandardCharsets.US_ASCII).contains(READING));
    }

    @Test
    void aRefusedNewcomerPutsItsReadingsAside() {
        assertTrue(peer.offer(READING));
        peer.protocol.onMessage(new Member(Identity.drawn("b", 2), "127.0.0.1", 5002), new Message.Refused("id in use"));
        assertPutAside("refused by b");
    }

    @Test
    void heldReadingsAreStillAcceptedWhenTheStoreFails() {
        peer.protocol.beforeStoreFailure(() -> assertTrue(peer.offer(READING)));
        peer.protocol.onStoreFailed("the disk failed");
        assertPutAside("the disk failed; 1 readings");
    }

    @Test
    void aPeerWhoseStoreFailedGivesThemToTheDiskAllTheSame() {
        assertTrue(peer.offer(READING));
        peer.protocol.onStoreFailed("the disk failed");
        assertPutAside("the disk failed; 1 readings");
    }
}
