package sensornet.bench;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The time from a tap on Acknowledge to "acknowledged by" at a real ntfy: in a healthy group, and with the listener killed. */
final class ButtonDelays {
    static final String HEALTHY = "tap";
    static final String KILLED = "tap, listener killed";

    private static final int PEERS = 3;
    private static final int POLL_MS = 20;
    private static final Pattern BUTTON = Pattern.compile("\"body\":\"(ack [^\"]+)\"");
    private static final Pattern IGNORED = Pattern.compile("\"replies_ignored\": ?(\\d+)");

    private final AlarmPeers peers;
    private final String topic;
    private int alarms;

    private ButtonDelays(AlarmPeers peers, String server) {
        this.peers = peers;
        topic = "http://" + server + "/lab";
        peers.channel = "ntfy://" + server + "/lab?reply=yes";
    }

    static void run(Results results, Contender contender, int rounds) throws Exception {
        try (AlarmPeers peers = new AlarmPeers(contender, PEERS)) {
            peers.webhook.close(); // ntfy takes its port
            String server = "127.0.0.1:" + peers.group.ports.get(PEERS);
            Path config = Files.writeString(peers.group.base.resolve("ntfy.yml"),
                    "listen-http: \"" + server + "\"\nvisitor-request-limit-burst: 1000000\n");
            ProcessBuilder builder = new ProcessBuilder("ntfy", "serve", "--config", config.toString()).redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD);
            builder.environment().keySet().removeIf(name -> name.startsWith("NTFY_"));
            Process ntfy;
            try {
                ntfy = builder.start();
            } catch (IOException e) {
                Bench.say("alarms: the buttons are skipped, since ntfy is not on the PATH");
                return;
            }
            try {
                new ButtonDelays(peers, server).measure(results, rounds);
            } finally {
                ntfy.destroyForcibly().waitFor();
            }
        }
    }

    private void measure(Results results, int rounds) throws Exception {
        peers.start();
        peers.feed(0, AlarmPeers.reading("freezer-0", -20));
        peers.awaitRow("freezer-0");
        peers.addRule("freezer* above -15");
        peers.addRule("freezer* silent for 1h");
        double[] healthy = new double[rounds];
        double[] killed = new double[rounds];
        for (int i = 0; i < rounds; i++) {
            String button = raise();
            healthy[i] = tap(button, System.nanoTime());
            button = raise();
            int listener = listener();
            long since = System.nanoTime();
            peers.group.nodes.get(listener).kill();
            killed[i] = tap(button, since);
            peers.start(listener);
            peers.group.awaitView();
        }
        record(results, HEALTHY, healthy);
        record(results, KILLED, killed);
    }

    /** Returns what the button of a new alarm posts. */
    private String raise() throws Exception {
        peers.feed(0, AlarmPeers.reading("freezer-" + ++alarms, -12));
        return BUTTON.matcher(awaitMessage("rotating_light")).results().findFirst().orElseThrow().group(1);
    }

    private double tap(String button, long since) throws Exception {
        reply(button);
        awaitMessage("acknowledged by");
        return (System.nanoTime() - since) / 1e6;
    }

    /** The message on the latest alarm that has these words. */
    private String awaitMessage(String words) throws Exception {
        List<String> found = new ArrayList<>();
        WaitUntil.until(words, AlarmPeers.PATIENCE_SECONDS, () -> {
            Thread.sleep(POLL_MS);
            return found.addAll(get(topic + "/json?poll=1").lines()
                    .filter(line -> line.contains(words) && line.contains("freezer-" + alarms + " ")).toList());
        });
        return found.get(0);
    }

    /** The peer that counts a reply which means nothing. */
    private int listener() throws Exception {
        String[] before = ignored();
        reply("who listens?");
        WaitUntil.until("a listener", AlarmPeers.PATIENCE_SECONDS, () -> !Arrays.equals(before, ignored()));
        return Arrays.mismatch(before, ignored());
    }

    private String[] ignored() throws Exception {
        String[] counts = new String[PEERS];
        for (int i = 0; i < PEERS; i++) {
            Matcher count = IGNORED.matcher(get("http://127.0.0.1:" + peers.group.ports.get(i) + "/status"));
            counts[i] = count.find() ? count.group(1) : "0";
        }
        return counts;
    }

    private String get(String url) throws Exception {
        return peers.http.send(request(url).build(), HttpResponse.BodyHandlers.ofString()).body();
    }

    private void reply(String body) throws Exception {
        peers.http.send(request(topic + "-reply").POST(HttpRequest.BodyPublishers.ofString(body)).build(),
                HttpResponse.BodyHandlers.discarding());
    }

    private static HttpRequest.Builder request(String url) {
        return HttpRequest.newBuilder(URI.create(url)).timeout(Duration.ofSeconds(AlarmPeers.PATIENCE_SECONDS));
    }

    private void record(Results results, String section, double[] millis) {
        String row = peers.group.contender.name;
        results.put(section, row, "median", "ms", Stats.median(millis));
        results.put(section, row, "worst", "ms", Stats.max(millis));
        Bench.say("%s, %s: median %.0f ms, worst %.0f ms", section, row, Stats.median(millis), Stats.max(millis));
    }
}
