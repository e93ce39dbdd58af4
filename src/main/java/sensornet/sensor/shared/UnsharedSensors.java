package sensornet.sensor.shared;

import java.util.Collections;
import java.util.Set;

/**
 * Decides whether a shared source also has sensors that only this host records, so that the host must poll at every interval. An id that
 * two polls have returned counts for good, because a missing sensor may return. An id that only one has returned may be a garbled line.
 */
public final class UnsharedSensors {
    /** The number of polls that look for a new id again. */
    private static final int POLLS_FOR_A_NEW_ID = 3;

    private Set<String> newest = Set.of();
    private boolean isConfirmed;
    private int pollsLeft;

    /** Notes the ids of the unshared sensors that a poll has returned. */
    public void polled(Set<String> ids) {
        if (ids.isEmpty()) {
            pollsLeft = Math.max(0, pollsLeft - 1);
            return;
        }
        isConfirmed |= !Collections.disjoint(ids, newest);
        newest = ids;
        pollsLeft = POLLS_FOR_A_NEW_ID;
    }

    public boolean needPolling() {
        return isConfirmed || pollsLeft > 0;
    }
}
