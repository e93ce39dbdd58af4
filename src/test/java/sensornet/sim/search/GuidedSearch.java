package sensornet.sim.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sensornet.sim.Action;
import sensornet.sim.GroupMode;

/** The search in one mode. Each run returns to a seldom visited state, and adds a few random steps. The seed determines all runs. */
final class GuidedSearch {
    /** Three and five peers, in both modes, with and without retention. */
    static final List<GroupMode> MODES = IntStream.range(0, 8)
            .mapToObj(bits -> new GroupMode((bits & 4) == 0 ? 3 : 5, (bits & 1) != 0, (bits & 2) != 0)).toList();

    /** These actions make the journals differ, so every run draws from them. A repeated action is drawn more often. */
    private static final List<Action> USUAL = List.of(Action.FEED, Action.FEED, Action.ONLY, Action.ONLY, Action.ONLY_AND_FEED,
            Action.START, Action.HEAL);
    private static final int MAX_NEW_STEPS = 4;
    private static final int MAX_STATES_BETWEEN_STEPS = 100;

    private final GroupMode mode;
    private final SplittableRandom random;
    private final Memory memory = new Memory();
    private final Map<String, Integer> runsThatReached = new TreeMap<>();

    GuidedSearch(GroupMode mode, long seed) {
        this.mode = mode;
        this.random = new SplittableRandom(seed);
    }

    /** Returns how many relations between the journals the runs have reached. */
    int places() {
        return memory.places();
    }

    /** Returns how many runs have reached each kind of recovery. */
    Map<String, Integer> runsThatReached() {
        return runsThatReached;
    }

    Optional<FailedStory> runOnce() {
        Memory.Way way = memory.places() == 0 || chance(0.05) ? newStart() : memory.visit(random);
        StoryRun run = new StoryRun(mode, way.story().seed(), null);
        Optional<FailedStory> failure = run.attempt(() -> extend(way, run));
        run.happened().forEach(what -> runsThatReached.merge(what, 1, Integer::sum));
        return failure;
    }

    /** Starts all hosts. Most runs then let the group form and show a row, which a later fault could lose. */
    private Memory.Way newStart() {
        Story story = new Story(mode, random.nextInt(1_000_000), List.of(new Step(Moment.AT_ONCE, Action.HEAL, List.of())));
        if (chance(0.125)) {
            return new Memory.Way(story, Moment.AT_ONCE, 0);
        }
        return new Memory.Way(story.then(new Step(Moment.AT_ONCE, Action.FEED, List.of(1))), new Moment("disk-Commit@1", 1), 0);
    }

    private void extend(Memory.Way way, StoryRun run) {
        int knownPlaces = memory.places();
        List<Action> actions = drawActions();
        way.story().steps().forEach(run::play);
        run.play(drawStep(way.moment(), actions));
        for (int more = random.nextInt(MAX_NEW_STEPS); more >= 0; more--) {
            run.play(drawStep(run.explore(drawDistance(), memory), actions));
        }
        run.play(Step.waitFor(run.explore(MAX_STATES_BETWEEN_STEPS, memory)));
        // Converging takes most of a run's time, so it is usually skipped unless the run has found something new.
        if (memory.places() > knownPlaces || chance(0.3)) {
            run.converge();
        }
    }

    /** A run uses only a few of the other actions, so that each of them has room to matter. */
    private List<Action> drawActions() {
        Stream<Action> others = Stream.of(Action.values())
                .filter(action -> action != Action.WAIT && !USUAL.contains(action))
                .filter(action -> action != Action.JUMP_CLOCK || mode.retention())
                .filter(action -> chance(0.25));
        return Stream.concat(USUAL.stream(), others).toList();
    }

    private Step drawStep(Moment moment, List<Action> actions) {
        Action action = actions.get(random.nextInt(actions.size()));
        List<Integer> candidates = IntStream.rangeClosed(1, mode.peers()).boxed().collect(Collectors.toCollection(ArrayList::new));
        List<Integer> hosts = new ArrayList<>();
        while (hosts.size() < action.hostCount(mode.peers())) {
            hosts.add(candidates.remove(random.nextInt(candidates.size())));
        }
        return new Step(moment, action, hosts);
    }

    /** Returns how many states pass before the next step. Each order of magnitude is equally likely, and some steps come at once. */
    private int drawDistance() {
        return chance(0.15) ? 0 : (int) Math.round(StrictMath.pow(MAX_STATES_BETWEEN_STEPS, random.nextDouble()));
    }

    private boolean chance(double probability) {
        return random.nextDouble() < probability;
    }
}
