package sensornet.replication.logbook;

import java.util.List;

/**
 * The members of this peer's view. The list is empty before the first view, and while the peer joins another group. During an election it
 * describes the last view.
 *
 * @param self this peer's id
 * @param members the leader first, and then the others by descending priority
 * @param recording whether the view has its quorum
 * @param caughtUp whether this peer has every event that the members had when the view began, or has given up waiting for them. It is
 *     briefly false after a view change
 */
public record Roster(String self, List<String> members, boolean recording, boolean caughtUp) {
    public Roster {
        members = List.copyOf(members);
    }

    /** Returns the roster of a peer that has no view. */
    public static Roster outside(String self) {
        return new Roster(self, List.of(), false, false);
    }

    /** Returns whether this peer is the member that raises the view's alarms: the first member, once it has caught up. */
    public boolean isWatcher() {
        return caughtUp && !members.isEmpty() && members.get(0).equals(self);
    }
}
