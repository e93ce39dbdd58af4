package sensornet.bench;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import sensornet.base.json.JsonReader;

/** Measures how the CPU time of one peer grows with the size of a site: for its setup, and for a thaw of all its freezers. */
final class LargeSite {
    static final String SECTION = "site";
    private static final String SETUP = "setup";
    private static final String THAW = "thaw";
    private static final int FEW_PAIRS = 20;
    private static final int MANY_PAIRS = 200;
    private static final int PAIRS_PER_PERSON = 20;
    private static final int COLD = -20;
    private static final int WARM = -5;
    /** Two probes become a pair once each has reported three times after the other. */
    private static final int READINGS_TO_PAIR = 4;
    /** The probes keep reporting during a slow job, which would otherwise raise silence alarms. */
    private static final Duration READING_INTERVAL = Duration.ofSeconds(15);
    /** The work that follows the last response or message is part of a job. */
    private static final long SETTLE_MS = 1_000;
    private static final int THAW_TIMEOUT_SECONDS = 240;

    private final AlarmPeers peers;
    private final int pairs;
    private final Set<String> rules = new HashSet<>();
    private final Set<Object> alarmsAtWebhook = ConcurrentHashMap.newKeySet();
    private final Set<String> notifiedTopics = ConcurrentHashMap.newKeySet();
    private long reportedAt;

    private LargeSite(AlarmPeers peers, int pairs) {
        this.peers = peers;
        this.pairs = pairs;
    }

    static void run(Results results, Scale scale) throws Exception {
        Map<Contender, Timings> all = new LinkedHashMap<>();
        for (int round = 0; round < scale.rounds(); round++) {
            for (Contender product : Bench.products()) {
                Timings timings = all.computeIfAbsent(product, first -> new Timings());
                results.speed.around(SECTION, round, product.name, () -> measureBothSizes(product, timings));
                Bench.say("%s %s: %s", SECTION, product.name, timings.latest());
            }
        }
        all.forEach((product, timings) -> timings.record(results, SECTION, product.name));
    }

    private static void measureBothSizes(Contender product, Timings timings) throws Exception {
        for (int pairs : List.of(FEW_PAIRS, MANY_PAIRS)) {
            try (AlarmPeers peers = new AlarmPeers(product, 1)) {
                new LargeSite(peers, pairs).measure(timings);
            }
        }
    }

    static String table(Results results) {
        MarkdownTable table = new MarkdownTable("CPU time of one host", "20 pairs of probes, 1 person", "200 pairs, 10 people", "ratio");
        addRow(table, "naming each probe and adding a rule per pair, one request each", results, SETUP);
        addRow(table, "all freezers thaw at once, with a webhook", results, THAW);
        return table.toString();
    }

    private static void addRow(MarkdownTable table, String title, Results results, String job) {
        String ours = Contender.OURS.name;
        String few = column(job, FEW_PAIRS);
        String many = column(job, MANY_PAIRS);
        table.row(title, results.cell(SECTION, ours, few), results.cell(SECTION, ours, many),
                MarkdownTable.number(results.get(SECTION, ours, many) / results.get(SECTION, ours, few)));
    }

    private static String column(String job, int pairs) {
        return job + " of " + pairs + " pairs";
    }

    private void measure(Timings timings) throws Exception {
        HttpServer receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", this::receive);
        receiver.start();
        try {
            start("127.0.0.1:" + receiver.getAddress().getPort());
            timings.add(column(SETUP, pairs), cpuSecondsOf(this::setUp));
            for (int i = 0; i < READINGS_TO_PAIR; i++) {
                report(COLD);
                Thread.sleep(SETTLE_MS);
            }
            timings.add(column(THAW, pairs), cpuSecondsOf(this::thaw));
        } finally {
            receiver.stop(0);
        }
    }

    private void start(String receiver) throws Exception {
        peers.channel = "http://" + receiver + "/webhook";
        peers.start(0, "--notify", "ntfy://" + receiver + "/owner-of-the-benchmark-site");
        peers.group.awaitView();
        report(COLD);
        peers.awaitRow(probes(pairs - 1).get(1));
        // A peer sends nothing in its first seconds. The test message waits for that, and loads the classes that send.
        post("/alarms/test", "{}");
        for (int person = 0; person < pairs / PAIRS_PER_PERSON; person++) {
            post("/people/add", "{\"name\":\"Person" + person + "\",\"after\":\"0s\"}");
        }
        Thread.sleep(SETTLE_MS);
    }

    private double cpuSecondsOf(Timings.Step job) throws Exception {
        double before = peers.group.cpuSeconds();
        job.run();
        Thread.sleep(SETTLE_MS);
        return peers.group.cpuSeconds() - before;
    }

    private void setUp() throws Exception {
        for (int pair = 0; pair < pairs; pair++) {
            for (String probe : probes(pair)) {
                post("/name", "{\"sensor\":\"" + probe + "\",\"name\":\"Freezer-" + pair + "\"}");
            }
            String rule = "Freezer-" + pair + " above -15";
            peers.addRule(rule);
            rules.add(rule);
            reportIfDue(COLD);
        }
    }

    private void thaw() throws Exception {
        int phones = 1 + pairs / PAIRS_PER_PERSON;
        report(WARM);
        WaitUntil.until("alarm of each freezer at the webhook, and message on each phone", THAW_TIMEOUT_SECONDS, () -> {
            reportIfDue(WARM);
            return alarmsAtWebhook.containsAll(rules) && notifiedTopics.size() == phones;
        });
    }

    private void reportIfDue(int degrees) throws IOException {
        if (System.nanoTime() - reportedAt > READING_INTERVAL.toNanos()) {
            report(degrees);
        }
    }

    private static List<String> probes(int pair) {
        return List.of("probe-" + pair + "-a", "probe-" + pair + "-b");
    }

    private void report(int degrees) throws IOException {
        StringBuilder lines = new StringBuilder();
        IntStream.range(0, pairs).forEach(pair -> probes(pair).forEach(probe -> lines.append(AlarmPeers.reading(probe, degrees))));
        peers.feed(0, lines);
        reportedAt = System.nanoTime();
    }

    /** Acts as the webhook, and as an ntfy server without a rate limit. */
    private void receive(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            String text = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            if (path.equals("/webhook")) {
                if (JsonReader.read(text) instanceof Map<?, ?> body && "raised".equals(body.get("state"))) {
                    alarmsAtWebhook.add(body.get("rule"));
                }
            } else if (text.contains("Freezer-")) {
                notifiedTopics.add(path);
            }
            exchange.sendResponseHeaders(200, -1);
        }
    }

    private void post(String path, String json) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + peers.group.ports.get(0) + path))
                .header("Authorization", "Bearer " + peers.changeToken()).header("Content-Type", "application/json")
                .timeout(Duration.ofSeconds(AlarmPeers.PATIENCE_SECONDS)).POST(HttpRequest.BodyPublishers.ofString(json)).build();
        HttpResponse<String> response = peers.http.send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IllegalStateException(path + " " + json + " got " + response.statusCode() + ": " + response.body());
        }
    }
}
