package sensornet.replication.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.model.Identity;
import sensornet.model.Run;
import sensornet.model.ViewId;
import sensornet.replication.wire.Message;

class SendQueueTest {
    @Test
    void queueIsBoundedInBytes() {
        SendSpace space = new SendSpace(5_000);
        SendQueue queue = new SendQueue(space, 10_000, 1_000);
        int taken = 0;
        while (queue.offer(new Frame(request(600)))) {
            taken++;
        }
        assertEquals(10, taken);
        List<Frame> out = new ArrayList<>();
        queue.drainTo(out, 1);
        assertEquals(1, out.size(), "at least one, however large");
        queue.drainTo(out, Long.MAX_VALUE);
        assertEquals(10, out.size());
        assertEquals(0, queue.bytes());
        assertTrue(space.isExceeded(), "until they are written");
        out.forEach(space::release);
        assertEquals(0, space.used());
    }

    @Test
    void queueIsBoundedInMessages() {
        SendQueue queue = new SendQueue(new SendSpace(0), 1 << 20, 2);
        assertTrue(queue.offer(new Frame(Loopback.number(1))));
        assertTrue(queue.offer(new Frame(Loopback.number(2))));
        assertFalse(queue.offer(new Frame(Loopback.number(3))));
        assertEquals(2, queue.clear());
        assertEquals(0, queue.bytes());
    }

    @Test
    void aMessageForSeveralReceiversTakesItsSpaceOnce() {
        SendSpace space = new SendSpace(1_000);
        SendQueue one = new SendQueue(space, 1 << 20, 10);
        SendQueue other = new SendQueue(space, 1 << 20, 10);
        Frame frame = new Frame(request(500));
        one.offer(frame);
        other.offer(frame);
        assertEquals(frame.size(), space.used());
        one.clear();
        assertEquals(frame.size(), space.used());
        other.clear();
        assertEquals(0, space.used());
    }

    /** Of so many bytes of payloads, which have to be readings. */
    static Message request(int bytes) {
        String payload = "DATA|s|2024-01-01T00:00:00Z|1||";
        int count = Math.max(1, bytes / (payload.length() + 1));
        int more = bytes + 1 - count * (payload.length() + 1);
        String first = payload.replace("|1||", "|" + "1".repeat(1 + more / 2) + "|" + "1".repeat(more - more / 2) + "|");
        byte[] text = (first + (";" + payload).repeat(count - 1)).getBytes(java.nio.charset.StandardCharsets.US_ASCII);
        return new Message.SequencerRequest(new ViewId(1, Identity.drawn("a", 1)),
                new Run(Identity.drawn("a", 1), 1, count, text), false);
    }
}
