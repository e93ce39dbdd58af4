package sensornet.replication.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.base.Threads;
import sensornet.model.Identity;
import sensornet.model.Member;

class DialGateTest {
    private static final InetSocketAddress DOOR = new InetSocketAddress("127.0.0.1", 80);
    private final AtomicLong nanos = new AtomicLong();
    private final DialGate gate = new DialGate(nanos::get);
    private int dials;

    private DialResult dial(String id, DialResult result) {
        return gate.dial(DOOR, Identity.drawn(id, 1), () -> {
            dials++;
            return result;
        });
    }

    private void pass(long ms) {
        nanos.addAndGet(ms * 1_000_000);
    }

    private static DialResult other(String id) {
        return new DialResult.OtherPeer(new Member(Identity.drawn(id, 1), "127.0.0.1", 80));
    }

    @Test
    void anAddressIsDialledLessAndLessWhateverNamesAreSaidToBeThere() {
        for (int ms = 0; ms < 60_000; ms++) {
            dial("name" + ms, new DialResult.ConnectionRefused());
            pass(1);
        }
        assertTrue(dials >= 25 && dials <= 35, dials + " dials in a minute");
    }

    @Test
    void oneDialAtATimeGoesToAnAddress() {
        DialResult outer = gate.dial(DOOR, Identity.drawn("a", 1), () -> dial("b", new DialResult.ConnectionRefused()));
        assertInstanceOf(DialResult.NotNow.class, outer);
        assertEquals(0, dials);
    }

    @Test
    void whoAnsweredThereIsDialledAtOnceHoweverManyForgedNamesWereTried() {
        dial("member", other("member"));
        for (int i = 0; i < 20; i++) {
            dial("forged" + i, other("member"));
            pass(1_000);
        }
        dials = 0;
        for (int i = 0; i < 5; i++) {
            dial("member", new DialResult.ConnectionRefused());
        }
        assertEquals(5, dials);
    }

    /** A restarted peer has a new incarnation at the old address. */
    @Test
    void whoTookTheAddressOverIsDialledAtOnce() {
        dial("old", other("old"));
        dial("old", other("new"));
        dials = 0;
        dial("new", new DialResult.ConnectionRefused());
        dial("new", new DialResult.ConnectionRefused());
        assertEquals(2, dials);
    }

    /** Thirty forged newcomers at the address of a third party. */
    @Test
    @Tag("long")
    void aThirdPartyThatStrangersNameIsHardlyTroubled() throws Exception {
        AtomicInteger knocks = new AtomicInteger();
        try (Loopback loopback = new Loopback(); ServerSocket third = new ServerSocket(0, 50, Loopback.HOST)) {
            Loopback.Peer a = loopback.start("a");
            Threads.start("third", () -> {
                try {
                    while (true) {
                        third.accept().close();
                        knocks.incrementAndGet();
                    }
                } catch (java.io.IOException e) {
                    // the end of the test
                }
            });
            for (int round = 0; round < 30; round++) {
                for (int i = 0; i < 30; i++) {
                    a.send(new Member(Identity.drawn("x" + i, 1), "127.0.0.1", third.getLocalPort()), Loopback.number(1));
                }
                Threads.sleep(100);
            }
            assertTrue(knocks.get() > 0 && knocks.get() < 20, knocks + " dials in three seconds");
        }
    }
}
