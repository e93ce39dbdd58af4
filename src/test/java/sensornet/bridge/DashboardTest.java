package sensornet.bridge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.base.json.JsonReader;
import sensornet.base.json.JsonWriter;

/** What the Grafana dashboard for Prometheus shows when sensors and peers die. */
class DashboardTest {
    private static final Path PROMTOOL = Path.of("/usr/bin/promtool");
    /** One value a minute. The sensor is quiet from minute 5 on, and the peer is dead from minute 10 on. */
    private static final String ALIVE = "1+0x9 stale";
    private static final Map<String, String> SERIES = Map.of("view_members{", ALIVE, "peers_missing{", "0+0x9 stale", "sensors{", ALIVE,
            "delivered_sequence{", "0+60x9 stale", "sensor_quiet{sensor_id='s',", "0+0x4 1+0x4 stale",
            "sensor_temperature_celsius{sensor_id='s',", ALIVE, "sensor_humidity_ratio{sensor_id='s',", ALIVE,
            "sensor_pressure_pascals{sensor_id='s',", ALIVE, "sensor_value{sensor_id='s',quantity='q',", ALIVE,
            "sensor_info{sensor_id='s',name='n',", ALIVE);

    private static List<Map<?, ?>> panels() throws IOException {
        Map<?, ?> dashboard = (Map<?, ?>) JsonReader.read(Files.readString(Path.of("docs/grafana/sensornet-prometheus.json")));
        return ((List<?>) dashboard.get("panels")).stream().<Map<?, ?>>map(panel -> (Map<?, ?>) panel).toList();
    }

    private static Map<?, ?> target(Map<?, ?> panel) {
        return (Map<?, ?>) ((List<?>) panel.get("targets")).get(0);
    }

    @Test
    void everyGrafanaStatPanelUsesAnInstantQuery() throws IOException {
        assertEquals(List.of(true, true, true, true, true, true),
                panels().stream().filter(panel -> panel.get("type").equals("stat")).map(panel -> target(panel).get("instant")).toList());
    }

    @Test
    void grafanaQueriesShowNoStaleValuesForSilentSensorsOrFailedPeers(@TempDir Path dir) throws Exception {
        assumeTrue(Files.isExecutable(PROMTOOL), "prometheus is not installed: .ci/install-tools installs it as root");
        JsonWriter cases = new JsonWriter().beginObject().name("tests").beginArray().beginObject().member("interval", "1m");
        cases.name("input_series").beginArray();
        SERIES.forEach((series, values) -> cases.beginObject().member("series", "sensornet_" + series + "job='j',instance='a'}")
                .member("values", values).endObject());
        cases.endArray().name("promql_expr_test").beginArray();
        for (Map<?, ?> panel : panels()) {
            String query = ((String) target(panel).get("expr")).replace("$job", "j").replace("$quantity", "q");
            if (panel.get("title").equals("Peers in the group")) {
                expect(cases, query, "11m", 0);
            } else if (panel.get("type").equals("stat")) {
                expect(cases, "absent(sum(" + query + "))", "11m", 1);
            } else if (query.contains("sensor_id")) {
                expect(cases, "count(" + query + ")", "3m", 1);
                expect(cases, "absent(sum(" + query + "))", "7m", 1);
            }
        }
        Path file = Files.writeString(dir.resolve("cases.yml"), cases.endArray().endObject().endArray().endObject().toString());
        Process promtool = new ProcessBuilder(PROMTOOL.toString(), "test", "rules", file.toString()).redirectErrorStream(true).start();
        String said = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, promtool.waitFor(), said);
    }

    private static void expect(JsonWriter cases, String query, String at, long value) {
        cases.beginObject().member("expr", query).member("eval_time", at).name("exp_samples").beginArray().beginObject()
                .member("labels", "{}").member("value", value).endObject().endArray().endObject();
    }
}
