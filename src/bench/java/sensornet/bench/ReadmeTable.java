package sensornet.bench;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.stream.Stream;

/** The table in README.md: what a user feels, beside what the machine itself allows. */
final class ReadmeTable {
    private final Results r;
    private final StringBuilder lines = new StringBuilder();

    private ReadmeTable(Results results) {
        r = results;
    }

    /** Markdown; what was not measured is a dash. */
    static String of(Results results) {
        ReadmeTable s = new ReadmeTable(results);
        s.lines.append(String.format("| three peers on one machine with %d cores, %s | Sensornet | bare sockets | JGroups |%n| --- | --- | --- | --- |%n",
                Runtime.getRuntime().availableProcessors(), LocalDate.now(ZoneOffset.UTC)));
        s.row("three start together and are one group", s.figure("start", "ours", "three at once", "s"),
                s.figure("start", "floor", "three at once", "s"), "");
        s.row("a further one starts and is a member", s.figure("start", "ours", "until a member", "s"),
                s.figure("start", "floor", "until a member", "s"), "");
        s.row("from a reading to its row on all peers, 200/s into each: median, 99 %", s.latency("ours 200/s"),
                s.latency("floor-acked 200/s") + " with acknowledgements", s.latency("jgroups-tcp 200/s"));
        s.row("the same with TLS", s.latency("ours-tls 200/s"), "", "");
        s.row("the same without TLS, just after the start and with 2,000/s", s.latency("ours fresh"), s.latency("floor-acked fresh"),
                s.latency("jgroups-tcp fresh"));
        s.row("no new rows after `kill -9` of the leader: median, worst of 20", s.kill("ours"),
                s.figure("failover", "ours", "connection ended, median", "ms") + " until anybody can know", s.kill("jgroups-tcp"));
        s.row("from a bad reading to its alarm at a webhook, without and with `kill -9` of the leader: median",
                text(results.get(AlarmDelays.SECTION, AlarmDelays.HEALTHY, "median")) + ", "
                        + s.figure(AlarmDelays.SECTION, AlarmDelays.KILLED, "median", "ms"), "", "");
        s.row("most readings a second, from 300 sensors", s.figure("throughput", "ours", "warm median", ""), s.figure("throughput", "floor", "warm median", ""),
                s.fastestJGroups() + " in messages of 100");
        s.row("an idle peer in `-Xmx64m`: memory, share of a core", s.idle("ours-installed"), s.idle("floor"), "");
        return s.lines.toString();
    }

    private void row(String what, String ours, String floor, String jgroups) {
        lines.append(String.format("| %s | %s | %s | %s |%n", what, ours, floor, jgroups));
    }

    private String figure(String section, String row, String column, String unit) {
        return (text(r.get(section, row, column)) + " " + unit).strip();
    }

    /** Three digits at most: no more of them would be the same in the next run. */
    private static String text(double value) {
        if (!Double.isFinite(value)) {
            return "-";
        }
        BigDecimal rounded = new BigDecimal(value).round(new MathContext(value < 10 ? 2 : 3));
        return String.format(Locale.ROOT, "%,." + Math.max(0, rounded.stripTrailingZeros().scale()) + "f", rounded);
    }

    private String fastestJGroups() {
        return text(Stream.of("jgroups-tcp-packed100", "jgroups-nio-packed100").mapToDouble(row -> r.get("throughput", row, "warm median"))
                .filter(Double::isFinite).max().orElse(Double.NaN));
    }

    private String latency(String row) {
        return text(r.get("latency", row, "p50")) + ", " + figure("latency", row, "p99", "ms");
    }

    private String kill(String contender) {
        return text(r.get("failover", contender, "median")) + ", " + figure("failover", contender, "worst", "ms");
    }

    private String idle(String contender) {
        return figure("idle", contender, "rss", "MiB") + ", " + figure("idle", contender, "cpu", "%");
    }
}
