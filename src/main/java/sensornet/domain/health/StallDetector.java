package sensornet.domain.health;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * Measures how long another host has left work pending, such as raising an alarm, so that this host can take over. It ignores the cause, so
 * it also covers unforeseen failures. Times are on this host's steady clock. Not thread-safe.
 */
public final class StallDetector {
    /** The wait before a takeover. It exceeds the timeout of each request that sends an alarm, to let a working host finish. */
    public static final long TAKEOVER_MS = 60_000;
    /** The extra wait for each successive member, long enough for it to learn that the previous member has acted. */
    private static final long STAGGER_MS = 15_000;

    private Map<Object, Long> since = Map.of();

    /** Returns how long a member waits before it takes over. {@code place} is 1 for the first member after the responsible one. */
    public static long waitMs(int place) {
        return TAKEOVER_MS + (place - 1) * STAGGER_MS;
    }

    /**
     * Replaces the set of pending work. Items that were already pending keep their start time.
     *
     * @return the time at which the oldest item will have been pending for {@code waitMs}, or {@link Long#MAX_VALUE} if there is none
     */
    public long overdueAt(Collection<?> pending, long waitMs, long now) {
        Map<Object, Long> before = since;
        since = new HashMap<>();
        pending.forEach(work -> since.put(work, before.getOrDefault(work, now)));
        return since.values().stream().mapToLong(time -> time + waitMs).min().orElse(Long.MAX_VALUE);
    }

    public void clear() {
        since = Map.of();
    }
}
