package sensornet.replication.net;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import sensornet.base.BoundedMap;

/**
 * Remembers the hosts of this group that were recently refused for their old release. Only handshakes count, because a datagram does not
 * prove that its sender has the group's key. Thread-safe.
 */
final class OutdatedHosts {
    /** A refused host leads a group of its own, and dials this group's leader at least every five seconds to merge with it. */
    private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final int MAX_HOSTS = 64;

    private final LongSupplier nanos;
    private final Map<String, Long> refusedAt = BoundedMap.of(MAX_HOSTS);

    OutdatedHosts(LongSupplier nanos) {
        this.nanos = nanos;
    }

    synchronized void onRefused(String host) {
        refusedAt.put(host, nanos.getAsLong());
    }

    synchronized void onWelcomed(String host) {
        refusedAt.remove(host);
    }

    synchronized List<String> recent() {
        long now = nanos.getAsLong();
        refusedAt.values().removeIf(at -> now - at >= RECENT_NANOS);
        return List.copyOf(refusedAt.keySet());
    }
}
