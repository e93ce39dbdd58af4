package sensornet.logbook;

import java.util.List;
import sensornet.base.Internal;

/**
 * Who is in this peer's view. Both lists are empty while it has none: before the first view, and while it joins another group.
 * During an election they are those of the last view.
 *
 * @param self this peer's id
 * @param keepers the members that keep a logbook: the leader first if it is one, then by descending priority
 * @param members all members, those of earlier releases too, in the same order
 * @param recording whether the view has its quorum
 * @param caughtUp whether this peer holds all that the keepers held when the view began. False for a moment after each new view
 * @param older the members that run a release before 0.4.0
 * @param deputies the keepers that stand in for a watcher that does not act: those of release 0.5.0 or later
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

    /** Where no member runs release 0.9.0. */
    @Internal
    public Roster(String self, List<String> keepers, List<String> members, boolean recording, boolean caughtUp, List<String> older,
            List<String> deputies, List<String> withoutPeople, List<String> withoutDrills) {
        this(self, keepers, members, recording, caughtUp, older, deputies, withoutPeople, withoutDrills, withoutDrills);
    }

    /** Where no member runs release 0.8.0 or 0.9.0. */
    @Internal
    public Roster(String self, List<String> keepers, List<String> members, boolean recording, boolean caughtUp, List<String> older,
            List<String> deputies, List<String> withoutPeople) {
        this(self, keepers, members, recording, caughtUp, older, deputies, withoutPeople, withoutPeople);
    }

    /** Where all deputies run this release. */
    public Roster(String self, List<String> keepers, List<String> members, boolean recording, boolean caughtUp, List<String> older,
            List<String> deputies) {
        this(self, keepers, members, recording, caughtUp, older, deputies,
                members.stream().filter(member -> !deputies.contains(member)).toList());
    }

    /** Where no keeper runs release 0.4.0. */
    public Roster(String self, List<String> keepers, List<String> members, boolean recording, boolean caughtUp, List<String> older) {
        this(self, keepers, members, recording, caughtUp, older, keepers.stream().filter(keeper -> !older.contains(keeper)).toList());
    }

    /** Where all keepers run this release. */
    public Roster(String self, List<String> keepers, List<String> members, boolean recording, boolean caughtUp) {
        this(self, keepers, members, recording, caughtUp, members.stream().filter(member -> !keepers.contains(member)).toList());
    }

    /** Without a view. */
    public static Roster outside(String self) {
        return new Roster(self, List.of(), List.of(), false, false);
    }

    /** Whether this peer is the one that acts for the view, and knows enough to do so. */
    public boolean isWatcher() {
        return caughtUp && !keepers.isEmpty() && keepers.get(0).equals(self);
    }
}
