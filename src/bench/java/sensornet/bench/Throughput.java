package sensornet.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Three processes, each fed {@link MixedReadings} as fast as it takes them: readings a second, all contenders in turn, several times.
 * Each run is three equal floods with pauses: the first finds fresh processes, which compile themselves most of the time; by the
 * third they have done with that.
 */
final class Throughput {
    /** Of one run; one that comes to a stand-still is said and counted, and gives no figure. */
    private static final int LIMIT_SECONDS = 90;
    private static final double BLIND_MS = 500;
    private static final long PAUSE_MS = 4000;
    private static final int MAX_TRIES = 3;
    private static final String RATIOS = "throughput ratios";

    /** The names of two contenders, the first of which is divided by the second. */
    private record Pair(String first, String second) {
    }

    /** Of fresh processes, and of warm ones. */
    private record Run(Flood fresh, Flood warm) {
    }

    private Throughput() {
    }

    static void run(Results results, Scale scale) throws Exception {
        long end = System.nanoTime() + Bench.throughputMinutes * 60_000_000_000L;
        Map<Contender, List<MadeReadings.Input>> all = inputsByContender();
        if (all.containsKey(Contender.OURS_TLS)) {
            Certificates.make();
        }
        Map<String, Map<Integer, Run>> runs = new LinkedHashMap<>();
        Map<String, Integer> stuck = new LinkedHashMap<>();
        long roundNanos = 0;
        // In turn, so that whatever else the machine does hits everybody alike.
        for (int run = 0; run < scale.rounds() && System.nanoTime() + roundNanos < end; run++) {
            long began = System.nanoTime();
            for (Map.Entry<Contender, List<MadeReadings.Input>> e : all.entrySet()) {
                int round = run;
                Map<Integer, Run> byRound = runs.computeIfAbsent(e.getKey().name, name -> new LinkedHashMap<>());
                if (byRound.isEmpty() && run > 1) {
                    continue; // it was stuck in its first two runs; more of that would take the time of the others
                }
                try {
                    results.speed.around("throughput", run, e.getKey().name,
                            () -> byRound.put(round, measure(e.getKey(), e.getValue(), scale)));
                } catch (IllegalStateException failed) {
                    stuck.merge(e.getKey().name, 1, Integer::sum);
                    Bench.say("throughput %s: %s", e.getKey().name, failed.getMessage());
                    if (e.getKey().name.startsWith(Contender.OURS.name)) {
                        results.failed("throughput", failed.getMessage());
                    }
                }
            }
            roundNanos = System.nanoTime() - began;
        }
        runs.forEach((name, byRound) -> record(results, name, List.copyOf(byRound.values()), stuck.getOrDefault(name, 0)));
        for (Pair pair : pairs()) {
            recordRatios(results, pair, runs);
        }
    }

    /** Returns the contenders whose ratios the documentation gives. */
    private static List<Pair> pairs() {
        String ours = Contender.OURS.name;
        List<Pair> pairs = new ArrayList<>();
        pairs.add(new Pair(ours, Contender.RAFT_PACKED.name));
        pairs.add(new Pair(ours, Contender.JGROUPS_TCP_PACKED.name));
        pairs.add(new Pair(ours, Contender.FLOOR.name));
        Bench.products().stream().skip(1).forEach(other -> pairs.add(new Pair(ours, other.name)));
        for (NumberType type : NumberType.values()) {
            String program = Contender.OURS.embedded(type).name;
            for (Contender other : List.of(Contender.RAFT, Contender.RAFT_PACKED, Contender.JGROUPS_TCP, Contender.FLOOR, Contender.OURS)) {
                pairs.add(new Pair(program, other.name));
            }
            Bench.embedded(type).stream().skip(1).forEach(other -> pairs.add(new Pair(program, other.name)));
        }
        return pairs;
    }

    /** Records the ratios of the medians, and the range of the ratios within the rounds that both contenders have finished. */
    private static void recordRatios(Results results, Pair pair, Map<String, Map<Integer, Run>> runs) {
        Map<Integer, Run> first = runs.getOrDefault(pair.first, Map.of());
        Map<Integer, Run> second = runs.getOrDefault(pair.second, Map.of());
        double[] ratios = first.keySet().stream().filter(second::containsKey)
                .mapToDouble(round -> first.get(round).warm.wholeRate / second.get(round).warm.wholeRate).toArray();
        if (ratios.length == 0) {
            return;
        }
        String row = pair.first + " / " + pair.second;
        for (String column : List.of("warm median", "fresh median", "cpu")) {
            double ratio = results.get("throughput", pair.first, column) / results.get("throughput", pair.second, column);
            results.put(RATIOS, row, column, "", ratio);
        }
        results.put(RATIOS, row, "warm, lowest round", "", Stats.min(ratios));
        results.put(RATIOS, row, "warm, highest round", "", Stats.max(ratios));
        results.put(RATIOS, row, "rounds", "", ratios.length);
    }

