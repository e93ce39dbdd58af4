package sensornet.sim;

import static sensornet.sim.Flow.flow;

import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.FullTier;
import sensornet.replication.wire.Message;

/**
 * A peer whose disk hangs still answers whatever needs no disk. It must not keep others waiting for what does. See G11 in
 * docs/guarantees.md.
 */
@FullTier
class ScenarioHungDiskTest {
    /** Milliseconds: 3 heartbeat timeouts, 24 election timeouts and 4 join timeouts, and half as long again. */
    private static final long BOUND = (3 * 1_000 + 24 * 500 + 4 * 300) * 3 / 2;

    /** The winner of a merge: its disk hangs when the losers have given up their view. */
    @Test
    void theWinnerOfAMergeIsGivenUpWhenTheLosersHaveJoinedIt() {
        ScenarioGroup group = ScenarioGroup.inDefaultMode("W", "A", "B", "C").besideALongerHistory("W", "A", "B", "C");
        group.heal();
        group.await("all three have joined W", () -> List.of("A", "B", "C").stream()
                .allMatch(p -> !group.sent(flow(Message.Fetch.class, p, "W")).isEmpty()));
        group.hangDisk("W", true);
        group.feed("C", 5);
        group.awaitWithin(BOUND, "A, B and C go on without W", () -> group.inView("A", "B", "C") && group.delivered("C") >= 5);
        group.hangDisk("W", false);
        group.converge();
    }

    /** The source of a newcomer: a leader that is alone, and whose disk hangs in the middle of the copy. */
    @Test
    void aNewcomerLeadsAloneIfItsOnlySourceHangs() {
        ScenarioGroup group = ScenarioGroup.inDefaultMode("A", "B");
        group.start("A");
        group.awaitView("A");
        group.feed("A", 9);
        group.awaitDelivered(9, "A");
        group.start("B");
        group.await("B copies", () -> !group.sent(flow(Message.Fetch.class, "B", "A")).isEmpty());
        group.hangDisk("A", true);
        group.feed("B", 5);
        group.awaitWithin(BOUND, "B records", () -> group.delivered("B") >= 5 && group.view("B") != null);
        group.hangDisk("A", false);
        group.converge();
    }

    /** The same in a group that has nothing to write: the leader's disk hangs in the read for D, and nobody but D has readings. */
    @Test
    void aLeaderThatHangsInAReadIsGivenUp() {
        ScenarioGroup group = aLeaderThatHangsInAReadForD();
        group.awaitWithin(BOUND, "B, C and D go on without A", () -> group.inView("B", "C", "D") && group.delivered("D") == 14);
        group.hangDisk("A", false);
        group.converge();
    }

    /** The winner's disk hangs a little later, when it admits the first loser: it coordinates for ever, and says WAIT to all. */
    @Test
    void aCoordinatorThatHangsLetsNobodyWait() {
        ScenarioGroup group = ScenarioGroup.withProductTimes(1, "W", "A", "B", "C").besideALongerHistory("W", "A", "B", "C");
        group.heal();
        group.await("a loser is ready", () -> !group.sent(flow(Message.JoinReady.class, null, "W")).isEmpty());
        group.hangDisk("W", true);
        group.feed("C", 5);
        long before = group.nowMs();
        group.awaitWithin(200_000, "A, B and C go on", () -> group.inView("A", "B", "C") && group.delivered("C") == group.last("C")
                && group.delivered("C") > 5);
        group.check("it took " + (group.nowMs() - before) + " ms", group.nowMs() - before < 45_000);
        group.hangDisk("W", false);
        group.converge();
    }

    /** A flapping line: each time that a link stands again the leader says one HEARTBEAT, although its disk hangs. */
    @Test
    void aLeaderThatHangsIsGivenUpThoughItsLinksAreRestoredAllTheTime() {
        ScenarioGroup group = aLeaderThatHangsInAReadForD();
        long before = group.nowMs();
        while (group.nowMs() - before < 60_000 && !group.inView("B", "C", "D")) {
            group.run(700);
            group.sim.net.resetLinks(group.host("A"), group.host("B"));
            group.sim.net.resetLinks(group.host("A"), group.host("C"));
        }
        group.check("B, C and D go on without A, after " + (group.nowMs() - before), group.inView("B", "C", "D"));
        group.hangDisk("A", false);
        group.converge();
    }

    /** A's disk hangs, and D leaves: A begins a round and cannot promise anything itself. The others must not wait for its disk. */
    @Test
    void f18ALeaderWhoseDiskHangsInARoundIsGivenUp() {
        ScenarioGroup group = ScenarioGroup.withProductTimes(1, "A", "B", "C", "D").withNineRows("A", "B", "C", "D");
        group.hangDisk("A", true);
        group.run(100);
        group.leave("D");
        group.feed("C", 5);
        group.awaitWithin(60_000, "B and C go on without A", () -> group.inView("B", "C") && group.delivered("C") == 14);
        group.hangDisk("A", false);
        group.converge();
    }

    /** The same with the highest member, when the leader is killed. */
    @Test
    void f18ACoordinatorWhoseDiskHangsIsGivenUp() {
        ScenarioGroup group = ScenarioGroup.withQuorum(2, "A", "B", "C", "D").withNineRows("A", "B", "C", "D");
        group.hangDisk("B", true);
        group.run(100);
        group.crash("A");
        group.feed("C", 5);
        group.awaitWithin(10_000, "C and D go on without B", () -> group.inView("C", "D") && group.delivered("C") == 14);
        group.hangDisk("B", false);
        group.converge();
    }

    private static ScenarioGroup aLeaderThatHangsInAReadForD() {
        ScenarioGroup group = ScenarioGroup.withQuorum(2, "A", "B", "C", "D").withNineRows("A", "B", "C");
        group.start("D");
        group.await("D copies", () -> !group.sent(flow(Message.Fetch.class, "D", "A")).isEmpty());
        group.hangDisk("A", true);
        group.feed("D", 5);
        return group;
    }

    /**
     * A reads slowly, so C asks twice for the same piece. It is level with the first answer, and A is in the second read when the round begins
     * that lets C in. C must not take "this piece is not served any more" for "the round is over": the group would wait for C in vain.
     */
    @Test
    void aSlowReadDoesNotEndTheRoundForTheJoiner() {
        ScenarioGroup group = ScenarioGroup.withProductTimes(1, "A", "B", "C").withNineRows("A", "B");
        group.start("C");
        group.awaitSent(flow(Message.Fetch.class, "C", "A"));
        group.hangDisk("A", true);
        group.run(600);
        group.hangDisk("A", false);
        group.awaitSent(flow(Message.Fetched.class, "A", "C"));
        group.hangDisk("A", true);
        group.awaitSent(flow(Message.Promise.class, "C", "A"));
        group.hangDisk("A", false);
        group.awaitViewWithin(500, "A", "B", "C");
        group.converge();
    }
}
