package sensornet.replication.group;

import java.util.List;
import sensornet.model.Member;
import sensornet.model.ViewId;

/**
 * The group orders nothing while it waits for a joiner. If it waited in vain, it works for as long before it admits that joiner
 * again, then for twice as long, and so on. So a joiner that says that it is ready, and then nothing more, costs the group little.
 * The first time, no peer is admitted for a while, because the same one may come back under any name. Later times affect only the
 * joiner itself. Below the quorum nothing is ordered anyway, and a peer that is turned away may be the one that is missing.
 *
 * <p>See "Admission backoff" in docs/internals/protocol.md.
 */
final class AdmissionPause {
    /** After this time a joiner that kept the group waiting is forgotten. */
    private static final long FORGIVEN_AFTER_MS = 600_000;
    private static final int MAX_DOUBLINGS = 5;

    private List<Member> admitting = List.of();
    private ViewId round;
    private long admittingSince;
    /** Rounds in which an unknown joiner was waited for in vain. */
    private int inVain;
    private long inVainAt = -FORGIVEN_AFTER_MS - 1;
    private long until = Long.MIN_VALUE;

    /** Whether joiners may be admitted. */
    boolean isOver(long now) {
        return now >= until;
    }

    /** A round to admit these peers has begun. */
    void onRound(ViewId promised, List<Member> joiners, long now) {
        round = promised;
        admitting = joiners;
        admittingSince = now;
    }

    /**
     * The round has ended with a view.
     *
     * @param shunned takes those that were waited for in vain
     * @return the same ones
     */
    List<Member> onInstalled(GroupView group, Shunned shunned) {
        if (!group.view().id().equals(round)) {
            admitting = List.of(); // another round took its place, which was not theirs to hold up
        }
        long now = group.now();
        long took = Math.max(1, now - admittingSince);
        List<Member> silent = admitting.stream().filter(m -> !group.view().contains(m.identity())).toList();
        boolean unknown = false;
        for (Member m : silent) {
            unknown |= shunned.add(m.id(), took, now);
        }
        if (unknown) {
            inVain = now - inVainAt > FORGIVEN_AFTER_MS ? 0 : Math.min(inVain + 1, MAX_DOUBLINGS);
            inVainAt = now;
            until = now + (took << inVain);
        }
        admitting = List.of();
        return silent;
    }

    void onDissolved() {
        admitting = List.of();
    }
}
