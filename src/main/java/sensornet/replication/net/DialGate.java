package sensornet.replication.net;

import java.net.InetSocketAddress;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import sensornet.base.Backoff;
import sensornet.base.BoundedMap;
import sensornet.model.Identity;

/**
 * Decides when an address may be dialled. A message can name any address, and any number of peers there: without this class
 * a stranger could make the group dial a third party hundreds of times. Each address gets one dial at a time, and after each
 * dial that did not find its peer the next one waits longer. The peer that last answered at an address is dialled without
 * either limit, because its callers limit themselves. Any thread.
 */
final class DialGate {
    static final int MAX_ADDRESSES = 1_024;
    /** Short, because a member that was never reached may have been behind a network cut that is over. */
    static final long MAX_WAIT_MS = 2_000;
    private static final Backoff WAIT_MS = new Backoff(20, 4, MAX_WAIT_MS);
    private static final long BUSY_MS = 50;

    private static final class Address {
        private Identity answered;
        private boolean busy;
        private long waitMs;
        private long notBefore;
    }

    private final LongSupplier nanos;
    private final Map<InetSocketAddress, Address> addresses = BoundedMap.lru(MAX_ADDRESSES);

    DialGate(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /**
     * Dials on the calling thread, or returns {@link DialResult.NotNow} at once.
     *
     * @param expected the peer that should answer
     */
    DialResult dial(InetSocketAddress to, Identity expected, Supplier<DialResult> dial) {
        Address address;
        boolean known;
        synchronized (addresses) {
            address = addresses.computeIfAbsent(to, a -> new Address());
            known = expected.equals(address.answered);
            if (!known) {
                long left = address.waitMs == 0 ? 0 : (address.notBefore - nanos.getAsLong() + 999_999) / 1_000_000;
                if (address.busy || left > 0) {
                    return new DialResult.NotNow(address.busy ? BUSY_MS : left);
                }
                address.busy = true;
            }
        }
        DialResult result = null;
        try {
            result = dial.get();
            return result;
        } finally {
            synchronized (addresses) {
                boolean found = result instanceof DialResult.Up;
                if (found) {
                    address.answered = expected;
                } else if (result instanceof DialResult.OtherPeer other) {
                    address.answered = other.actual().identity();
                }
                if (!known) {
                    address.busy = false;
                    address.waitMs = found ? 0 : WAIT_MS.after(address.waitMs);
                    address.notBefore = nanos.getAsLong() + address.waitMs * 1_000_000;
                }
            }
        }
    }
}
