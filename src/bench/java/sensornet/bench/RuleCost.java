package sensornet.bench;

import java.io.IOException;
import java.util.List;
import java.util.Locale;

/**
 * What 100 rules over 10,000 sensors add to a peer's processor time. Two lone peers get the same readings at the same time, so that
 * whatever disturbs one disturbs the other. Only one has the rules.
 */
final class RuleCost {
    static final String SECTION = "alarms, processor time";
    static final String WITH = "100 rules";
    static final String WITHOUT = "no rule";

    private static final int RULES = 100;
    private static final int SENSORS = 10_000;
    private static final int PER_SECOND = 2_000;
    private static final int WRITES_A_SECOND = 20;

    /** Percent of one core, without Java's compilers. */
    record Shares(double with, double without) {
        void record(Results results, Contender contender) {
            results.put(SECTION, contender.name, WITH, "%", with);
            results.put(SECTION, contender.name, WITHOUT, "%", without);
            Bench.say("alarms: %.1f %% of a core with %d rules, %.1f %% without", with, RULES, without);
        }
    }

    private final List<AlarmPeers> both;
    private int fed;

    private RuleCost(List<AlarmPeers> both) {
        this.both = both;
    }

    static Shares measure(Contender contender, Scale scale) throws Exception {
        try (AlarmPeers with = new AlarmPeers(contender, 1); AlarmPeers without = new AlarmPeers(contender, 1)) {
            RuleCost cost = new RuleCost(List.of(with, without));
            with.start();
            without.start();
            cost.feed(SENSORS / PER_SECOND);
            with.awaitRow(sensor(SENSORS - 1));
            without.awaitRow(sensor(SENSORS - 1));
            for (int i = 0; i < RULES; i++) {
                with.addRule("rack-" + i + "-* above 30");
            }
            cost.feed(scale.latencyWarmSeconds());
            int seconds = scale.latencySlowSeconds();
            double withBefore = cpuSeconds(with);
            double withoutBefore = cpuSeconds(without);
            cost.feed(seconds);
            Shares shares = new Shares(100 * (cpuSeconds(with) - withBefore) / seconds,
                    100 * (cpuSeconds(without) - withoutBefore) / seconds);
            checkThatRulesWork(with);
            return shares;
        }
    }

    private static void checkThatRulesWork(AlarmPeers peers) throws Exception {
        String sensor = sensor(SENSORS - 1);
        peers.feed(0, AlarmPeers.reading(sensor, 31));
        WaitUntil.until("alarm of " + sensor, AlarmPeers.PATIENCE_SECONDS, () -> !peers.webhook.arrivals(sensor).isEmpty());
    }

    private static double cpuSeconds(AlarmPeers peers) throws IOException {
        return peers.group.cpuSeconds() - peers.group.compilerSeconds();
    }

    private static String sensor(int number) {
        return String.format(Locale.ROOT, "rack-%d-%d", number % RULES, number / RULES);
    }

    private void feed(int seconds) throws IOException {
        long start = System.nanoTime();
        for (long write = 1; write <= (long) seconds * WRITES_A_SECOND; write++) {
            StringBuilder lines = new StringBuilder();
            for (int i = 0; i < PER_SECOND / WRITES_A_SECOND; i++, fed++) {
                lines.append(AlarmPeers.reading(sensor(fed % SENSORS), 15 + fed % 7));
            }
            for (AlarmPeers peers : both) {
                peers.feed(0, lines);
            }
            Clockwork.sleepUntil(start + write * 1_000_000_000L / WRITES_A_SECOND);
        }
    }
}
