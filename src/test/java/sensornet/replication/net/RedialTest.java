package sensornet.replication.net;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import org.junit.jupiter.api.Test;
import sensornet.FreePorts;
import sensornet.base.Counters;
import sensornet.model.Identity;
import sensornet.model.Member;

/** Two signs prove that a peer was killed: see "Failure detection" in docs/internals/protocol.md. */
class RedialTest {
    private final Redial redial;

    /** Nobody listens where the other peer was. */
    RedialTest() throws Exception {
        Member peer = new Member(Identity.drawn("b", 1), "127.0.0.1", FreePorts.next());
        Member self = new Member(Identity.drawn("a", 1), "127.0.0.1", 9);
        redial = new Redial(new Dialer(Loopback.HOST, self, "sensors", new Counters(), new PlainTransport()), peer);
    }

    private Redial.Attempt attempt() throws Exception {
        Until.until(() -> System.nanoTime() - redial.notBefore() >= 0, "the time of the next attempt");
        return redial.attempt();
    }

    @Test
    void aPeerWhoseConnectionEndedIsDeadAtTheFirstRefusal() throws Exception {
        redial.begin(true);
        assertNotNull(attempt().killed());
    }

    @Test
    void aPeerToWhichNoConnectionWasIsDeadAtTheSecondRefusal() throws Exception {
        redial.begin(false);
        assertNull(attempt().killed());
        assertNotNull(attempt().killed());
    }

    @Test
    void anEarlierConnectionDoesNotCountAgain() throws Exception {
        redial.begin(true);
        redial.begin(false);
        assertNull(attempt().killed());
    }
}
