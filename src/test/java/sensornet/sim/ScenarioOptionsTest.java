package sensornet.sim;

import static sensornet.sim.Flow.flow;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.replication.group.Phase;
import sensornet.replication.wire.Message;
import sensornet.sim.ScenarioMessages.Held;

/** One peer of the network was started with other options than the rest, and leads a group of its own: attack F26. */
class ScenarioOptionsTest {

    /** B comes back to its group, and X, whose options are other ones, is the first to make an offer. */
    @ParameterizedTest
    @ValueSource(strings = {"X A B C", "A B C X"})
    void aPeerWithOtherOptionsStopsNobodyWhoseGroupIsThere(String byPriority) {
        ScenarioGroup group = besideAnotherQuorum(byPriority);
        group.crash("B");
        group.awaitView("A", "C");
        group.forgetSent();
        Held late = group.hold(flow(Message.AddedToNetwork.class, "A", "B"));
        group.start("B");
        group.awaitSent(flow(Message.AddedToNetwork.class, "X", "B"));
        group.await("A offers its group too", late::any);
        group.run(50);
        late.release();
        group.awaitView("A", "B", "C");
        group.check("X leads on", group.leads("X"));
    }

    /**
     * B was paused, its group went on without it, and just when it looks for that group again it reaches only X. B was in a view, so
     * its options are not a mistake that somebody is making now: it goes on, with all readings that it has taken.
     */
    @Test
    void aRunningPeerIsNotEndedByTheOptionsOfOthers() {
        ScenarioGroup group = besideAnotherQuorum("X A B C");
        group.pause("B");
        group.awaitView("A", "C");
        SimPeer running = group.peer("B");
        group.resume("B");
        group.await("B looks for its group", () -> group.state("B").phase() == Phase.SEARCHING);
        group.cut("B", "A", "C");
        group.feed("B", 3);
        group.run(60_000);
        group.check("B runs", group.host("B").peer() == running);
        group.heal();
        group.awaitView("A", "B", "C");
        group.awaitDelivered(12, "A", "B", "C");
    }

    /** Nobody else is there: the mistake is probably in the options of this start. */
    @Test
    void aStartWithOtherOptionsThanTheOnlyGroupEnds() {
        ScenarioGroup group = ScenarioGroup.withQuorum(2, "X", "A");
        group.useQuorum("X", 1);
        group.start("X");
        group.awaitView("X");
        group.start("A");
        SimPeer started = group.peer("A");
        group.await("A ends", () -> group.host("A").peer() != started);
    }

    private static ScenarioGroup besideAnotherQuorum(String byPriority) {
        ScenarioGroup group = ScenarioGroup.withQuorum(2, byPriority.split(" "));
        group.useQuorum("X", 1);
        group.isolate("X");
        group.start("X");
        group.awaitView("X");
        group.withNineRows("A", "B", "C");
        group.heal();
        group.run(3_000);
        group.check("two groups", group.leads("X") && group.inView("A", "B", "C"));
        return group;
    }
}
