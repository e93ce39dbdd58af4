package sensornet.process.releases;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import sensornet.base.json.JsonReader;
import sensornet.monitor.notify.StandIn;
import sensornet.process.Await;
import sensornet.process.Jar;
import sensornet.process.PeerHttp;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;

/** Uses a peer of one release as a script would, and records the {@link FixedParts} of everything that the script sees. */
final class ScriptedPeer {
    private final ReleaseProgram program;
    private final PeerProcess peer;
    private final StandIn ntfy;
    private final StandIn webhook;
    private final List<String> parts = new ArrayList<>();

    private ScriptedPeer(ReleaseProgram program, PeerProcess peer, StandIn ntfy, StandIn webhook) {
        this.program = program;
        this.peer = peer;
        this.ntfy = ntfy;
        this.webhook = webhook;
    }

    /** Returns the fixed parts in order, each after the name of its step. */
    static List<String> play(Peers peers, ReleaseProgram program) throws IOException {
        Path dir = Files.createTempDirectory(peers.dir(), "scripted");
        try (StandIn ntfy = new StandIn(); StandIn webhook = new StandIn()) {
            ntfy.answer(200, "{\"id\":\"a\",\"event\":\"message\"}");
            List<String> options = new ArrayList<>(Peers.QUICK);
            options.addAll(List.of("--broadcast-port", "" + Peers.freeUdpPort(), "--sensor", "stdin", "--keep-data",
                    "--notify", "phone1=ntfy://" + ntfy.address() + "/topic", "--notify", "hook1=http://" + webhook.address() + "/hook"));
            PeerProcess peer;
            synchronized (peers) { // The scripts of both releases run at once.
                peer = peers.startAt(dir, "host1", program.launch(), options);
            }
            ScriptedPeer script = new ScriptedPeer(program, peer, ntfy, webhook);
            script.raiseAndEndAlarm();
            script.changeSettings();
            script.importFile(dir.resolve("logger1.csv"));
            script.makeMistakes();
            script.titles().forEach(title -> script.add("ntfy title", title));
            for (StandIn.Got request : webhook.requests()) {
                Map<?, ?> message = (Map<?, ?>) JsonReader.read(request.body());
                Stream.of("state", "rule", "sensor", "value", "text").forEach(name -> script.add("webhook " + name, message.get(name)));
            }
            script.stop();
            return script.parts;
        }
    }

    private void raiseAndEndAlarm() throws IOException {
        peer.feed(List.of("f1," + Instant.now() + ",-10,,", "hall1," + Instant.now() + ",21,40,"));
        Peers.awaitSameRows(2, List.of(peer));
        change("name", "f1", "Freezer1");
        change("alarm", "add", "hall1 below -60 for 20m");
        change("alarm", "add", "Freezer1 above -15");
        awaitMessages(1, 1);
        run(FixedParts::ofTables, "alarm", "list");
        run(FixedParts::ofStatus, "status");
        change("alarm", "ack", "Freezer1");
        awaitMessages(2, 1);
        run(FixedParts::ofTables, "alarm", "history");
        change("alarm", "remove", "Freezer1 above -15");
        awaitMessages(3, 2);
    }

    private void awaitMessages(int toNtfy, int toWebhook) {
        Await.until("the messages arrive", () -> titles().size() >= toNtfy && webhook.requests().size() >= toWebhook);
    }

    private List<String> titles() {
        return ntfy.requests().stream().map(request -> request.headers().getFirst("X-Title")).filter(Objects::nonNull).toList();
    }

    private void changeSettings() {
        change("alarm", "edit", "1", "hall1 outside 2..30 for 20m");
        change("alarm", "snooze", "hall1", "2h");
        change("alarm", "snooze", "hall1", "0");
        change("calibrate", "hall1", "--offset", "-0.4");
        change("note", "hall1", "door open", "--from", "2024-01-13T12:00:00Z", "--to", "2024-01-13T13:00:00Z");
        change("summary", "add", "monthly 03:17 UTC");
        run(FixedParts::ofTables, "summary", "list");
        change("summary", "remove", "1");
        change("hide", "f1");
        change("retire", "hall1");
        change("retire", "hall1", "--undo");
    }

    private void importFile(Path file) throws IOException {
        Files.writeString(file, "No,Time,Temp (F),Remark\n1,2024-01-13 10:00,41,ok\n2,2024-01-13 10:10,42.8,ok\n");
        run(out -> List.of(), "import", file.toString());
        run(out -> Stream.of(FixedParts.ofTables(out), FixedParts.ofResponse(out.lines().reduce("", (earlier, last) -> last)))
                .flatMap(List::stream).toList(), "import", file.toString(), "--time-zone", "UTC");
        change("import", "--undo", "last");
        run(FixedParts::ofTables, "import", "--list");
    }

    private void makeMistakes() throws IOException {
        run(out -> List.of(), "alarm", "add", "f1 sideways");
        run(out -> List.of(), "alarm", "ack", "unknown");
        run(out -> List.of(), "status", "--unknown");
        for (String path : List.of("/unknown", "/readings?from=x", "/query", "/series?sensor=unknown", "/alarms/add")) {
            add(path, PeerHttp.get(peer, path).substring(0, 3));
        }
        peer.feed(List.of("f1,yesterday,1,,", "f1,2024-01-01T00:00:00Z,warm,,", "{\"temperature\":"));
        peer.awaitLogged("line 5 skipped");
    }

    /** The log's lines are sorted, because several threads write them. */
    private void stop() {
        peer.terminate();
        add("SIGTERM", "exit " + peer.exitCode());
        peer.log().stream().map(line -> line.replaceFirst("^\\S+ (\\w+) +\\[.*?]", "$1").replaceAll("\\d+", "N"))
                .filter(line -> line.matches("\\w+ (Peer |Listening|Page|Updated|Alarm|.* skipped).*"))
                .sorted().forEach(line -> add("log", line));
    }

    private void change(String... words) {
        run(FixedParts::ofResponse, words);
    }

    private void run(Function<String, List<String>> fixedParts, String... words) {
        String dir = peer.dataDir().toString();
        Jar.Ended ended = program.run(
                Stream.concat(Stream.of(words), Stream.of("--peer", peer.httpAddress(), "--data-dir", dir)).toArray(String[]::new));
        String step = String.join(" ", words).replace(dir, "DIR");
        add(step, "exit " + ended.code());
        fixedParts.apply(ended.out()).forEach(part -> add(step, part));
    }

    private void add(String step, Object part) {
        parts.add(step + ": " + FixedParts.masked(String.valueOf(part)).replaceAll("after \\w+ (s|min)\\b", "after DURATION"));
    }
}
