package sensornet.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.DoubleStream;

/** What the product is to reach, as ratios of figures of the same run wherever that is possible, and whether it does. */
final class Goals {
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
    /** Where the figures of the next goals come from. */
    private String section;

    private Goals(Results results) {
        r = results;
    }

    /** Those of the sections that were measured. */
    static List<Goal> of(Results results) {
        Goals g = new Goals(results);
        g.throughput();
        g.latency();
        g.failover();
        g.year();
        g.start();
        g.alarms();
        g.smallBoards();
        g.manyPeers();
        g.longHistory();
        g.longLogbook();
        return g.goals;
    }

    static String table(List<Goal> goals) {
        MarkdownTable table = new MarkdownTable("", "goal", "result");
        for (Goal g : goals) {
            table.row(g.what, (g.atMost ? "at most " : "at least ") + MarkdownTable.number(g.bound) + " " + g.unit,
                    (g.reached() ? "" : "**missed:** ")
                    + MarkdownTable.number(g.value) + " " + g.unit + (g.why.isEmpty() ? "" : " (" + g.why + ")"));
        }
        return table.toString();
    }

    private void atMost(double bound, String unit, double value, String what) {
        add(new Goal(what, value, bound, true, unit, ""));
    }

    private void atLeast(double bound, double value, String what) {
        add(new Goal(what, value, bound, false, "", ""));
    }

    private void add(Goal g) {
        if (Double.isFinite(g.value)) {
            String why = g.reached() ? "" : g.why.isEmpty() ? why() : g.why;
            goals.add(new Goal(g.what, g.value, g.bound, g.atMost, g.unit, why));
        }
    }

    private String why() {
        double withheld = r.get("machine", section, "withheld by the host");
        if (withheld > DISTURBED_PERCENT) {
            return String.format(Locale.ROOT, "the host withheld %.0f %% of the processor time that this machine asked for", withheld);
        }
        double others = r.get("throughput", "ours", "others' load");
        return others > DISTURBED_PERCENT ? String.format(Locale.ROOT, "other programs took %.0f %% of the machine", others) : "";
    }

    private double get(String row, String column) {
        return r.get(section, row, column);
    }

    private double ratio(String column, String row, String to) {
        return get(row, column) / get(to, column);
    }

    private void throughput() {
        section = "throughput";
        atLeast(0.7, ratio("warm median", "ours", "floor"), "readings a second, third flood: ratio to bare sockets");
        atLeast(1.1, get("ours", "warm median") / Throughput.ofPackedJGroups(r), "... ratio to JGroups with 100 readings a message");
        atLeast(0.5, ratio("fresh median", "ours", "floor"), "... first flood of fresh processes: ratio to bare sockets'");
        atLeast(0.7, ratio("warm median", "ours-tls", "ours"), "... third flood with TLS: ratio to the one in the clear");
    }

    private void latency() {
        section = "latency";
        atMost(1.3, "", ratio("p50", "ours 200/s", "floor-acked 200/s"),
                "latency at 200/s a peer, p50: ratio to bare sockets that wait for everybody's answer");
        double jgroups = DoubleStream.of(get("jgroups-tcp 200/s", "p99"), get("jgroups-nio 200/s", "p99"))
                .filter(Double::isFinite).min().orElse(Double.NaN);
        atMost(1, "", get("ours 200/s", "p99") / jgroups, "... p99: ratio to JGroups'");
        atMost(1.5, "", ratio("p50", "ours-tls 200/s", "ours 200/s"), "... p50 with TLS: ratio to the one in the clear");
        section = "fsync";
        atMost(1, "", added("ours-fsync", "ours") / added("floor-fsync", "floor-acked"),
                "what --fsync adds to p50 at 2,000/s: ratio to what an fsync a batch adds to bare sockets");
    }

    private double added(String with, String without) {
        return get(with + " 2000/s", "p50") - get(without + " 2000/s", "p50");
    }

    private void failover() {
        section = "failover";
        double median = get("ours", "median");
        atMost(2, "", median / get("ours", "connection ended, median"),
                "stall after kill -9 of the leader, median: ratio to the time until its connections end");
        atMost(0.1, "", median / get("jgroups-tcp", "median"), "... ratio to JGroups'");
        atMost(1.5, "", get("ours", "first") / median, "... of the first kill after a start: ratio to the median");
    }

