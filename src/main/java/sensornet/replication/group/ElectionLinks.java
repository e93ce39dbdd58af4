package sensornet.replication.group;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import sensornet.model.Member;

/**
 * Keeps the links open that the next election needs: those between the highest member, which coordinates when the leader is gone, and
 * the others. In a quiet group all messages go to and from the leader. If the others had to dial each other first, that would take half
 * of the time without a leader.
 *
 * <p>See "Leader election" in docs/internals/protocol.md.
 */
final class ElectionLinks implements ViewListener {
    /** After a new view. Often another one follows at once, with another highest member. */
    private static final long SETTLED_MS = 500;
    /**
     * A large group waits longer for a new highest member, because that costs two connections for every member. While peers with rising
     * ids join one after another, each would open them in vain.
     */
    private static final long SETTLED_MS_A_MEMBER = 100;

    private final GroupView group;
    private long keepAt;
    /** The highest member of the view except its leader; null if the leader is alone. */
    private Member next;

    ElectionLinks(GroupView group) {
        this.group = group;
        group.addListener(this);
    }

    /** A link is closed when it was unused for three heartbeat intervals. */
    void onTick() {
        if (group.active() && !group.leading() && group.now() >= keepAt) {
            keepAt = group.now() + group.settings().heartbeatIntervalMs();
            keep();
        }
    }

    private void keep() {
        if (next.identity().equals(group.me())) {
            group.others().stream().filter(followers()::contains).forEach(group::standBy);
        } else {
            group.standBy(next);
        }
    }

    private List<Member> followers() {
        return group.view().without(group.view().leader());
    }

    /** The wait is short if the highest member stays. Otherwise a lower peer that keeps restarting would let all these links close. */
    @Override
    public void onInstalled() {
        Member before = next;
        next = followers().stream().max(Comparator.comparing(Member::id, group.settings().priority())).orElse(null);
        long wait = Objects.equals(next, before) ? 0 : SETTLED_MS_A_MEMBER * group.view().members().size();
        keepAt = group.now() + Math.max(SETTLED_MS, wait);
    }
}
