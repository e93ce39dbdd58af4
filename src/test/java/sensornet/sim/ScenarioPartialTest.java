package sensornet.sim;

import static sensornet.sim.Flow.flow;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.replication.wire.Message;

/**
 * Networks in which not everybody reaches everybody, for as long as one likes. G11: while some peer reaches N others in
 * both directions, readings are ordered. Product times: election timeout 5 s, join timeout 2 s, heartbeat timeout 20 s.
 */
@Tag("long")
class ScenarioPartialTest {
    private static final long A_MINUTE = 60_000;

    /**
     * X can dial and cannot be dialled. It leads alone, and its offers reach Y over its own connection; Y's JOIN never
     * gets to X. Y must not be lured for ever: it gives X up and leads alone. Once the door is open they become one group.
     */
    @ParameterizedTest
    @ValueSource(strings = {"X Y", "Y X"})
    void aHostThatCannotBeDialledHoldsUpNobody(String byPriority) {
        ScenarioGroup group = ScenarioGroup.withProductTimes(1, byPriority.split(" "));
        group.closeDoor("X", true);
        group.start("X");
        group.awaitView("X");
        group.feed("X", 5);
        group.awaitDelivered(5, "X");
        group.start("Y");
        group.feed("Y", 3);
        group.awaitWithin(15_000, "Y shows its readings", () -> group.delivered("Y") == 3);
        var view = group.view("Y").id();
        group.run(5 * A_MINUTE);
        group.check("Y leads on, in the same view", group.leads("Y") && group.view("Y").id().equals(view));
        group.closeDoor("X", false);
        group.awaitViewWithin(A_MINUTE, "X", "Y");
        group.awaitDelivered(8, "X", "Y");
        group.converge();
    }

    /** The same among three: the two that reach each other order their readings, whatever the quorum allows. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void twoThatReachEachOtherGoOnBesideOneThatCannotBeDialled(int quorum) {
        for (String byPriority : new String[] {"X Y Z", "Y X Z", "Y Z X"}) {
            ScenarioGroup group = ScenarioGroup.withProductTimes(quorum, byPriority.split(" "));
            group.closeDoor("X", true);
            group.start("X");
            group.awaitView("X");
            group.start("Y", "Z");
            group.feed("Y", 3);
            group.feed("Z", 3);
            group.awaitWithin(A_MINUTE, byPriority + ": Y and Z are one group", () -> group.inView("Y", "Z"));
            group.awaitDelivered(6, "Y", "Z");
            var view = group.view("Y").id();
            group.run(5 * A_MINUTE);
            group.check("it stays", group.inView("Y", "Z") && group.view("Y").id().equals(view));
            group.closeDoor("X", false);
            group.awaitViewWithin(A_MINUTE, "X", "Y", "Z");
            group.converge();
        }
    }

    /** The leader's door closes while the group runs: whatever breaks, the others go on. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aLeaderWhoseDoorClosesDoesNotStopTheOthers(int quorum) {
        ScenarioGroup group = ScenarioGroup.withProductTimes(quorum, "X", "Y", "Z").withNineRows("X", "Y", "Z");
        group.closeDoor("X", true);
        for (String other : new String[] {"Y", "Z"}) {
            group.sim.net.breakLink(group.peer(other).identity(), group.peer("X").identity());
        }
        group.feed("Y", 3);
        group.awaitWithin(2 * A_MINUTE, "Y's readings are shown", () -> group.delivered("Y") == 12);
        group.run(5 * A_MINUTE);
        group.feed("Z", 3);
        group.awaitDelivered(15, "Y", "Z");
        group.closeDoor("X", false);
        group.converge();
    }

    /**
     * A star, as with client isolation in a WiFi: the leaves reach the hub only. With a quorum of all, only the hub can
     * lead; with less, it has to be one of the two ends of each link. Started in any order, with any priority.
     */
    @ParameterizedTest
    @ValueSource(strings = {"2 H A B", "2 A H B", "2 A B H", "3 H A B", "3 A H B", "3 A B H", "3 A B C D H", "3 H A B C D",
            "4 A B C H", "4 H A B C", "5 A B C D H", "5 A B H C D"})
    void theHubOfAStarComesToLead(String setting) {
        String[] words = setting.split(" ");
        String[] names = Arrays.copyOfRange(words, 1, words.length);
        for (String last : names) {
            ScenarioGroup group = star(Integer.parseInt(words[0]), names);
            for (String each : names) {
                if (!each.equals(last)) {
                    group.start(each);
                    group.run(300);
                }
            }
            group.run(30_000);
            group.start(last);
            group.feed("H", 5);
            group.awaitWithin(2 * A_MINUTE, setting + ", " + last + " last: H's readings are shown",
                    () -> group.delivered("H") == 5);
            var view = group.view("H").id();
            group.run(3 * A_MINUTE);
            group.check(setting + ": it stays", group.view("H") != null && group.view("H").id().equals(view)
                    || group.view("H").members().size() == names.length);
            group.converge();
        }
    }

