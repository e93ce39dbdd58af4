package sensornet.sim;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.model.Member;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.wire.Message;

/**
 * Enumerates the faults that random seeds only sample: each fault, at each peer, after each step of a {@link FaultStory}.
 * The simulation is deterministic, so a run repeats the fault-free story up to its step. It checks the invariants after every event.
 */
@Tag("long")
class EveryFaultTest {
    private static final List<String> PEERS = List.of("A", "B", "C");
    /** The id of the only run to replay, or null for all runs. */
    private static final String REPLAY = System.getProperty("fault.run");

    private enum Injection {
        KILL(ScenarioGroup::crash),
        RESTART((group, peer) -> {
            group.crash(peer);
            // The killed process may still be in its disk operation, so the new one starts in an event of its own.
            group.sim.clock.after(0, () -> group.start(peer));
        }),
        POWER_FAILURE(ScenarioGroup::powerCut),
        PAUSE(ScenarioGroup::pause),
        HUNG_DISK((group, peer) -> group.hangDisk(peer, true)),
        ISOLATION(ScenarioGroup::isolate),
        CUT_LINK_TO_NEXT((group, peer) -> group.cut(peer, PEERS.get((PEERS.indexOf(peer) + 1) % PEERS.size())));

        private final BiConsumer<ScenarioGroup, String> action;

        Injection(BiConsumer<ScenarioGroup, String> action) {
            this.action = action;
        }
    }

    private record Run(int quorum, int step, Injection fault, String peer) {
        String id() {
            return "quorum" + quorum + "-step" + step + "-" + fault + "-" + peer;
        }
    }

    /** Numbers the delivered messages and the disk operations, from 1. */
    private static final class Steps implements Hooks {
        private final IntConsumer afterStep;
        private int count;

        Steps(IntConsumer afterStep) {
            this.afterStep = afterStep;
        }

        @Override
        public boolean drawsAccidents() {
            return false;
        }

        @Override
        public void afterDelivery(Member from, SimPeer to, Message message) {
            afterStep.accept(++count);
        }

        @Override
        public void afterStoreOp(SimPeer peer, StoreOp op) {
            afterStep.accept(++count);
        }
    }

    @Test
    void commitSurvivesEveryFault() {
        assertSurvivesEveryFault(FaultStory.COMMIT);
    }

    @Test
    void failoverSurvivesEveryFault() {
        assertSurvivesEveryFault(FaultStory.FAILOVER);
    }

    @Test
    void joinSurvivesEveryFault() {
        assertSurvivesEveryFault(FaultStory.JOIN);
    }

    @Test
    void mergeSurvivesEveryFault() {
        assertSurvivesEveryFault(FaultStory.MERGE);
    }

    private static void assertSurvivesEveryFault(FaultStory story) {
        String name = story.name().toLowerCase(Locale.ROOT);
        List<Run> runs = runs(story).stream().filter(run -> REPLAY == null || REPLAY.equals(run.id())).toList();
        assertFalse(runs.isEmpty(), "the " + name + " has no run " + REPLAY);
        for (Run run : runs) {
            try {
                assertConverges(story, run);
            } catch (AssertionError | RuntimeException e) {
                String command = "mvn -B test -Dtest=EveryFaultTest#" + name + "SurvivesEveryFault -Dfault.run=" + run.id()
                        + " -Dscenario.seed=" + Long.getLong("scenario.seed", 1);
                String violation = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
                throw new AssertionError(violation + "\nReplay it with: " + command, e);
            }
        }
        System.out.println(name + ": " + runs.size() + " runs passed");
    }

    private static List<Run> runs(FaultStory story) {
        List<Run> runs = new ArrayList<>();
        for (int quorum : List.of(1, 2)) {
            int steps = countSteps(story, quorum);
            for (int step = 1; step <= steps; step++) {
                for (Injection fault : Injection.values()) {
                    for (String peer : PEERS) {
                        runs.add(new Run(quorum, step, fault, peer));
                    }
                }
            }
        }
        return runs;
    }

    private static int countSteps(FaultStory story, int quorum) {
        ScenarioGroup group = begin(story, quorum);
        Steps steps = new Steps(step -> { });
        group.sim.hooks = steps;
        group.await("the story completes without faults", () -> story.isComplete(group));
        return steps.count;
    }

    private static void assertConverges(FaultStory story, Run run) {
        ScenarioGroup group = begin(story, run.quorum());
        Steps steps = new Steps(step -> {
            if (step == run.step()) {
                run.fault().action.accept(group, run.peer());
            }
        });
        group.sim.hooks = steps;
        group.await("the fault is injected", () -> steps.count >= run.step());

        // New readings let the peers' histories diverge while the fault lasts.
        for (String peer : PEERS) {
            if (group.host(peer).running() && !group.host(peer).paused()) {
                group.feed(peer, 1);
            }
        }
        group.run(FaultStory.PAST_ALL_TIMEOUTS_MS);
        group.converge();
    }

    private static ScenarioGroup begin(FaultStory story, int quorum) {
        ScenarioGroup group = ScenarioGroup.withQuorum(quorum, PEERS.toArray(String[]::new));
        story.begin(group);
        return group;
    }
}
