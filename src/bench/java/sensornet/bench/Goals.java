package sensornet.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.DoubleStream;

/** What the product is to reach, as ratios of figures of the same run wherever that is possible, and whether it does. */
final class Goals {
    /** What bare sockets reached on 2026-12-21, when the machine of docs/benchmark.md had its full speed: readings a second in the third flood. */
    private static final double RECORDED_FLOOR = 3_130_000;
    private static final double DISTURBED_PERCENT = 10;

    /**
     * A goal whose figures were measured.
     *
     * @param atMost whether the value may be at most the bound, or has to be at least
     * @param unit empty for a ratio
     * @param why if it was missed and this run knows a reason, else empty
     */
    record Goal(String what, double value, double bound, boolean atMost, String unit, String why) {
        boolean reached() {
            return atMost ? value <= bound : value >= bound;
        }
    }

    private final Results r;
    private final List<Goal> goals = new ArrayList<>();

    private Goals(Results results) {
        r = results;
    }

    /** Those of the sections that were measured. */
    static List<Goal> of(Results results) {
        Goals g = new Goals(results);
        g.throughput();
        g.latency();
        g.failover();
        g.smallBoards();
        g.manyPeers();
        g.longHistory();
        return g.goals;
    }

    static String table(List<Goal> goals) {
        StringBuilder s = new StringBuilder("\ngoals\n");
        for (Goal g : goals) {
            s.append(String.format("  %-88s %8s %-3s  %s %s %-3s  %s%s%n", g.what, Results.text(g.value), g.unit,
                    g.atMost ? "at most " : "at least", Results.text(g.bound), g.unit, g.reached() ? "reached" : "NOT REACHED",
                    g.why.isEmpty() ? "" : ": " + g.why));
        }
        return s.toString();
    }

    private void atMost(double bound, String unit, double value, String what) {
        add(new Goal(what, value, bound, true, unit, ""));
    }

    private void atLeast(double bound, double value, String what) {
        add(new Goal(what, value, bound, false, "", ""));
    }

    private void add(Goal g) {
        if (Double.isFinite(g.value)) {
            goals.add(g.reached() ? g : new Goal(g.what, g.value, g.bound, g.atMost, g.unit, why(!g.unit.isEmpty())));
        }
    }

    /** A ratio of two figures of this run does not depend on the speed of the machine; a time does. */
    private String why(boolean dependsOnSpeed) {
        double speed = r.get("throughput", "floor", "warm median") / RECORDED_FLOOR;
        if (dependsOnSpeed && speed < 0.8) {
            return String.format(Locale.ROOT, "this machine is slower than the recorded one: bare sockets reach %.2f of what they did there", speed);
        }
        double others = r.get("throughput", "ours", "others' load");
        return others > DISTURBED_PERCENT ? String.format(Locale.ROOT, "other programs took %.0f %% of the machine", others) : "";
    }

    private double ratio(String section, String column, String row, String to) {
        return r.get(section, row, column) / r.get(section, to, column);
    }

    private void throughput() {
        String s = "throughput";
        atLeast(0.6, ratio(s, "warm median", "ours", "floor"), "readings a second, third flood: ratio to bare sockets");
        atLeast(0.5, ratio(s, "fresh median", "ours", "floor"), "... first flood of fresh processes: ratio to bare sockets'");
        atLeast(0.7, ratio(s, "warm median", "ours-tls", "ours"), "... third flood with TLS: ratio to the one in the clear");
    }

    private void latency() {
        String s = "latency";
        atMost(1.3, "", ratio(s, "p50", "ours 200/s", "floor-acked 200/s"),
                "latency at 200/s a peer, p50: ratio to bare sockets that wait for everybody's answer");
        double jgroups = DoubleStream.of(r.get(s, "jgroups-tcp 200/s", "p99"), r.get(s, "jgroups-nio 200/s", "p99"))
                .filter(Double::isFinite).min().orElse(Double.NaN);
        atMost(1, "", r.get(s, "ours 200/s", "p99") / jgroups, "... p99: ratio to JGroups'");
        atMost(1.5, "", ratio(s, "p50", "ours-tls 200/s", "ours 200/s"), "... p50 with TLS: ratio to the one in the clear");
        atMost(1, "", (r.get("fsync", "ours-fsync 2000/s", "p50") - r.get("fsync", "ours 2000/s", "p50")) / r.get("fsync", "bare files", "p50"),
                "what --fsync adds to the latency at 2,000/s, p50: ratio to one fsync of a bare file");
    }

    private void failover() {
        String s = "failover";
        double median = r.get(s, "ours", "median");
        atMost(2.5, "", median / r.get(s, "ours", "connection ended, median"),
                "stand-still after kill -9 of the leader, median: ratio to the time until its connections end");
        atMost(0.1, "", median / r.get(s, "jgroups-tcp", "median"), "... ratio to JGroups'");
        atMost(1.5, "", r.get(s, "ours", "first") / median, "... of the first kill after a start: ratio to the median");
    }

    private void smallBoards() {
        atMost(0.3, "%", r.get("idle", "ours-installed", "cpu"), "an idle peer in -Xmx64m, as the package starts it: processor time");
        atMost(60, "MiB", r.get("idle", "ours-installed", "rss"), "... memory");
        atMost(5.6, "", r.get("start", "ours-installed", "cpu") / r.get("start", "floor", "cpu"),
                "... processor time of its start: ratio to bare sockets' (it was 8.6)");
        atMost(200, "ms", r.get("flood", "ours -Xmx128m", "stand-still"), "longest stand-still of a flood in -Xmx128m");
        atMost(1.1, "", r.get("flood", "ours -Xmx128m", "rss 2nd half") / r.get("flood", "ours -Xmx128m", "rss 1st half"),
                "... memory in its second half: ratio to the first");
    }

    private void manyPeers() {
        String s = "crowd";
        atMost(10, "s", r.get(s, "50 peers", "one view after the last start"), "50 peers are one group after the last start");
        atMost(5, "s", r.get(s, "50 peers", "one view after a third was killed"), "... the others are, after 15 were killed with the leader");
        atMost(1.2, "", ratio(s, "cpu of a member", "50 peers", "12 peers"), "processor time for a reading at a peer: 50 peers to 12");
        atMost(1.5, "", ratio("growth", "cpu of a member", "12 peers", "3 peers"), "... in a flood: 12 peers to 3");
    }

    private void longHistory() {
        atMost(5, "s", r.get("history", "10,000,000 rows", "restart"), "a start with 10,000,000 rows and --keep-data in -Xmx128m");
        atMost(3, "s", r.get("join", "1,000,000 rows", "join"), "a peer joins and gets 1,000,000 rows");
        atLeast(0.5, r.get("join", "1,000,000 rows", "slowest"), "... slowest speed of the stream meanwhile: ratio to before");
    }
}
