package sensornet.logbook;

import java.util.List;
import sensornet.base.Internal;

/**
 * The members of this peer's view, and the features that they support. The lists are empty before the first view, and while the peer joins
 * another group. During an election they describe the last view.
 *
 * @param self this peer's id
 * @param keepers the members that keep a logbook: the leader first if it keeps one, then by descending priority
 * @param members all members, including those that run earlier releases, in the same order
 * @param recording whether the view has its quorum
 * @param caughtUp whether this peer has every event that the keepers had when the view began, or has given up waiting for them. It is
 *     briefly false after a view change
 * @param older the members that run a release before 0.4.0
 * @param deputies the keepers that can take over from a stalled watcher, which needs release 0.5.0 or later
 * @param withoutPeople the members that run a release before 0.8.0, and so do not know the people in the logbook
 * @param withoutDrills the members that run a release before 0.9.0, and so know neither drills nor snoozes that end with a recovery
 * @param withoutCoverage the members that run a release before 0.10.0. They apply a sensor-only snooze to hosts too, and may monitor a
 *     retired probe
 */
public record Roster(String self, List<String> keepers, List<String> members, boolean recording, boolean caughtUp, List<String> older,
        List<String> deputies, @Internal List<String> withoutPeople, @Internal List<String> withoutDrills,
        @Internal List<String> withoutCoverage) {
    @Internal
    public Roster {
        keepers = List.copyOf(keepers);
        members = List.copyOf(members);
        older = List.copyOf(older);
        deputies = List.copyOf(deputies);
        withoutPeople = List.copyOf(withoutPeople);
        withoutDrills = List.copyOf(withoutDrills);
        withoutCoverage = List.copyOf(withoutCoverage);
    }

    /** Creates a roster in which no member runs release 0.9.0, so {@code withoutCoverage} equals {@code withoutDrills}. */
    @Internal
    public Roster(String self, List<String> keepers, List<String> members, boolean recording, boolean caughtUp, List<String> older,
            List<String> deputies, List<String> withoutPeople, List<String> withoutDrills) {
        this(self, keepers, members, recording, caughtUp, older, deputies, withoutPeople, withoutDrills, withoutDrills);
    }

    /** Creates a roster in which no member runs release 0.8.0 or 0.9.0, so the last three lists are equal. */
    @Internal
    public Roster(String self, List<String> keepers, List<String> members, boolean recording, boolean caughtUp, List<String> older,
            List<String> deputies, List<String> withoutPeople) {
        this(self, keepers, members, recording, caughtUp, older, deputies, withoutPeople, withoutPeople);
    }

    /** Creates a roster in which all deputies run the current release. */
    public Roster(String self, List<String> keepers, List<String> members, boolean recording, boolean caughtUp, List<String> older,
            List<String> deputies) {
        this(self, keepers, members, recording, caughtUp, older, deputies,
                members.stream().filter(member -> !deputies.contains(member)).toList());
    }

    /** Creates a roster in which all keepers except those in {@code older} run the current release. */
    public Roster(String self, List<String> keepers, List<String> members, boolean recording, boolean caughtUp, List<String> older) {
        this(self, keepers, members, recording, caughtUp, older, keepers.stream().filter(keeper -> !older.contains(keeper)).toList());
    }

    /** Creates a roster in which all keepers run the current release. */
    public Roster(String self, List<String> keepers, List<String> members, boolean recording, boolean caughtUp) {
        this(self, keepers, members, recording, caughtUp, members.stream().filter(member -> !keepers.contains(member)).toList());
    }

    /** Returns the roster of a peer that has no view. */
    public static Roster outside(String self) {
        return new Roster(self, List.of(), List.of(), false, false);
    }

    /** Returns whether this peer is the member that raises the view's alarms: the first keeper, once it has caught up. */
    public boolean isWatcher() {
        return caughtUp && !keepers.isEmpty() && keepers.get(0).equals(self);
    }
}
