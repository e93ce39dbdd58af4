package sensornet.internal.health;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * Measures how long another host has left some work undone, such as raising an alarm, so that this host can take it over. It never asks why
 * the work is not done, so it also covers faults that nobody has thought of. Times are on this host's steady clock. One thread at a time.
 */
public final class StallDetector {
    /** Longer than any request for an alarm takes, so a host that works is not overtaken. */
    public static final long PATIENCE_MS = 60_000;
    /** Enough for each further member to learn that the one before it has acted. */
    private static final long STAGGER_MS = 15_000;

    private Map<Object, Long> since = Map.of();

    /** @param place 1 for the member after the one that has the duty */
    public static long waitMs(int place) {
        return PATIENCE_MS + (place - 1) * STAGGER_MS;
    }

    /**
     * Notes all that is owed now, and forgets the rest.
     *
     * @return when the oldest of it will have been owed for {@code waitMs}; {@link Long#MAX_VALUE} if nothing is owed
     */
    public long at(Collection<?> owed, long waitMs, long now) {
        Map<Object, Long> before = since;
        since = new HashMap<>();
        owed.forEach(work -> since.put(work, before.getOrDefault(work, now)));
        return since.values().stream().mapToLong(time -> time + waitMs).min().orElse(Long.MAX_VALUE);
    }

    /** Nothing is owed. */
    public void clear() {
        since = Map.of();
    }
}
