package sensornet.bench;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/**
 * Times a fixed workload before and after each run, and flags a round in which the machine's speed changed. A flagged round is not
 * repeated, so that the duration of the benchmark stays predictable.
 */
final class SpeedCheck {
    private static final double MAX_SPREAD = 1.25;
    private static final int WARM_UP_PASSES = 200;
    private static final int PASSES = 21;
    private static final int STRINGS = 30_000;
    private static final int SHUFFLING_PRIME = 7_919;

    /** The milliseconds that the workload took before and after one run. */
    private record Sample(String run, double before, double after) {
        String text() {
            return run + " " + MarkdownTable.number(before) + " / " + MarkdownTable.number(after);
        }

        String json() {
            return "{\"run\": " + Results.quoted(run) + ", \"before_ms\": " + before + ", \"after_ms\": " + after + "}";
        }
    }

    private final Map<String, List<Sample>> rounds = new LinkedHashMap<>();
    private final String[] shuffled = new String[STRINGS];
    private final String[] strings = new String[STRINGS];

    SpeedCheck() {
        Arrays.setAll(shuffled, i -> Integer.toString(i * SHUFFLING_PRIME % STRINGS));
        workloadMillis(WARM_UP_PASSES); // Otherwise JIT compilation would look like a change of speed.
    }

    /** Runs one contender's part of a round. Rounds are counted from 0. */
    void around(String section, int round, String run, Timings.Step step) throws Exception {
        around(section + ", round " + (round + 1), run, step);
    }

    void around(String round, String run, Timings.Step step) throws Exception {
        double before = workloadMillis(PASSES);
        step.run();
        Sample sample = new Sample(run, before, workloadMillis(PASSES));
        rounds.computeIfAbsent(round, first -> new ArrayList<>()).add(sample);
    }

    /** The workload sorts existing strings. A checksum loop hides changes of speed, and allocation would measure heap growth. */
    private double workloadMillis(int passes) {
        double[] millis = new double[passes];
        for (int pass = 0; pass < passes; pass++) {
            long start = System.nanoTime();
            System.arraycopy(shuffled, 0, strings, 0, STRINGS);
            Arrays.sort(strings);
            millis[pass] = (System.nanoTime() - start) / 1e6;
        }
        return Stats.median(millis);
    }

    private static double spread(List<Sample> round) {
        DoubleSummaryStatistics millis = round.stream().flatMapToDouble(each -> DoubleStream.of(each.before, each.after))
                .summaryStatistics();
        return millis.getMax() / millis.getMin();
    }

    private static boolean hasChanged(List<Sample> round) {
        return spread(round) > MAX_SPREAD;
    }

    String markdown() {
        MarkdownTable table = new MarkdownTable("round", "machine speed", "slowest to fastest", "workload before / after, in ms");
        rounds.forEach((name, round) -> table.row(name, hasChanged(round) ? "**changed**" : "steady", MarkdownTable.number(spread(round)),
                round.stream().map(Sample::text).collect(Collectors.joining("; "))));
        return table.toString();
    }

    String json() {
        List<String> lines = new ArrayList<>();
        rounds.forEach((name, round) -> lines.add("    {\"round\": " + Results.quoted(name) + ", \"speed_changed\": " + hasChanged(round)
                + ", \"runs\": [" + round.stream().map(Sample::json).collect(Collectors.joining(", ")) + "]}"));
        return "[\n" + String.join(",\n", lines) + "\n  ]";
    }
}