    /** Returns the figures of each contender, and their ratios, as Markdown. */
    static String tables(Results results) {
        return table(results, "throughput", List.of("warm median", "warm worst", "warm best", "fresh median", "cpu", "runs", "stuck runs"))
                + "\n" + table(results, RATIOS, results.columns(RATIOS).stream().map(Results.Figure::column).toList());
    }

    private static String table(Results results, String section, List<String> columns) {
        MarkdownTable table = new MarkdownTable(Stream.concat(Stream.of(section), columns.stream()).toArray(String[]::new));
        for (String row : results.rows(section)) {
            table.row(row, columns.stream().map(column -> results.cell(section, row, column)));
        }
        return table.toString();
    }

    private static Map<Contender, List<MadeReadings.Input>> inputsByContender() throws IOException {
        Map<Contender, List<MadeReadings.Input>> all = new LinkedHashMap<>();
        List<MadeReadings.Input> lines = MixedReadings.files(Bench.dir, 3, Bench.floodLines);
        for (Contender c : Bench.contenders(List.of(Contender.FLOOR, Contender.OURS, Contender.RAFT_PACKED, Contender.RAFT),
                Contender.OURS_TLS, Contender.JGROUPS_TCP_PACKED, Contender.JGROUPS_TCP)) {
            all.put(c, lines);
        }
        for (NumberType type : NumberType.values()) {
            List<Contender> programs = Bench.embedded(type);
            if (!programs.isEmpty()) {
                List<MadeReadings.Input> inputs = MixedReadings.files(Bench.dir, 3, Bench.floodLines, type);
                programs.forEach(program -> all.put(program, inputs));
            }
        }
        return all;
    }

    private static Run measure(Contender contender, List<MadeReadings.Input> inputs, Scale scale) throws Exception {
        Run pair = undisturbed(contender, inputs, scale);
        Flood warm = pair.warm;
        Bench.say("throughput %-22s %,9.0f/s warm, %,9.0f/s fresh, %.1f s, %.2f us CPU a reading and process,"
                + " harness %.1f s CPU, others %.0f %% of the machine", contender.name, warm.wholeRate,
                pair.fresh.wholeRate, warm.seconds, warm.cpuMicros(), warm.progress.harnessCpuSeconds,
                warm.progress.otherLoadPercent);
        return pair;
    }

    /** Once more, a few times, when the machine stood still meanwhile. */
    private static Run undisturbed(Contender contender, List<MadeReadings.Input> inputs, Scale scale) throws Exception {
        for (int tries = 1; ; tries++) {
            Machine.holdMemory(scale);
            try (Group group = Group.started(contender, 3, Bench.HEAP)) {
                Flood fresh = Flood.run(group, inputs, 1, LIMIT_SECONDS);
                pause(scale);
                Flood.run(group, inputs, 1, 1, LIMIT_SECONDS);
                pause(scale);
                Flood warm = Flood.run(group, inputs, 2, 1, LIMIT_SECONDS);
                double blind = Math.max(fresh.progress.longestBlindMs, warm.progress.longestBlindMs);
                if (blind < BLIND_MS || tries == MAX_TRIES) {
                    return new Run(fresh, warm);
                }
                Bench.say("throughput %s once more: the machine stood still for %.0f ms", contender.name, blind);
            }
        }
    }

    private static void pause(Scale scale) throws Exception {
        Machine.sync();
        long began = System.nanoTime();
        Machine.holdMemory(scale);
        Thread.sleep(Math.max(0, PAUSE_MS - (System.nanoTime() - began) / 1_000_000));
    }

    private static void record(Results results, String name, List<Run> runs, int stuck) {
        List<Flood> floods = runs.stream().map(Run::warm).toList();
        double[] warm = floods.stream().mapToDouble(f -> f.wholeRate).toArray();
        double[] fresh = runs.stream().mapToDouble(r -> r.fresh.wholeRate).toArray();
        results.put("throughput", name, "warm median", "/s", Stats.median(warm));
        results.put("throughput", name, "warm worst", "/s", Stats.min(warm));
        results.put("throughput", name, "warm best", "/s", Stats.max(warm));
        results.put("throughput", name, "fresh median", "/s", Stats.median(fresh));
        results.put("throughput", name, "fresh worst", "/s", Stats.min(fresh));
        results.put("throughput", name, "fresh best", "/s", Stats.max(fresh));
        results.put("throughput", name, "cpu", "us", Stats.median(floods.stream().mapToDouble(Flood::cpuMicros).toArray()));
        results.put("throughput", name, "stand-still", "ms", Math.max(
                Stats.max(runs.stream().mapToDouble(r -> r.fresh.progress.longestStillMs).toArray()),
                Stats.max(floods.stream().mapToDouble(f -> f.progress.longestStillMs).toArray())));
        results.put("throughput", name, "others' load", "%",
                Stats.median(floods.stream().mapToDouble(f -> f.progress.otherLoadPercent).toArray()));
        results.put("throughput", name, "blind, max", "ms",
                Stats.max(floods.stream().mapToDouble(f -> f.progress.longestBlindMs).toArray()));
        results.put("throughput", name, "runs", "", floods.size());
        results.put("throughput", name, "stuck runs", "", stuck);
    }
}
