package sensornet.bench;

import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * How much a host reads from its start until the alarm of a freezer that is warm. The page cache hides that from a clock, but an SD card
 * does not. The host has a {@link YearRecord} that ends now, and a rule for each sensor.
 */
final class StartBytes {
    static final String SECTION = "restart";
    static final String STOPPED = "read until the alarm, after a stop";
    static final String KILLED = "read until the alarm, after kill -9";
    private static final String CSV = "CSV";
    private static final String SHORT = SECTION + " with a tenth of a year";
    private static final String LONG = SECTION + " with a year";
    private static final int WARM = 50;

    private StartBytes() {
    }

    static void run(Results results, Scale scale) throws Exception {
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        for (Contender product : Bench.products()) {
            Contender installed = product.installed(product.name);
            measure(results, SHORT, installed, now, scale.yearMinutes() / 10);
            measure(results, LONG, installed, now, scale.yearMinutes());
        }
    }

    /** Markdown. */
    static String table(Results results) {
        MarkdownTable table = new MarkdownTable("startup with 20 rules", "a tenth of a year", "a year", "per additional byte of CSV");
        for (String column : new String[] {STOPPED, KILLED}) {
            table.row(column, results.cell(SHORT, "ours", column), results.cell(LONG, "ours", column),
                    MarkdownTable.number(growth(results, column) / growth(results, CSV)));
        }
        return table.toString();
    }

    private static double growth(Results results, String column) {
        return results.get(LONG, "ours", column) - results.get(SHORT, "ours", column);
    }

    private static void measure(Results results, String section, Contender product, Instant now, int minutes) throws Exception {
        try (AlarmPeers peers = new AlarmPeers(product, 1)) {
            Path directory = peers.group.base.resolve("data").resolve(peers.group.ids.get(0));
            YearRecord.write(directory, now.minus(minutes, ChronoUnit.MINUTES), minutes, YearRecord.Order.IN_TURN);
            peers.start();
            for (String sensor : YearRecord.SENSORS) {
                peers.addRule(sensor + " above 40");
            }
            peers.get("/export?every=1d&time-zone=UTC"); // builds the indexes, which a peer that has run for so long has
            peers.group.nodes.get(0).stop(AlarmPeers.PATIENCE_SECONDS);
            double stopped = megabytesUntilAlarm(peers, YearRecord.SENSORS.get(0));
            peers.group.nodes.get(0).kill();
            double killed = megabytesUntilAlarm(peers, YearRecord.SENSORS.get(1));
            results.put(section, product.name, CSV, "MB", csvBytes(peers.group.nodes.get(0)) / 1e6);
            results.put(section, product.name, STOPPED, "MB", stopped);
            results.put(section, product.name, KILLED, "MB", killed);
            Bench.say("%s, %s: %.0f MB after a stop, %.0f MB after kill -9", section, product.name, stopped, killed);
        }
    }

    private static double megabytesUntilAlarm(AlarmPeers peers, String freezer) throws Exception {
        peers.start(0);
        peers.feed(0, AlarmPeers.reading(freezer, WARM));
        WaitUntil.until("alarm of " + freezer, AlarmPeers.PATIENCE_SECONDS, () -> !peers.webhook.arrivals(freezer).isEmpty());
        return peers.group.nodes.get(0).bytesRead() / 1e6;
    }

    private static long csvBytes(Node node) {
        return YearRecord.SENSORS.stream().mapToLong(sensor -> node.csv(sensor).toFile().length()).sum();
    }
}