    private void year() {
        section = YearOnDisk.YEAR;
        double pass = get("ours", YearOnDisk.PASS);
        atMost(7, "", get("ours", YearOnDisk.JOIN) / pass, "a year on disk, in passes: a new host has everything");
        atMost(1.5, "", get("ours", YearOnDisk.EXPORT) / pass, "... a daily export");
        atMost(1, "", get("ours", YearOnDisk.CHART) / pass, "... a chart of 20 sensors after a restart");
        atMost(0.2, "", get("ours", YearOnDisk.CHART_AGAIN) / pass, "... that chart again");
        atMost(0.7, "", get("ours", YearOnDisk.REPORT) / pass, "... a month's report");
    }

    private void start() {
        section = "start";
        String previous = Contender.PREVIOUS.name;
        // The goals are half the times of 0.3.0, of which 0.4.0 took 0.49 and 1.09.
        atMost(1, "", ratio(StartUp.STATUS, "ours", previous), "`peer status`: ratio to " + previous);
        atMost(0.46, "", ratio(StartUp.THREE, "ours", previous), "three that start together are one group: ratio to " + previous);
    }

    private void alarms() {
        section = AlarmDelays.SECTION;
        atMost(200, "ms", get(AlarmDelays.HEALTHY, "median"), "from a bad reading to the webhook: median");
        atMost(200, "ms", get(AlarmDelays.HEALTHY, "worst"), "... worst, with the first message after a start");
        atMost(1000, "ms", get(AlarmDelays.KILLED, "worst"), "... with the watcher killed at that moment: worst");
        atMost(1000, "ms", get(ButtonDelays.HEALTHY, "worst"), "from a tap on Acknowledge to its confirmation at ntfy: worst");
        atMost(3000, "ms", get(ButtonDelays.KILLED, "worst"), "... with the listener killed at that moment: worst");
        atMost(1, "", get(AlarmDelays.OUTAGE, "messages"), "messages for one alarm after an outage of the receiver of 40 s");
        atMost(1.1, "", ratio("cpu", RuleCost.WITH, RuleCost.WITHOUT), "processor time with 100 rules over 10,000 sensors: ratio to that without");
    }

    private void smallBoards() {
        section = "idle";
        atMost(0.3, "%", get("ours-installed", "cpu"), "an idle peer in -Xmx64m, as the package starts it: processor time");
        atMost(60, "MiB", get("ours-installed", "rss"), "... memory");
        section = "start";
        atMost(0.65, "", ratio("cpu", "ours-installed", "ours"), "... processor time of its start: ratio to a start without the archive of classes");
    }

    private void manyPeers() {
        section = "crowd";
        double together = get("50 peers", "one view after the last start");
        double starting = get("50 peers", "of that, until all listen");
        boolean mostlyStarts = starting >= together / 2 && together - starting <= 10;
        add(new Goal("50 peers are one group after the last start", together, 10, true, "s",
                mostlyStarts ? String.format(Locale.ROOT, "the last peer listened only after %.1f s", starting) : ""));
        atMost(5, "s", get("50 peers", "one view after a third was killed"), "... the others are, after 15 were killed with the leader");
        atMost(1.2, "", ratio("cpu of a member", "50 peers", "12 peers"), "processor time for a reading at a peer: 50 peers to 12");
    }

    private void longLogbook() {
        section = LogbookYears.SECTION;
        List<String> columns = new ArrayList<>(List.of(LogbookYears.START));
        List.of(LogbookYears.REPORT, LogbookYears.SUMMARY, LogbookYears.ALARMS)
                .forEach(question -> columns.addAll(List.of(question, question + LogbookYears.AGAIN)));
        columns.forEach(column -> atMost(1.5, "", ratio(column, LogbookYears.row("ours", 10), LogbookYears.row("ours", 1)),
                "ten years of logbook, ratio to one: " + column));
    }

    private void longHistory() {
        section = "history";
        atMost(5, "s", get("10,000,000 rows", "restart"), "a start with 10,000,000 rows and --keep-data in -Xmx128m");
    }
}
