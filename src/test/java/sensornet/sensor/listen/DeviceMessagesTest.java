package sensornet.sensor.listen;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.model.payload.QuantityNames;
import sensornet.sensor.source.FormerIds;
import sensornet.sensor.submit.MemoryRecord;

/** Posts the requests of {@code lines/messages.txt}; {@code -Dtable.rewrite=true} writes their results into it. */
class DeviceMessagesTest {
    private static final Path CASES = Path.of("src", "test", "resources", "lines", "messages.txt");

    @TempDir
    Path dir;

    @Test
    void eachSampleRequestGivesTheExpectedStatusAndRows() throws IOException {
        StringBuilder all = new StringBuilder();
        for (String expected : Files.readString(CASES).split("(?m)^(?===)")) {
            String played = played(expected);
            all.append(played);
            if (!Boolean.getBoolean("table.rewrite")) {
                assertEquals(expected, played);
            }
        }
        if (Boolean.getBoolean("table.rewrite")) {
            Files.writeString(CASES, all);
        }
    }

    private String played(String requests) throws IOException {
        StringBuilder text = new StringBuilder();
        try (ListenerRig rig = new ListenerRig(dir, new MemoryRecord(), null)) {
            for (String line : requests.lines().filter(each -> !each.startsWith("<")).toList()) {
                text.append(line).append('\n');
                if (line.startsWith(">")) {
                    int before = rig.rows().size();
                    text.append("< ").append(rig.post(line.split(" ")[1], body(line)).split(" ")[1]).append('\n');
                    rig.rows().stream().skip(before).forEach(row -> text.append("< ").append(row).append('\n'));
                }
            }
        }
        return text.toString();
    }

    private static String body(String request) {
        return request.split(" ", 3)[2].replace("\\n", "\n");
    }

    @Test
    void validInfluxPointsAreRecordedDespiteALongStringOrManyBadLines() throws IOException {
        try (ListenerRig rig = new ListenerRig(dir, new MemoryRecord(), null)) {
            ListenerRig.assertStatus(204, rig.post("/write", "m log=\"" + "x".repeat(60_000) + "\",temp=1"));
            assertThat(rig.post("/write", "bad\n".repeat(50) + "m temp=2")).contains("dropped=50");
            assertEquals(List.of("m now temperature_c=1", "m now temperature_c=2"), rig.rows());
        }
    }

    @Test
    void gatewayMessageWith900TagsIsRecordedCompletely() throws IOException {
        try (ListenerRig rig = new ListenerRig(dir, new MemoryRecord(), null)) {
            ListenerRig.assertStatus(200, rig.post("/in", IntStream.range(0, 900).mapToObj(i -> "\"t" + i + "\":{\"temperature\":4}")
                    .collect(Collectors.joining(",", "{\"tags\":{", "}}"))));
            assertEquals(900, rig.rows().size());
        }
    }

    @Test
    void sensorWithAnExistingCsvFileKeepsItsIdAndColumns() throws IOException {
        Files.writeString(dir.resolve("AQ.csv"), String.join(",", QuantityNames.COLUMNS) + ",temperatur,value,b_temp,tags_x_co2\n");
        Map.of("{\"model\":\"AQ\",\"serialno\":\"0c11\",\"Temperatur\":4}", "||||temperatur=4",
                "humidity,sensor_id=AQ value=61", "||||value=61",
                "{\"model\":\"AQ\",\"tags\":{\"x\":{\"co2\":600}}}", "||||tags_x_co2=600",
                "{\"model\":\"AQ\",\"b\":{\"temp\":-4},\"a\":{\"temp\":41},\"TempUnit\":\"F\"}", "|5.00|||b_temp=-4")
                .forEach((line, values) -> {
                    Upload upload = parser(FormerIds.in(dir)).text(null, line.getBytes(StandardCharsets.UTF_8));
                    assertEquals("DATA|AQ|" + ListenerRig.NOW + values, new String(upload.payload(0), StandardCharsets.UTF_8));
                });
    }

    private static UploadParser parser(FormerIds former) {
        return new UploadParser(ListenerRig.settings(null), ListenerRig.CLOCK, former, count -> { });
    }

    /** Whole names and values are swapped, so that most messages stay JSON. */
    @Test
    @Tag("long")
    void mutatedMessagesGiveReadingsOrAOneLineRejection() throws IOException {
        List<String> bodies = Files.readAllLines(CASES).stream().filter(line -> line.startsWith(">")).map(DeviceMessagesTest::body)
                .toList();
        Pattern token = Pattern.compile("\"[^\"]*\"|-?\\d[\\d.]*");
        List<String> tokens = token.matcher(String.join("", bodies)).results().map(found -> found.group()).toList();
        List<String> odd = List.of("null", "[]", "{}", "\"\"", "\"|\"", "\".\"", "1e999", "[{}]", "true", "{\"value\":1}");
        Random random = new Random(1);
        UploadParser parser = parser(FormerIds.NONE);
        int readings = 0;
        for (int i = 0; i < Integer.getInteger("messages", 3000); i++) {
            List<String> from = i % 2 == 0 ? odd : tokens;
            String body = token.matcher(bodies.get(random.nextInt(bodies.size()))).replaceAll(found ->
                    Matcher.quoteReplacement(random.nextInt(12) > 0 ? found.group() : from.get(random.nextInt(from.size()))));
            byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
            try {
                readings += (i % 7 == 0 ? parser.influx(bytes, null) : parser.text(null, bytes)).size();
            } catch (Rejection e) {
                assertEquals(1, e.getMessage().lines().count(), body);
            } catch (RuntimeException e) {
                throw new AssertionError(body, e);
            }
        }
        assertTrue(readings > 1000, "only " + readings);
    }
}
