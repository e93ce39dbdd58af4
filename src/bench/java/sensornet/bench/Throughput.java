package sensornet.bench;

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

    /** Of fresh processes, and of warm ones. */
    private record Run(Flood fresh, Flood warm) {
    }

    private Throughput() {
    }

    static void run(Results results, Scale scale) throws Exception {
        long end = System.nanoTime() + Bench.throughputMinutes * 60_000_000_000L;
        List<MadeReadings.Input> many = MixedReadings.files(Bench.dir, 3, scale.floodLines());
        List<MadeReadings.Input> few = MixedReadings.files(Bench.dir, 3, scale.jgroupsLines());
        Map<Contender, List<MadeReadings.Input>> all = new LinkedHashMap<>();
        for (Contender c : Bench.contenders(List.of(Contender.FLOOR, Contender.OURS, Contender.JGROUPS_TCP_PACKED),
                Contender.OURS_EMBEDDED, Contender.OURS_TLS, Contender.JGROUPS_NIO_PACKED, Contender.JGROUPS_TCP,
                Contender.JGROUPS_NIO)) {
            all.put(c, c == Contender.JGROUPS_TCP || c == Contender.JGROUPS_NIO ? few : many);
        }
        if (all.containsKey(Contender.OURS_TLS)) {
            Certificates.make();
        }
        Map<Contender, List<Run>> runs = new LinkedHashMap<>();
        Map<Contender, Integer> stuck = new LinkedHashMap<>();
        long roundNanos = 0;
        // In turn, so that whatever else the machine does hits everybody alike.
        for (int run = 0; run < scale.rounds() && System.nanoTime() + roundNanos < end; run++) {
            long began = System.nanoTime();
            for (Map.Entry<Contender, List<MadeReadings.Input>> e : all.entrySet()) {
                if (runs.computeIfAbsent(e.getKey(), c -> new ArrayList<>()).isEmpty() && run > 1) {
                    continue; // it was stuck in its first two runs; more of that would take the time of the others
                }
                try {
                    results.speed.around("throughput", run, e.getKey().name,
                            () -> runs.get(e.getKey()).add(measure(e.getKey(), e.getValue(), scale)));
                } catch (IllegalStateException failed) {
                    stuck.merge(e.getKey(), 1, Integer::sum);
                    Bench.say("throughput %s: %s", e.getKey().name, failed.getMessage());
                    if (e.getKey().isOurs()) {
                        results.failed("throughput", failed.getMessage());
                    }
                }
            }
            roundNanos = System.nanoTime() - began;
        }
        runs.forEach((contender, floods) -> record(results, contender.name, floods, stuck.getOrDefault(contender, 0)));
    }

    /** Readings a second, with the faster transport of those that were measured. */
    static double ofPackedJGroups(Results results) {
        return Stream.of(Contender.JGROUPS_TCP_PACKED, Contender.JGROUPS_NIO_PACKED)
                .mapToDouble(c -> results.get("throughput", c.name, "warm median")).filter(Double::isFinite).max().orElse(Double.NaN);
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
        results.put("throughput", name, "warm best", "/s", Stats.max(warm));
        results.put("throughput", name, "fresh median", "/s", Stats.median(fresh));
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
