package sensornet.replication.group;

import java.util.Map;
import sensornet.base.BoundedMap;
import sensornet.model.Identity;

/**
 * Limits how often something is done for each peer: an answer that costs more than its question must not be available at
 * any rate. Remembers more peers than can be connected at a time, the oldest out; guarded by the GroupView monitor.
 */
final class Throttle {
    private static final int MAX_REMEMBERED = 1_024;

    private final long everyMs;
    private final Map<Identity, Long> doneAt = BoundedMap.of(MAX_REMEMBERED);

    Throttle(long everyMs) {
        this.everyMs = everyMs;
    }

    /** Whether it may be done now; if so, that counts as done. */
    boolean allows(Identity peer, long now) {
        Long last = doneAt.get(peer);
        if (last != null && now - last < everyMs) {
            return false;
        }
        doneAt.remove(peer);
        doneAt.put(peer, now);
        return true;
    }
}
