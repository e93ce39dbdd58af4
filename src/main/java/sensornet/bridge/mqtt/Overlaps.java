package sensornet.bridge.mqtt;

import sensornet.base.Checksum;

/**
 * Decides how long a pair's second probe has an entity of its own for one quantity. After a short overlap, as in a replacement, the entity
 * ends with the overlap. An established pair keeps it through an outage of either probe, so that users' automations stay valid. Not
 * thread-safe.
 */
final class Overlaps {
    private static final long ESTABLISHED_MS = 3_600_000;
    private static final long LONGEST_OUTAGE_MS = 24 * ESTABLISHED_MS;

    /** Null unless the probe has an entity of its own. */
    private Overlap last;

    /** @param pair a checksum of the sensor's first id, since a probe that moves to another sensor begins a new overlap */
    private record Overlap(String pair, long from, long to) {
    }

    /** Notes whether the probe currently reports alongside an earlier probe of the device, and returns whether its entity is needed. */
    boolean update(String device, boolean isSecond, long now) {
        if (last != null && !last.pair().equals(Checksum.of(device))) {
            last = null;
        }
        if (isSecond) {
            last = last == null ? new Overlap(Checksum.of(device), now, now) : new Overlap(last.pair(), last.from(), now);
        } else if (last != null && (last.to() - last.from() < ESTABLISHED_MS || now - last.to() > LONGEST_OUTAGE_MS)) {
            last = null;
        }
        return last != null;
    }

    /** Returns the fields that {@link #restore} takes, each after a space, or nothing if there is no overlap. */
    String memo() {
        return last == null ? "" : " " + last.pair() + " " + last.from() + " " + last.to();
    }

    void restore(String pair, long from, long to) {
        last = new Overlap(pair, from, to);
    }
}
