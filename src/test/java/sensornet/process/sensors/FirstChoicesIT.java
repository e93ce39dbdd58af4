package sensornet.process.sensors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.json.JsonReader;
import sensornet.process.Await;
import sensornet.process.DevicePort;
import sensornet.process.Jar;
import sensornet.process.OldRelease;
import sensornet.process.PeerHttp;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;

/** What a value means to rules and queries depends neither on the order of lines, nor on the release or host that saw it first. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs broadcast on loopback, for earlier releases")
class FirstChoicesIT {
    private static final String COLD = "{\"freezer_temp\":-19.5}";
    private static final String THAWED = "{\"freezer_temp\":-3.5}";

    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    void afterAnUpgradeARuleNamingAFieldCoversOnlyNewDevicesThatHaveThatField() throws IOException {
        DevicePort old = start("a", "data", OldRelease.V0_3_0.launch());
        send(old, "fz1", COLD);
        addRule(old, "fz* freezer_temp above -15");
        old.peer().terminate();
        assertEquals(0, old.peer().exitCode());

        DevicePort present = start("a", "data", PeerProcess.Launch.PLAIN);
        send(present, "fz-room", "{\"room_temp\":21}");
        send(present, "fz2", COLD);
        send(present, "fz1", THAWED);
        send(present, "fz2", THAWED);
        awaitAlarms(present, "fz1", "fz2");
        for (String asked : List.of("/query?format=csv&", "/export?", "/export?every=1d&stat=max&", "/history?")) {
            String answer = PeerHttp.get(present.peer(), asked + "sensor=fz2&quantity=freezer_temp");
            assertTrue(answer.startsWith("200") && answer.contains("-3.5"), asked + ": " + answer);
        }
        assertThat(PeerHttp.get(present.peer(), "/report?format=csv&sensor=fz2&from=" + LocalDate.now().minusDays(1))).contains("freezer");
        assertThat(PeerHttp.get(present.peer(), "/query?format=csv&sensor=fz2&quantity=temperature_c")).contains("-3.5");
        assertThat(PeerHttp.get(present.peer(), "/query?sensor=fz-room&quantity=freezer_temp")).doesNotStartWith("200");
    }

    @Test
    void hostWithoutDataStoresAFieldInTheColumnThatTheGroupAlreadyUses() throws IOException {
        DevicePort old = start("z", "data", OldRelease.V0_3_0.launch());
        send(old, "fz1", COLD);
        old.peer().terminate();
        assertEquals(0, old.peer().exitCode());
        DevicePort keeper = start("z", "data", PeerProcess.Launch.PLAIN);
        addRule(keeper, "fz* freezer_temp above -15");

        keeper.peer().pause(); // so that the message comes before the record
        // Without any option, the request would wait for the group's calibrations before it is parsed.
        DevicePort empty = start("b", "empty", PeerProcess.Launch.PLAIN, "--sensor-option", "time-zone=UTC");
        CompletableFuture<Integer> answer = CompletableFuture.supplyAsync(() -> empty.post("/in/fz1", THAWED));
        keeper.peer().resume();
        answer.join();
        awaitAlarms(keeper, "fz1");
        assertThat(PeerHttp.get(keeper.peer(), "/readings?sensor=fz1&quantity=temperature_c")).doesNotContain("-3.5");
    }

    @Test
    void ruleAlsoMonitorsASecondTemperatureFieldThatAppearsAfterARestart() throws IOException {
        DevicePort port = start("a", "data", PeerProcess.Launch.PLAIN);
        send(port, "frame", "Box temp: 16.5 C");
        addRule(port, "frame below 0");
        port.peer().terminate();
        assertEquals(0, port.peer().exitCode());

        DevicePort again = start("a", "data", PeerProcess.Launch.PLAIN);
        send(again, "frame", "Bed temp: 2.5 C");
        send(again, "frame", "Box temp: 16 C");
        send(again, "frame", "Bed temp: -2.5 C");
        awaitAlarms(again, "frame");
        String column = PeerHttp.get(again.peer(), "/readings?sensor=frame&quantity=temperature_c");
        assertTrue(column.contains("16.5"), column);
        assertFalse(column.matches("(?s).*\\D2\\.5.*"), "the column is the box's: " + column); // not the seconds of a time, as in 12.5
        again.peer().awaitLogged("has the same claim to temperature_c");
        List<String> said = Stream.of("frame above 40", "frame box_temp_c above 50").map(rule -> Jar.run("alarm", "add", rule, "--peer",
                again.peer().httpAddress(), "--data-dir", again.peer().dataDir().toString()).out()).toList();
        assertTrue(said.get(0).contains("bed_temp") && !said.get(0).contains("does not monitor"), said.get(0));
        assertTrue(said.get(1).contains("not monitor the temperature 'bed_temp")
                && !said.get(1).contains("the temperature of"), said.get(1));
    }

    @Test
    void ruleStillMonitorsAFieldDisplacedFromTheMainTemperatureColumn() throws IOException {
        DevicePort port = start("a", "data", PeerProcess.Launch.PLAIN);
        send(port, "fz1", COLD);
        addRule(port, "fz* above -15");
        send(port, "fz1", "{\"temp\":-22}");
        send(port, "fz1", THAWED);
        awaitAlarms(port, "fz1");
    }

    @Test
    void upgradeKeepsAGuessedUnitAndShowsAFindingUntilTheFieldIsMapped() throws IOException {
        DevicePort old = start("a", "data", OldRelease.V0_6_0.launch());
        send(old, "bed", "{\"temp_bed1F\":41}");
        send(old, "shed", "{\"temp_bed1F\":41}");
        addRule(old, "bed below 0");
        change(old, "name", "bed", "Seedlings");
        old.peer().terminate();
        assertEquals(0, old.peer().exitCode());

        DevicePort present = start("a", "data", PeerProcess.Launch.PLAIN);
        send(present, "bed", "{\"temp_bed1F\":41}");
        assertThat(PeerHttp.get(present.peer(), "/findings")).contains("bed:map=temp_bed1f:temperature_f");
        assertEquals(0, Jar.run("status", "--peer", present.peer().httpAddress()).code());
        send(present, "bed", "{\"temp_bed1F\":28}");
        awaitAlarms(present, "bed");
        send(present, "shed", "{\"temp_bed1F\":41}");
        change(present, "hide", "bed");
        change(present, "hide", "shed");
        Await.until("of two hidden sensors only the watched one is in doubt, under its name", () -> {
            String findings = PeerHttp.get(present.peer(), "/findings");
            return findings.contains("Seedlings may show wrong values") && !findings.contains("shed:map");
        });
        present.peer().terminate();
        assertEquals(0, present.peer().exitCode());

        DevicePort told = start("a", "data", PeerProcess.Launch.PLAIN, "--sensor-option", "bed:map=temp_bed1f:temperature_f");
        send(told, "bed", "{\"temp_bed1F\":28}");
        Await.until("the trouble ends", () -> !PeerHttp.get(told.peer(), "/findings").contains("reading_in_doubt"));
    }

    @Test
    void onlyAThermostatRecordedBeforeTheUpgradeGetsAFieldMappingFinding() throws IOException {
        String both = "{\"temperature\":9,\"current_temperature\":1.25}";
        DevicePort old = start("a", "data", OldRelease.V0_8_0.launch());
        send(old, "hall", both);
        addRule(old, "hall below 4");
        old.peer().terminate();
        assertEquals(0, old.peer().exitCode());

        DevicePort present = start("a", "data", PeerProcess.Launch.PLAIN);
        send(present, "barn", both);
        send(present, "hall", both);
        String option = "hall:map=current_temperature:temperature";
        Await.until("it asks", () -> PeerHttp.get(present.peer(), "/findings").contains(option));
        assertThat(PeerHttp.get(present.peer(), "/findings")).doesNotContain("barn:map");
        present.peer().terminate();
        assertEquals(0, present.peer().exitCode());

        DevicePort told = start("a", "data", PeerProcess.Launch.PLAIN, "--sensor-option", option);
        send(told, "barn", "{\"temperature\":10}");
        send(told, "barn", both);
        send(told, "hall", both);
        awaitAlarms(told, "hall");
        Await.until("the trouble ends", () -> !PeerHttp.get(told.peer(), "/findings").contains("reading_in_doubt"));
    }

    @Test
    void upgradeKeepsExistingColumnsAndSensorIdsAndReportsMissingFields() throws IOException {
        String[] map = {"--sensor-option", "map=bed_temperature:temperature_c"};
        long now = System.currentTimeMillis() / 1000;
        String backlog = "{'readings':[{'ts':%d,'temp':-20,'label':'normal'},{'ts':%d,'temp':%d,'label':'normal'}]}".replace('\'', '"');
        DevicePort old = start("a", "data", OldRelease.V0_9_0.launch(), map);
        send(old, "hall", "{\"temperature\":9,\"current_temperature\":-20}");
        send(old, "bed", "{\"temperature\":12,\"bed_temperature\":-20}");
        send(old, "fz1", "{\"temp_current\":-20}");
        send(old, "fz1", "{\"temp\":-19}");
        send(old, "fz2", "{\"temp_current\":-20}");
        send(old, "fz3", backlog.formatted(now - 3, now - 2, -20));
        addRule(old, "* above -15");
        old.peer().terminate();
        assertEquals(0, old.peer().exitCode());

        DevicePort present = start("a", "data", PeerProcess.Launch.PLAIN, map);
        send(present, "hall", "{\"temperature\":9}");
        send(present, "bed", "{\"temperature\":12}");
        send(present, "fz1", "{\"temp\":-6}");
        send(present, "fz2", "{\"temp\":-6}");
        send(present, "fz3", backlog.formatted(now - 1, now, -6));
        send(present, "fz4", backlog.formatted(now - 1, now, -6));
        awaitAlarms(present, "fz2", "fz3-normal", "fz4");
        Await.until("it asks about all three", () -> Stream.of("hall:map", "bed:map", "fz1:map=temp:temperature")
                .allMatch(PeerHttp.get(present.peer(), "/findings")::contains));
        send(present, "hall", "{\"current_temperature\":-20}");
        send(present, "bed", "{\"bed_temperature\":-20}");
        Await.until("the fields have returned", () -> Stream.of("hall:map", "bed:map")
                .noneMatch(PeerHttp.get(present.peer(), "/findings")::contains));
    }

    @Test
    void upgradeSuggestsMappingsForAmbiguousFieldsAndMappedFieldsRaiseAlarms() throws IOException {
        long now = Instant.now().getEpochSecond();
        String item = "{\"ts\":%d,\"label\":\"%s\",\"temp\":%d}";
        IntFunction<String> batch = age -> "{\"readings\":[" + item.formatted(now - age, "Chest", -3) + ','
                + item.formatted(now - age + 1, "Chest", -4) + ',' + item.formatted(now - age + 2, "Deep", -30) + "]}";
        String contact = "--sensor-option=map=contact:door";
        DevicePort old = start("a", "data", OldRelease.V0_10_0.launch(), contact);
        send(old, "gw", batch.apply(9));
        send(old, "replaced", "{\"temp_current\":-20}");
        send(old, "replaced", "{\"temp\":-20}");
        send(old, "stat", "{\"temp_current\":-20}");
        send(old, "hall", "{\"contact\":0}");
        old.peer().terminate();
        assertEquals(0, old.peer().exitCode());

        DevicePort upgraded = start("a", "data", PeerProcess.Launch.PLAIN, contact);
        send(upgraded, "replaced", "{\"temp\":-20}");
        send(upgraded, "gw", batch.apply(6));
        send(upgraded, "stat", "{\"temp\":-25}");
        IntStream.range(0, 5).forEach(i -> send(upgraded, "hall", "{\"door\":1}"));
        List<String> answers = List.of("gw:map=label:name", "stat:map=temp_current:temperature", "hall:map=door:door");
        Await.until("it asks about all three", () -> answers.stream().allMatch(PeerHttp.get(upgraded.peer(), "/findings")::contains));
        assertThat(PeerHttp.get(upgraded.peer(), "/findings")).doesNotContain("replaced:map");
        upgraded.peer().terminate();
        assertEquals(0, upgraded.peer().exitCode());

        DevicePort answered = start("a", "data", PeerProcess.Launch.PLAIN,
                Stream.concat(Stream.of(contact), answers.stream().map("--sensor-option="::concat)).toArray(String[]::new));
        addRule(answered, "* above -15");
        addRule(answered, "hall door above 0");
        send(answered, "stat", "{\"temp_current\":-3}");
        send(answered, "stat", "{\"temp\":-25}");
        send(answered, "gw", batch.apply(3));
        send(answered, "hall", "{\"door\":1}");
        awaitAlarms(answered, "gw-Chest", "hall", "stat");
    }

    private DevicePort start(String id, String data, PeerProcess.Launch launch, String... more) throws IOException {
        return DevicePort.start(peers, id, peers.dir().resolve(data), launch, peers.broadcastPort(), more);
    }

    private static void send(DevicePort port, String sensor, String body) {
        Peers.awaitOneGroup(List.of(port.peer()));
        assertEquals(200, port.post("/in/" + sensor, body));
    }

    private static void change(DevicePort port, String... command) throws IOException {
        Stream<String> target = Stream.of("--peer", port.peer().httpAddress(), "--data-dir", port.peer().dataDir().toString());
        assertEquals(0, Jar.run(Stream.concat(Stream.of(command), target).toArray(String[]::new)).code());
    }

    private static void addRule(DevicePort port, String rule) {
        Await.until("it takes the rule", () -> Jar.run("alarm", "add", rule, "--peer", port.peer().httpAddress(), "--data-dir",
                port.peer().dataDir().toString()).code() == 0);
    }

    private static void awaitAlarms(DevicePort port, String... sensors) {
        Await.until("just " + List.of(sensors) + " ring", () -> {
            Map<?, ?> board = (Map<?, ?>) JsonReader.read(PeerHttp.get(port.peer(), "/alarms").substring("200 ".length()));
            return ((List<?>) board.get("alarms")).stream().map(alarm -> (Map<?, ?>) alarm)
                    .filter(alarm -> "limit".equals(alarm.get("kind"))).map(alarm -> "" + alarm.get("sensor")).sorted().toList()
                    .equals(List.of(sensors));
        });
    }
}
