package sensornet.replication.group;

import java.util.Map;
import sensornet.base.BoundedMap;
import sensornet.model.Identity;

/**
 * Limits the dials that requests for a group cause. They come as datagrams, which anybody can forge, and each could name another
 * address (F28). So each newcomer is answered only so often, and only so many new ones at a time.
 *
 * <p>See "Joining and rejoining" in docs/internals/protocol.md.
 */
final class AnswerLimit {
    private static final int MAX_REMEMBERED = 256;
    private static final int STRANGERS_AT_ONCE = 32;
    private static final long STRANGER_EVERY_MS = 60;

    private final Map<Identity, Long> answeredAt = BoundedMap.of(MAX_REMEMBERED);
    /** When the allowance for strangers is complete again: later than now by the part that is used up. */
    private long strangersAt;

    /** Whether that newcomer may be answered now; if so, that counts as done. */
    boolean allows(GroupView group, Identity newcomer, long everyMs) {
        Long last = answeredAt.get(newcomer);
        if (last != null ? group.now() - last < everyMs : !strangerAllowed(group)) {
            return false;
        }
        answeredAt.remove(newcomer);
        answeredAt.put(newcomer, group.now());
        return true;
    }

    private boolean strangerAllowed(GroupView group) {
        long used = Math.max(strangersAt, group.now()) + STRANGER_EVERY_MS;
        if (used - group.now() > STRANGERS_AT_ONCE * STRANGER_EVERY_MS) {
            group.count("request_of_too_many_strangers");
            return false;
        }
        strangersAt = used;
        return true;
    }
}
