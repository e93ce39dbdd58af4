package sensornet.bridge.mqtt;

import java.util.Map;
import sensornet.base.BoundedMap;

/**
 * Decides how long a pair's second probe has an entity of its own. After a short overlap, as in a replacement, the entity ends with the
 * overlap. An established pair keeps it through an outage of either probe, so that users' automations stay valid. Not thread-safe.
 */
final class Overlaps {
    private static final long ESTABLISHED_MS = 3_600_000;
    private static final long LONGEST_OUTAGE_MS = 24 * ESTABLISHED_MS;

    private final Map<String, Overlap> overlaps = BoundedMap.of(StateTopics.MOST_SENSORS);

    private record Overlap(long from, long to) {
    }

    /** Notes whether the entity's probe currently reports alongside an earlier probe, and returns whether the entity is needed. */
    boolean update(String entity, boolean isSecond, long now) {
        Overlap last = overlaps.get(entity);
        if (isSecond) {
            overlaps.put(entity, new Overlap(last == null ? now : last.from(), now));
        } else if (last != null && (last.to() - last.from() < ESTABLISHED_MS || now - last.to() > LONGEST_OUTAGE_MS)) {
            overlaps.remove(entity);
        }
        return overlaps.containsKey(entity);
    }
}
