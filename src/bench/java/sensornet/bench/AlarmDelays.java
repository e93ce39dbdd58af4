package sensornet.bench;

import java.io.IOException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * The time from a bad reading to its message at a webhook: in a healthy group, when the watcher is killed at that moment, and when the
 * receiver is down. Each alarm has a sensor of its own, because a second alarm of one sensor would be held back as flapping.
 */
final class AlarmDelays {
    static final String SECTION = "alarms";
    static final String HEALTHY = "alarms, healthy group";
    static final String KILLED = "alarms, watcher killed";
    static final String OUTAGE = "alarms, 40 s outage";

    private static final int PEERS = 3;
    private static final int ALARMS = 10;
    private static final int MOST_KILLS = 5;
    private static final int SENSORS = ALARMS + MOST_KILLS + 1;
    private static final int GOOD = -20;
    private static final int BAD = -12;
    private static final int OUTAGE_SECONDS = 40;
    /** Longer than the pause between two attempts has become by the end of the outage. */
    private static final int COPIES_SECONDS = 15;

    private final AlarmPeers peers;
    private final Results results;
    /** The sensors below this number are bad. */
    private int bad;

    private AlarmDelays(AlarmPeers peers, Results results) {
        this.peers = peers;
        this.results = results;
    }

    static void run(Results results, Scale scale) throws Exception {
        for (Contender contender : Bench.products()) {
            results.speed.around(SECTION, 0, contender.name, () -> run(results, scale, contender));
        }
    }

    private static void run(Results results, Scale scale, Contender contender) throws Exception {
        ExecutorService beside = Executors.newSingleThreadExecutor();
        try (AlarmPeers peers = new AlarmPeers(contender, PEERS)) {
            AlarmDelays delays = new AlarmDelays(peers, results);
            delays.prepare();
            delays.healthy();
            delays.killed(Math.min(MOST_KILLS, scale.kills()));
            Future<RuleCost.Shares> cost = beside.submit(() -> RuleCost.measure(contender, scale)); // the outage is mostly waiting
            delays.outage();
            cost.get().record(results, contender);
        } finally {
            beside.shutdownNow();
            beside.awaitTermination(AlarmPeers.PATIENCE_SECONDS, TimeUnit.SECONDS);
        }
        ButtonDelays.run(results, contender, Math.min(MOST_KILLS, scale.kills()));
    }

    private static String sensor(int number) {
        return "freezer-" + number;
    }

    private void prepare() throws Exception {
        peers.webhook.warmUp(peers.http);
        peers.start();
        report(1);
        peers.awaitRow(sensor(SENSORS - 1));
        peers.addRule("freezer* above -15");
        report(2);
    }

    private int watcher() throws IOException {
        return peers.group.leader(peers.group.nodes.get(0));
    }

    /** A member that is not the watcher. */
    private int source() throws IOException {
        return watcher() == 0 ? 1 : 0;
    }

    /** Every sensor reports once a second, so that none falls silent. */
    private void report(int seconds) throws IOException, InterruptedException {
        for (int second = 0; second < seconds; second++) {
            StringBuilder lines = new StringBuilder();
            for (int i = 0; i < SENSORS; i++) {
                lines.append(AlarmPeers.reading(sensor(i), i < bad ? BAD : GOOD));
            }
            peers.feed(source(), lines);
            Thread.sleep(1000);
        }
    }

    /** Makes the next sensor bad. Returns the moment just before that. */
    private long spoil() throws IOException {
        int source = source();
        String line = AlarmPeers.reading(sensor(bad++), BAD);
        long now = System.nanoTime();
        peers.feed(source, line);
        return now;
    }

    private double millisToMessage(long since) throws Exception {
        String sensor = sensor(bad - 1);
        WaitUntil.until("message for " + sensor, AlarmPeers.PATIENCE_SECONDS, () -> !peers.webhook.arrivals(sensor).isEmpty());
        return (peers.webhook.arrivals(sensor).get(0) - since) / 1e6;
    }

    private void healthy() throws Exception {
        double[] millis = new double[ALARMS];
        for (int i = 0; i < ALARMS; i++) {
            millis[i] = millisToMessage(spoil());
            report(1);
        }
        record(HEALTHY, millis);
    }

    private void killed(int kills) throws Exception {
        double[] millis = new double[kills];
        for (int i = 0; i < kills; i++) {
            int watcher = watcher();
            long since = spoil();
            peers.group.nodes.get(watcher).kill();
            millis[i] = millisToMessage(since);
            peers.start(watcher);
            peers.group.awaitView();
            report(2);
        }
        record(KILLED, millis);
    }

    private void outage() throws Exception {
        peers.webhook.close();
        spoil();
        report(OUTAGE_SECONDS);
        peers.webhook.open();
        double millis = millisToMessage(System.nanoTime());
        report(COPIES_SECONDS);
        record(OUTAGE, millis);
    }

    /** @param millis of the latest alarms */
    private void record(String section, double... millis) {
        String row = peers.group.contender.name;
        int messages = 0;
        for (int i = bad - millis.length; i < bad; i++) {
            messages += peers.webhook.arrivals(sensor(i)).size();
        }
        results.put(section, row, "first", "ms", millis[0]);
        results.put(section, row, "median", "ms", Stats.median(millis));
        results.put(section, row, "worst", "ms", Stats.max(millis));
        results.put(section, row, "alarms", "", millis.length);
        results.put(section, row, "messages", "", messages);
        Bench.say("%s, %s: first %.0f ms, median %.0f ms, worst %.0f ms, %d messages for %d alarms", section, row, millis[0],
                Stats.median(millis), Stats.max(millis), messages, millis.length);
    }
}
