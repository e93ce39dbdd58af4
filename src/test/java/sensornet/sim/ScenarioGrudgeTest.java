package sensornet.sim;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.model.Standing;
import sensornet.model.View;
import sensornet.model.ViewId;
import sensornet.replication.wire.Message;

/** Who hangs, or joins in vain, waits before it is let in again. That must not keep out whom the group needs, or others. */
class ScenarioGrudgeTest {
    private static final long SOON_MS = 2_000;

    /** Three of five are there, and one of them sleeps now and then. Without it nothing is ordered: it is back at once. */
    @Test
    void whoIsNeededForTheQuorumIsLetInAtOnceHoweverOftenItHung() {
        ScenarioGroup group = ScenarioGroup.withQuorum(3, "A", "B", "C", "D", "E").withNineRows("A", "B", "C");
        for (int i = 0; i < 6; i++) {
            group.pause("C");
            group.awaitView("A", "B");
            group.resume("C");
            group.awaitViewWithin(SOON_MS, "A", "B", "C");
        }
        group.converge();
    }

    /** One joiner says that it is ready, and then nothing, all the time. The one that the quorum lacks is let in all the same. */
    @Test
    @Tag("long")
    void aSilentJoinerKeepsNobodyOutWhomTheQuorumLacks() {
        ScenarioGroup group = ScenarioGroup.withQuorum(3, "A", "B", "C", "D", "E").withNineRows("A", "B", "C");
        group.crash("C");
        group.awaitView("A", "B");
        isolated(group, "D");
        joinInVain(group, 10_000);
        restart(group, "C");
        group.heal();
        group.converge();
    }

    /** The same where the group goes on: the silent one waits longer and longer, and honest hosts that restart do not. */
    @Test
    void aSilentJoinerKeepsNobodyElseOutForLong() {
        ScenarioGroup group = ScenarioGroup.inDefaultMode("A", "B", "C", "D").withNineRows("A", "B", "C");
        isolated(group, "D");
        for (int i = 0; i < 5; i++) {
            joinInVain(group, 5_000);
            group.crash("C");
            restart(group, "C");
        }
        group.heal();
        group.converge();
    }

    private static void isolated(ScenarioGroup group, String silent) {
        group.isolate(silent);
        group.start(silent);
        group.awaitView(silent);
    }

    private static void restart(ScenarioGroup group, String honest) {
        long began = group.nowMs();
        group.start(honest);
        while (!group.inView("A", "B", honest)) {
            joinInVain(group, 20);
            group.check(honest + " is let in soon", group.nowMs() - began < SOON_MS);
        }
    }

    private static void joinInVain(ScenarioGroup group, long ms) {
        for (long began = group.nowMs(); group.nowMs() - began < ms; group.run(20)) {
            View view = group.view("A");
            if (view != null) {
                group.inject("D", "A", new Message.Join(view.id(), group.peer("D").self(), new Standing(ViewId.NONE, 0), 0,
                        group.sim.plan.settings().options(), 1));
                group.inject("D", "A", new Message.JoinReady(view.id(), 9));
            }
        }
    }
}
