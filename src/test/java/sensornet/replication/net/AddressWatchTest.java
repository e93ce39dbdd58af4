package sensornet.replication.net;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class AddressWatchTest {
    /** Strangers may have taken every thread when the address changes, and a move needs some. */
    @Test
    @Tag("long")
    void aMoveForWhichThereWasNoThreadIsTriedAgain() throws Exception {
        CountDownLatch moves = new CountDownLatch(2);
        AddressWatch.Bound bound = new AddressWatch.Bound() {
            @Override
            public void moveTo(BindAddress next) {
                moves.countDown();
                if (moves.getCount() > 0) {
                    throw new OutOfMemoryError("unable to create native thread (thrown by the test)");
                }
            }

            @Override
            public boolean isAlone() {
                return true;
            }

            @Override
            public void giveUp(String reason) {
                throw new AssertionError(reason);
            }
        };
        try (AddressWatch watch = new AddressWatch("127.0.0.1", BindAddress.NOWHERE, bound)) {
            watch.start();
            assertTrue(moves.await(15, TimeUnit.SECONDS), "the watch has ended");
        }
    }
}
