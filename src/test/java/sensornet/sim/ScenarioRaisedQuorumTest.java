package sensornet.sim;

import static sensornet.sim.Flow.flow;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.replication.wire.Message;
import sensornet.sim.ScenarioMessages.Held;

/** Tests that a change of {@code --quorum} leaves a group that records (G11, attack F33). */
class ScenarioRaisedQuorumTest {
    private static final long BOUND_MS = 190_000;

    /** A has recorded alone. C is the last host that its first quorum needs, and the round is interrupted while C copies. */
    @ParameterizedTest
    @CsvSource({"2, A restarts", "2, C restarts", "2, C is cut off", "3, A restarts", "3, B restarts", "3, C restarts", "3, C is cut off"})
    void groupRecordsAfterItsFirstRoundWithTheLargerQuorumWasInterrupted(int quorum, String interruption) {
        ScenarioGroup group = ScenarioGroup.withProductTimes(quorum, "A", "B", "C");
        group.useQuorum("A", 1);
        group.withNineRows("A");
        restart(group, 0, "A");
        if (quorum == 3) {
            group.start("B");
            group.awaitView("A", "B");
        }
        Held fetch = group.hold(flow(Message.Fetch.class, "C", "A"));
        group.start("C");
        group.await("C copies", fetch::any);
        group.run(100);
        interrupt(group, interruption);
        fetch.release();
        group.run(10_000);
        if (quorum == 2) {
            group.start("B");
        }
        group.feed("A", 1);
        group.awaitWithin(BOUND_MS, "C shows the new row", () -> group.delivered("C") == 10);
        group.converge();
    }

    private static void interrupt(ScenarioGroup group, String interruption) {
        String victim = interruption.substring(0, 1);
        if (interruption.endsWith("restarts")) {
            restart(group, 0, victim);
        } else {
            group.isolate(victim);
            group.run(6_000);
            group.heal();
        }
    }

    /** C has copied an established group's history, so it keeps B from counting although it has missed the view (attack F4). */
    @Test
    void peerThatWasLevelInAnEstablishedGroupFormsNoQuorumWithAPeerThatLostItsDisk() {
        ScenarioGroup group = ScenarioGroup.withQuorum(2, "A", "B", "C").withNineRows("A", "B", "C");
        group.crashLosingData("C");
        group.awaitView("A", "B");
        group.ignore(flow(Message.ViewChange.class, "A", "C"));
        group.start("C");
        group.awaitSent(flow(Message.Levelled.class, "C", "A"));
        group.isolate("C");
        group.run(3_000);
        group.awaitView("A", "B");
        group.feed("A", 1);
        group.awaitDelivered(10, "A", "B");
        group.crashLosingData("B");
        group.split("A | B C");
        group.start("B");
        group.awaitView("B", "C");
        group.check("B and C have no quorum", !group.view("B").quorate());
    }

    /** This is the way out that the finding {@code below_quorum} names. */
    @Test
    void twoHostsRecordAgainAfterALostDiskIfTheQuorumIsLoweredForAWhile() {
        ScenarioGroup group = ScenarioGroup.withProductTimes(2, "A", "B");
        group.start("A", "B");
        group.awaitView("A", "B");
        group.feed("A", 9);
        group.awaitDelivered(9, "A", "B");
        group.crashLosingData("B");
        group.start("B");
        group.run(BOUND_MS);
        group.check("both wait in one view", group.inView("A", "B") && !group.view("A").quorate());

        restart(group, 1, "A", "B");
        group.awaitDelivered(9, "B");
        group.awaitView("A", "B");
        restart(group, 0, "A", "B");
        group.feed("B", 1);
        group.awaitDelivered(10, "A", "B");
        group.await("B has the history", () -> group.host("B").hasHistory());
        group.converge();
    }

    /** @param quorum 0 stands for the group's own */
    private static void restart(ScenarioGroup group, int quorum, String... hosts) {
        for (String host : hosts) {
            group.crash(host);
            group.useQuorum(host, quorum);
        }
        group.start(hosts);
    }
}
