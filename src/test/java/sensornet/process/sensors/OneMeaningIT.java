package sensornet.process.sensors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.FreePorts;
import sensornet.base.json.JsonReader;
import sensornet.cli.PeerCommand;
import sensornet.domain.quantity.ColumnMeaning;
import sensornet.domain.quantity.TemperatureScale;
import sensornet.process.Await;
import sensornet.process.PeerHttp;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;

/** The same day goes in through {@code stdin}, {@code listen:} and {@code import}, and must mean the same at every output. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs sh")
class OneMeaningIT {
    private static final Instant DAY = Instant.now().truncatedTo(ChronoUnit.DAYS).minus(Duration.ofDays(2));
    private static final String SPAN = "&from=" + DAY + "&to=" + DAY.plus(Duration.ofDays(1));
    private static final List<String> WAYS = List.of("piped", "posted", "imported");

    /**
     * @param values by the second of the day; null where there is no reading
     * @param figure a column of the report, and {@code expected} its value
     */
    private record Course(String name, String title, IntFunction<String> values, String column, String unit, String kind, String figure,
            String expected, int minutesWithoutData) {
        String id(String way) {
            return name + "-" + way;
        }

        List<String> rows(String format) {
            return IntStream.range(0, 86_400).filter(s -> values.apply(s) != null)
                    .mapToObj(s -> format.replace("TIME", DAY.plusSeconds(s).toString()).replace("VALUE", values.apply(s))).toList();
        }

        String json(String way) {
            return "{\"sensor_id\":\"" + id(way) + "\",\"time\":\"TIME\",\"" + title + "\":VALUE}";
        }
    }

    private static final List<Course> COURSES = List.of(
            new Course("bursts", "Temperatur", s -> s % 600 <= 10 && s % 5 == 0 ? "9" : null, "temperature_c", "°C", "gauge", "mean", "9",
                    0),
            new Course("pace", "T (°C)", s -> s < 82_800 ? every(s, 3_600, "4") : every(s, 60, "16"), "temperature_c", "°C", "gauge",
                    "mean", "4.5", 0),
            new Course("outage", "Freezer temp (°F)", s -> s / 7_200 == 5 ? null : every(s, 600, "-4"), "temperature_c", "°C", "gauge",
                    "mean", "-20", 120),
            steady("kelvin", "temp_kelvin", "277.15", "temperature_c", "°C", "4"),
            steady("damp", "%RH", "61", "humidity_pct", "%", "61"),
            steady("air", "Pressure (psi)", "14.5", "pressure_hpa", "hPa", "999.74"),
            steady("mains", "voltage_phase_c", "230", "voltage_phase_c", "", "230"),
            new Course("roof", "rain_mm", s -> every(s, 3_600, "" + (s / 3_600 + 10) % 20), "rain_mm", "mm", "counter", "amount", "22", 0),
            new Course("hall", "door", s -> every(s, 600, s % 21_600 == 600 ? "1" : "0"), "door", "", "state", "minutes_open", "40", 0));

    @RegisterExtension
    final Peers peers = new Peers();
    private int port;
    private PeerProcess peer;

    private static String every(int second, int interval, String value) {
        return second % interval == 0 ? value : null;
    }

    private static Course steady(String name, String title, String value, String column, String unit, String mean) {
        return new Course(name, title, s -> every(s, 3_600, value), column, unit, "gauge", "mean", mean, 0);
    }

    @BeforeEach
    void start() throws IOException {
        port = FreePorts.next();
        List<String> options = new ArrayList<>(Peers.QUICK);
        options.addAll(List.of("--broadcast-port", "" + peers.broadcastPort(), "--sensor", "stdin", "--sensor", "listen:" + port,
                "--notify", "run:cat >> '" + peers.dir().resolve("messages") + "'"));
        peer = peers.startAt(peers.dir().resolve("data"), "a", PeerProcess.Launch.PLAIN, options);
        Peers.awaitOneGroup(List.of(peer));
    }

    @Test
    void pipedPostedAndImportedReadingsGiveTheSameUnitsAndStatistics() throws IOException {
        int rows = 0;
        for (Course course : COURSES) {
            peer.feed(course.rows(course.json("piped")));
            post("[" + String.join(",", course.rows(course.json("posted"))) + "]");
            importRows(course.id("imported"), course.title, course.rows("TIME,VALUE"));
            rows += WAYS.size() * course.rows("").size();
        }
        Peers.awaitSameRows(rows, List.of(peer));
        String published = bridge();
        assertAll(COURSES.stream()
                .flatMap(course -> WAYS.stream().map(way -> () -> assertOutputsAgree(course, course.id(way), published))));
    }

    private void assertOutputsAgree(Course course, String id, String published) {
        Object sensors = JsonReader.read(get("/sensors?match=" + id));
        assertEquals(List.of(course.column), at(sensors, "sensors", 0, "quantities"), id);
        Object line = at(JsonReader.read(get("/history?about&points=720&sensor=" + id + "&quantity=" + course.column + SPAN)),
                "sensors", 0, "lines", course.column);
        for (Object about : List.of(at(sensors, "about", course.column), at(line, "about"))) {
            assertEquals(List.of(course.unit, course.kind), List.of(at(about, "unit"), at(about, "kind")), id);
        }
        assertEquals(Integer.signum(course.minutesWithoutData), ((List<?>) at(line, "gaps")).size(), id);

        Map<String, String> report = row("/report?format=csv&sensor=" + id);
        assertEquals(List.of(course.kind, course.expected, "" + course.minutesWithoutData),
                List.of(report.get("kind"), report.get(course.figure), report.get("minutes_without_data")), id);
        if (course.kind.equals("gauge")) {
            Map<String, String> export = row("/export?every=1d&stat=mean,time-mean&sensor=" + id);
            assertEquals(List.of(DAY.toString(), report.get("mean_of_readings"), report.get("mean")), List.copyOf(export.values()), id);
            assertTrue(export.keySet().toString().endsWith("time-mean" + (course.unit.isEmpty() ? "]" : " (" + course.unit + ")]")), id);
        }

        Object entity = payload(published, "homeassistant/\\S*_" + id + "-");
        assertEquals(course.unit, Objects.toString(at(entity, "unit_of_measurement"), ""), id);
        assertEquals(course.kind.equals("counter"), at(entity, "state_class").equals("total_increasing"), id);
    }

    @Test
    void alarmMessageHasTheNormalizedValueAndUnitForPipedAndPostedReadings() throws IOException {
        Path messages = Files.createFile(peers.dir().resolve("messages"));
        for (Course course : COURSES.stream().filter(each -> each.kind.equals("gauge") && !each.name.equals("pace")).toList()) {
            post(now(course, "posted"));
            run("alarm", "add", course.id("*") + " " + course.column + " above -30");
            peer.feed(List.of(now(course, "piped")));
            post(now(course, "posted"));
            for (String way : List.of("piped", "posted")) {
                String rounded = ColumnMeaning.of(course.column).reading(Double.parseDouble("" + course.expected), TemperatureScale.C)
                        .split(" ")[0];
                Pattern told = Pattern.compile(course.id(way) + "[^\"]* " + (rounded + " " + course.unit).strip() + "(?! °)");
                Await.until("a message says " + told, () -> told.matcher(text(messages)).find());
            }
        }
    }

    @Test
    void importDoesNotReplaceTheCurrentValueInTheSensorListOrMqtt() throws IOException {
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        post("fridge," + now.minusSeconds(30) + ",4,,");
        assertThat(get("/sensors")).contains("fridge");
        importRows("fridge", "temperature_c", List.of(now.minusSeconds(60) + ",24", now.minusSeconds(10) + ",25"));
        String published = bridge();
        for (Object present : List.of(at(JsonReader.read(get("/sensors")), "sensors", 0), payload(published, "/state/fridge"),
                payload(published, "/current/fridge"))) {
            assertEquals(4, ((Number) at(present, "temperature_c")).doubleValue(), published);
        }
        assertEquals(3, published.lines().filter(line -> line.contains("/readings/fridge")).count());
        assertThat(get("/report?from=" + now.minusSeconds(90) + "&to=" + now.minusSeconds(5))).contains("Import: 2 rows from");

        run("import", "--undo", "last");
        assertThat(get("/report?from=1h")).contains("Imports that were undone");
    }

    private static String now(Course course, String way) {
        return course.json(way).replace("TIME", Instant.now().toString()).replace("VALUE", course.values.apply(0));
    }

    private static String text(Path file) {
        try {
            return Files.readString(file).replace("\\u00b0", "°");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void post(String body) throws IOException {
        HttpURLConnection device = (HttpURLConnection) URI.create("http://127.0.0.1:" + port + "/in").toURL().openConnection();
        device.setDoOutput(true);
        device.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
        assertEquals(200, device.getResponseCode());
        device.disconnect();
    }

    private void importRows(String id, String title, List<String> rows) throws IOException {
        Path file = Files.writeString(peers.dir().resolve(id + ".csv"), "time," + title + "\n" + String.join("\n", rows) + "\n");
        run("import", file.toString(), "--sensor", id);
    }

    private String bridge() {
        return run("bridge", "mqtt", "--dry-run", "--once", "--discovery", "homeassistant", "--peer", peer.httpAddress());
    }

    private String run(String... words) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream print = new PrintStream(out, true, StandardCharsets.UTF_8);
        List<String> args = Stream.concat(Stream.of(words), Stream.of("--data-dir", peer.dataDir().toString())).toList();
        assertEquals(0, new PeerCommand(config -> 0, print, print).execute(args, Map.of()), () -> out.toString(StandardCharsets.UTF_8));
        return out.toString(StandardCharsets.UTF_8);
    }

    private String get(String path) {
        String answer = PeerHttp.get(peer, path);
        assertTrue(answer.startsWith("200 "), answer);
        return answer.substring(4);
    }

    /** The day's row of a table, by the titles. */
    private Map<String, String> row(String path) {
        List<List<String>> lines = get(path + SPAN + "&time-zone=UTC").lines().map(line -> List.of(line.split(",", -1))).toList();
        Map<String, String> row = new LinkedHashMap<>();
        lines.get(0).forEach(title -> row.put(title, lines.get(1).get(row.size())));
        return row;
    }

    private static Object payload(String published, String topic) {
        return JsonReader.read(Pattern.compile("(?m)^[^{\n]*" + topic + "[^{\n]*(\\{.*})").matcher(published).results()
                .reduce((earlier, later) -> later).orElseThrow().group(1));
    }

    private static Object at(Object json, Object... path) {
        return Stream.of(path).reduce(json, (in, step) -> step instanceof Integer i ? ((List<?>) in).get(i) : ((Map<?, ?>) in).get(step));
    }
}