    /** No broadcast, and only one side of each link has the other as its seed: the leaves the hub, or the hub the leaves. */
    @ParameterizedTest
    @ValueSource(strings = {"H A B", "A H B", "A B H"})
    void theHubComesToLeadWithSeedsAlone(String byPriority) {
        String[] names = byPriority.split(" ");
        for (List<String> seeds : List.of(List.of("H"), List.of("A", "B"))) {
            for (String last : names) {
                ScenarioGroup group = star(ScenarioGroup.withSeedsOnly(3, seeds, names), names);
                for (String each : names) {
                    if (!each.equals(last)) {
                        group.start(each);
                        group.run(300);
                    }
                }
                group.run(30_000);
                group.start(last);
                group.feed("H", 5);
                group.awaitWithin(2 * A_MINUTE, byPriority + ", seeds " + seeds + ", " + last
                        + " last: H's readings are shown", () -> group.delivered("H") == 5);
            }
        }
    }

    private static ScenarioGroup star(int quorum, String... names) {
        return star(ScenarioGroup.withProductTimes(quorum, names), names);
    }

    private static ScenarioGroup star(ScenarioGroup group, String... names) {
        for (String leaf : names) {
            for (String other : names) {
                if (!leaf.equals("H") && !other.equals("H") && !leaf.equals(other)) {
                    group.cut(leaf, other);
                }
            }
        }
        return group;
    }

    /** The leaves have a longer history than the hub. It leads all the same, after it has fetched what it lacks. */
    @Test
    void theHubLeadsAlsoBesideLeavesWithALongerHistory() {
        for (String[] names : new String[][] {{"H", "A", "B", "C"}, {"A", "B", "C", "H"}}) {
            ScenarioGroup group = ScenarioGroup.withProductTimes(3, names).withNineRows(names);
            group.isolate("H");
            group.awaitWithin(A_MINUTE, "A, B and C go on", () -> group.inView("A", "B", "C"));
            group.feed("A", 20);
            group.awaitDelivered(20, "A", "B", "C");
            group.heal();
            group.cut("A", "B", "C");
            group.cut("B", "C");
            for (String leaf : new String[] {"A", "B", "C"}) {
                group.crash(leaf);
                group.start(leaf);
            }
            group.feed("H", 5);
            group.awaitWithin(3 * A_MINUTE, "H's readings are shown", () -> group.delivered("H") >= 25);
            group.same(0L, group.sim.happened().getOrDefault("rows cut", 0L), "rows cut");
            group.converge();
        }
    }

    /** An invitation whose JOIN is answered is what it was before: nobody is given up for being slow once. */
    @Test
    void anAnsweredJoinShunsNobody() {
        ScenarioGroup group = ScenarioGroup.withProductTimes(1, "A", "B");
        group.start("A");
        group.awaitView("A");
        ScenarioMessages.Held join = group.hold(flow(Message.Join.class, "B", "A"));
        group.start("B");
        group.await("B asks to join", join::any);
        group.run(3_000);
        join.release();
        group.awaitViewWithin(2_000, "A", "B");
        group.converge();
    }
}
