package sensornet.process.releases;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.function.Executable;
import sensornet.base.json.JsonReader;
import sensornet.process.Await;
import sensornet.process.DevicePort;
import sensornet.process.PeerHttp;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;

/**
 * Sends the inputs of {@code lines/releases.txt} through the last release and through the present one. Every difference has to
 * stand there, under its reason. {@code -Dtable.rewrite=true} writes the results into the file; an input is moved to its reason by hand.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs signals")
class DifferentialIT {
    private static final Path TABLE = Path.of("src", "test", "resources", "lines", "releases.txt");
    private static final Path FILES = Path.of("src", "test", "resources", "imports", "cases");
    private static final String SAME = "== No difference.";
    private static final String REFUSED = "== No difference: both releases refuse the import.";
    private static final String LAST = "last";
    private static final String NOW = "now";
    /** The sensor whose rows separate those of two inputs. */
    private static final String END = "end";
    private static final int SHOWN_ROWS = 4;

    @RegisterExtension
    final Peers peers = new Peers();

    private final Instant began = Instant.now();

    private record Row(String sensor, String time, Map<String, String> values) {
        @Override
        public String toString() {
            return sensor + time + values.entrySet().stream().map(each -> " " + each).collect(Collectors.joining());
        }
    }

    private record Outcome(String statuses, List<Row> rows) {
        @Override
        public String toString() {
            return statuses + rows.stream().limit(SHOWN_ROWS).map(row -> " | " + row).collect(Collectors.joining())
                    + (rows.size() > SHOWN_ROWS ? " | " + rows.size() + " rows, " + Integer.toHexString(rows.toString().hashCode()) : "");
        }
    }

    @Test
    void everyInputParsingDifferenceBetweenReleasesIsListedInTheExpectedTable() throws Exception {
        List<String> table = Files.readAllLines(TABLE);
        List<String> inputs = table.stream().filter(line -> line.startsWith(">")).toList();
        assertTrue(inputs.size() > 300, "only " + inputs.size());
        assertEquals(inputs.size(), Set.copyOf(inputs).size(), "an input comes twice");
        Map<String, Map<String, Outcome>> byRelease = new LinkedHashMap<>();
        DevicePort old = start(LAST, ReleaseProgram.last().launch());
        DevicePort present = start(NOW, ReleaseProgram.current().launch());
        BothReleases<Map<String, Outcome>> played = BothReleases.play(() -> play(old, ReleaseProgram.last(), inputs),
                () -> play(present, ReleaseProgram.current(), inputs));
        byRelease.put(LAST, played.before());
        byRelease.put(NOW, played.now());

        List<String> written = new ArrayList<>();
        List<Executable> checks = new ArrayList<>();
        String reason = "";
        for (int i = 0; i < table.size(); i++) {
            String line = table.get(i);
            reason = line.startsWith("==") ? line : reason;
            List<String> results = line.startsWith(">") ? differences(line, byRelease, present.peer()) : List.of();
            List<String> expected = table.stream().skip(i + 1).takeWhile(next -> next.startsWith("<")).toList();
            if (line.startsWith(">")) {
                boolean isRefused = reason.equals(REFUSED);
                boolean shouldAgree = isRefused || reason.equals(SAME);
                checks.add(() -> assertEquals(expected, results, line));
                // An import that both releases refuse by accident, for example because of a mistyped option, would compare nothing.
                boolean hasRows = byRelease.values().stream().anyMatch(outcomes -> !outcomes.get(line).rows().isEmpty());
                if (isRefused || line.startsWith("> import")) {
                    checks.add(() -> assertEquals(!isRefused, hasRows, () -> "whether there are rows: " + line));
                }
                checks.add(() -> assertEquals(shouldAgree, results.isEmpty(), () -> "under the wrong reason: " + line));
            }
            written.addAll(line.startsWith("<") ? List.of() : Stream.concat(Stream.of(line), results.stream()).toList());
        }
        if (Boolean.getBoolean("table.rewrite")) {
            Files.write(TABLE, written);
        } else {
            assertAll(checks);
        }
    }

    private DevicePort start(String name, PeerProcess.Launch launch) throws IOException {
        DevicePort port = DevicePort.start(peers, "p", peers.dir().resolve(name), launch, Peers.freeUdpPort());
        Await.until("it is ready", () -> port.post("/in/" + END, "{\"ready\":1}") == 200);
        return port;
    }

    /** None if both releases agree. */
    private static List<String> differences(String input, Map<String, Map<String, Outcome>> byRelease, PeerProcess present) {
        Map<String, String> releases = new LinkedHashMap<>();
        byRelease.forEach((release, outcomes) -> releases.merge(outcomes.get(input).toString(), release, (a, b) -> a + ", " + b));
        List<String> lines = new ArrayList<>();
        releases.forEach((outcome, names) -> lines.add("< " + names + ": " + outcome));
        List<Row> rows = byRelease.get(NOW).get(input).rows();
        byRelease.values().stream().flatMap(outcomes -> outcomes.get(input).rows().stream()).flatMap(old -> old.values().keySet().stream()
                .filter(name -> rows.stream().anyMatch(row -> row.sensor().equals(old.sensor()))
                        && rows.stream().noneMatch(row -> row.values().containsKey(name)))
                .map(name -> queried(present, old.sensor().replace("@", id(input)), name))).filter(found -> !found.isEmpty()).distinct()
                .forEach(found -> lines.add("< a query also finds " + found));
        return releases.size() == 1 ? List.of() : lines;
    }

    private static String queried(PeerProcess peer, String sensor, String quantity) {
        String answer = PeerHttp.get(peer, "/query?format=csv&points=1&sensor=" + sensor + "&quantity=" + quantity);
        return !answer.startsWith("200") || answer.strip().endsWith(",") ? ""
                : quantity + '=' + answer.strip().substring(answer.lastIndexOf(',') + 1);
    }

    /** What stands for {@code @}, so that no input meets the sensor of another. */
    private static String id(String input) {
        return "s" + Integer.toHexString(input.hashCode());
    }

    private Map<String, Outcome> play(DevicePort port, ReleaseProgram program, List<String> inputs) {
        List<String> statuses = new ArrayList<>();
        for (String input : inputs) {
            statuses.add(Stream.of(input.substring(2).replace("@", id(input)).split(" && ")).map(step -> send(port, program, step))
                    .collect(Collectors.joining(" ")));
            assertEquals(200, port.post("/in/" + END, "{\"input\":" + statuses.size() + "}"));
        }
        Await.until("it has written all", () -> PeerHttp.get(port.peer(), "/readings?format=json&sensor=" + END)
                .contains("\"input\":" + inputs.size()));
        Map<String, Outcome> outcomes = new LinkedHashMap<>();
        List<Row> rows = new ArrayList<>();
        for (String line : PeerHttp.get(port.peer(), "/readings?format=json").substring("200 ".length()).lines().toList()) {
            String input = inputs.get(outcomes.size());
            Row row = row(line.replace(id(input), "@"));
            if (!row.sensor().equals(END)) {
                rows.add(row);
            } else if (row.values().containsKey("input")) {
                outcomes.put(input, new Outcome(statuses.get(outcomes.size()), List.copyOf(rows)));
                rows.clear();
            }
        }
        return outcomes;
    }

    private static String send(DevicePort port, ReleaseProgram program, String step) {
        List<String> words = List.of(step.split(" "));
        if (words.get(0).startsWith("/")) {
            return "" + port.post(words.get(0), step.substring(words.get(0).length() + 1).replace("\\n", "\n"));
        }
        String subject = words.get(0).equals("import") ? existingFile(words.get(1)) : words.get(1);
        return "exit " + program.run(Stream.concat(Stream.of(words.get(0), subject,
                "--peer", port.peer().httpAddress(), "--data-dir", port.peer().dataDir().toString()), words.stream().skip(2))
                .toArray(String[]::new)).code();
    }

    private static String existingFile(String name) {
        Path file = FILES.resolve(name);
        assertTrue(Files.exists(file), () -> file + " is missing");
        return file.toString();
    }

    private Row row(String json) {
        Map<String, String> values = new TreeMap<>();
        ((Map<?, ?>) JsonReader.read(json, digits -> digits)).forEach((name, value) ->
                values.compute((String) name, (same, none) -> value == null ? null : value.toString()));
        values.remove("sequence");
        Instant time = OffsetDateTime.parse(values.remove("timestamp")).toInstant();
        return new Row(values.remove("sensor_id"), time.isAfter(began) ? "" : " " + time, values);
    }
}
