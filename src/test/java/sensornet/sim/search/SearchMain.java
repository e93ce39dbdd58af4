package sensornet.sim.search;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import sensornet.sim.GroupMode;

/** The command line of {@code scripts/search.sh}. */
@Command(name = "search.sh", description = "Searches the simulation for a run that breaks an invariant.")
final class SearchMain implements Callable<Integer> {
    /** The next seed starts with an empty memory, which bounds the heap. */
    private static final int RUNS_PER_SEED = 50_000;

    @Option(names = "--minutes", description = "How long to search, in all modes together. Default: 5.")
    private double minutes = 5;

    @Option(names = "--seed", description = "The first seed. Default: 1.")
    private long seed = 1;

    @Option(names = "--mode", split = ",", description = "Only these modes, such as 3+default or 5+quorum+retention.")
    private List<GroupMode> modes;

    @Option(names = "--replay", split = ",", description = "Plays the steps of a failure instead of searching.")
    private List<Step> steps;

    @Option(names = "--trace", description = "Prints each event of the replay.")
    private boolean trace;

    @Option(names = "--help", usageHelp = true, description = "Shows this help.")
    private boolean help;

    public static void main(String[] args) {
        System.exit(run(args));
    }

    static int run(String... args) {
        return new CommandLine(new SearchMain()).registerConverter(GroupMode.class, SearchMain::mode)
                .registerConverter(Step.class, Step::parse).execute(args);
    }

    private static GroupMode mode(String name) {
        return GuidedSearch.MODES.stream().filter(mode -> mode.toString().equals(name)).findAny()
                .orElseThrow(() -> new CommandLine.TypeConversionException("'" + name + "' is not one of " + GuidedSearch.MODES));
    }

    @Override
    public Integer call() {
        List<GroupMode> chosen = modes == null ? GuidedSearch.MODES : modes;
        Optional<FailedStory> failure = steps == null ? search(chosen) : replay(chosen.get(0));
        System.out.println(failure.map(FailedStory::report).orElse("All invariants hold."));
        return failure.isPresent() ? 1 : 0;
    }

    private Optional<FailedStory> replay(GroupMode mode) {
        Optional<FailedStory> failure = new Story(mode, seed, steps).replay(trace ? System.out : null);
        if (trace) {
            failure.ifPresent(found -> found.cause().printStackTrace(System.out));
        }
        return failure;
    }

    private Optional<FailedStory> search(List<GroupMode> chosen) {
        long nanosPerMode = (long) (minutes * 60e9 / chosen.size());
        return chosen.stream().flatMap(mode -> search(mode, System.nanoTime() + nanosPerMode).stream()).findFirst()
                .map(FailedStory::shrunk);
    }

    private Optional<FailedStory> search(GroupMode mode, long deadline) {
        GuidedSearch search = new GuidedSearch(mode, seed);
        Optional<FailedStory> failure = Optional.empty();
        long runs = 0;
        while (failure.isEmpty() && System.nanoTime() - deadline < 0) {
            if (runs > 0 && runs % RUNS_PER_SEED == 0) {
                search = new GuidedSearch(mode, seed + runs / RUNS_PER_SEED);
            }
            failure = search.runOnce();
            runs++;
        }
        System.out.println(mode + ": " + runs + " runs; the last seed reached " + search.places() + " relations between the journals");
        return failure;
    }
}
