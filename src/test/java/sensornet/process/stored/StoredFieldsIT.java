package sensornet.process.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.process.stored.FieldChoices.BED_MAP;
import static sensornet.process.stored.FieldChoices.COLD;
import static sensornet.process.stored.FieldChoices.CONTACT_MAP;
import static sensornet.process.stored.FieldChoices.THERMOSTAT;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.base.json.JsonReader;
import sensornet.process.Await;
import sensornet.process.DevicePort;
import sensornet.process.PeerHttp;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;

/** What a value means to rules and queries does not depend on the release that saw it first. {@link FieldChoices} begins each story. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs signals, and broadcast on loopback")
class StoredFieldsIT {
    private static final String THAWED = "{'freezer_temp':-3.5}";

    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    void afterAnUpgradeARuleNamingAFieldCoversOnlyNewDevicesThatHaveThatField() throws IOException {
        StoredHost host = fieldsOf("0.3.0").open(peers);
        host.send("fz-room", "{'room_temp':21}");
        host.send("fz2", COLD);
        host.send("fz1", THAWED);
        host.send("fz2", THAWED);
        awaitAlarms(host, "fz1", "fz2");
        for (String asked : List.of("/query?format=csv&", "/export?", "/export?every=1d&stat=max&", "/history?")) {
            assertThat(host.get(asked + "sensor=fz2&quantity=freezer_temp")).as(asked).contains("-3.5");
        }
        assertThat(host.get("/report?format=csv&sensor=fz2&from=2d")).contains("freezer");
        assertThat(host.get("/query?format=csv&sensor=fz2&quantity=temperature_c")).contains("-3.5");
        assertThat(PeerHttp.get(host.process(), "/query?sensor=fz-room&quantity=freezer_temp")).doesNotStartWith("200");
    }

    @Test
    void hostWithoutDataStoresAFieldInTheColumnThatTheGroupAlreadyUses() throws IOException {
        StoredHost keeper = fieldsOf("0.3.0").open(peers);
        // The pause lets the message arrive before the history.
        keeper.process().pause();
        // Without any option, the request would wait for the group's calibrations before it is parsed.
        DevicePort empty = DevicePort.start(peers, "b", peers.dir().resolve("empty"), PeerProcess.Launch.PLAIN, peers.broadcastPort(),
                "--sensor-option", "time-zone=UTC");
        CompletableFuture<Integer> answer = CompletableFuture.supplyAsync(() -> empty.post("/in/fz1", THAWED.replace('\'', '"')));
        keeper.process().resume();
        answer.join();
        awaitAlarms(keeper, "fz1");
        assertThat(PeerHttp.get(keeper.process(), "/readings?sensor=fz1&quantity=temperature_c")).doesNotContain("-3.5");
    }

    @Test
    void upgradeDoesNotExtendARuleToASecondTemperatureThatAlreadyHasItsColumn() throws IOException {
        StoredHost host = fieldsOf("0.4.0").open(peers);
        for (String sensor : List.of("frame1", "frame2")) {
            host.send(sensor, "{'box_temp':16.5}");
            host.send(sensor, "{'bed_temp':-2.5}");
        }
        awaitAlarms(host, "frame2");
    }

    @Test
    void probesThatAreAlreadySeparateSensorsKeepTheirIdsWhenTheirLabelsAreMapped() throws IOException {
        StoredHost host = fieldsOf("0.10.0").open(peers, "--sensor-option=hub:map=label:name");
        Question ids = Question.of("/readings?quantity=temperature_c", "csv", "sensor_id");
        List<String> before = ids.ask(host);
        host.send("hub", FieldChoices.numberedBatch(Instant.now().getEpochSecond() - 3));
        host.send("last", "{'temp':0}");
        host.await("/readings", "last");
        assertThat(ids.ask(host)).filteredOn(id -> id.startsWith("hub")).hasSize(4).isSubsetOf(before);
    }

    @Test
    void upgradeKeepsAGuessedUnitAndShowsAFindingUntilTheFieldIsMapped() throws IOException {
        StoredDirectory stored = fieldsOf("0.6.0");
        StoredHost host = stored.open(peers);
        host.send("bed", "{'temp_bed1F':41}");
        assertThat(host.get("/findings")).contains("bed:map=temp_bed1f:temperature_f");
        assertEquals(0, peers.ask(host.process(), "status").code());
        host.send("bed", "{'temp_bed1F':28}");
        awaitAlarms(host, "bed");
        host.send("shed", "{'temp_bed1F':41}");
        host.post("/hide", "{'pattern':'bed'}");
        host.post("/hide", "{'pattern':'shed'}");
        Await.until("of two hidden sensors only the monitored one is in doubt, under its name", () -> {
            String findings = host.get("/findings");
            return findings.contains("Seedlings may show wrong values") && !findings.contains("shed:map");
        });
        host.stop();

        StoredHost mapped = stored.start(peers, "--sensor-option", "bed:map=temp_bed1f:temperature_f");
        mapped.send("bed", "{'temp_bed1F':28}");
        awaitNoFinding(mapped, "reading_in_doubt");
    }

    @Test
    void onlyAThermostatRecordedBeforeTheUpgradeGetsAFieldMappingFinding() throws IOException {
        StoredDirectory stored = fieldsOf("0.8.0");
        StoredHost host = stored.open(peers);
        host.send("barn", THERMOSTAT);
        host.send("hall", THERMOSTAT);
        String option = "hall:map=current_temperature:temperature";
        host.await("/findings", option);
        assertThat(host.get("/findings")).doesNotContain("barn:map");
        host.stop();

        StoredHost mapped = stored.start(peers, "--sensor-option", option);
        mapped.send("barn", "{'temperature':10}");
        mapped.send("barn", THERMOSTAT);
        mapped.send("hall", THERMOSTAT);
        awaitAlarms(mapped, "hall");
        awaitNoFinding(mapped, "reading_in_doubt");
    }

    @Test
    void upgradeKeepsExistingColumnsAndSensorIdsAndReportsMissingFields() throws IOException {
        StoredHost host = fieldsOf("0.9.0").open(peers, BED_MAP);
        String backlog = FieldChoices.backlog(Instant.now().getEpochSecond(), -6);
        host.send("hall", "{'temperature':9}");
        host.send("bed", "{'temperature':12}");
        host.send("fz1", "{'temp':-6}");
        host.send("fz2", "{'temp':-6}");
        host.send("fz3", backlog);
        host.send("fz4", backlog);
        awaitAlarms(host, "fz2", "fz3-normal", "fz4");
        Stream.of("hall:map", "bed:map", "fz1:map=temp:temperature").forEach(option -> host.await("/findings", option));
        host.send("hall", "{'current_temperature':-20}");
        host.send("bed", "{'bed_temperature':-20}");
        awaitNoFinding(host, "hall:map");
        awaitNoFinding(host, "bed:map");
    }

    @Test
    void upgradeSuggestsMappingsForAmbiguousFieldsAndMappedFieldsRaiseAlarms() throws IOException {
        StoredDirectory stored = fieldsOf("0.10.0");
        long now = Instant.now().getEpochSecond();
        StoredHost host = stored.open(peers, CONTACT_MAP);
        host.send("replaced", "{'temp':-20}");
        host.send("gw", FieldChoices.gatewayBatch(now - 6));
        host.send("stat", "{'temp':-25}");
        IntStream.range(0, 5).forEach(i -> host.send("hall", "{'door':1}"));
        List<String> answers = List.of("gw:map=label:name", "stat:map=temp_current:temperature", "hall:map=door:door");
        answers.forEach(option -> host.await("/findings", option));
        assertThat(host.get("/findings")).doesNotContain("replaced:map");
        host.stop();

        StoredHost mapped = stored.start(peers,
                Stream.concat(Stream.of(CONTACT_MAP), answers.stream().map("--sensor-option="::concat)).toArray(String[]::new));
        mapped.post("/alarms/add", "{'rule':'* above -15'}");
        mapped.post("/alarms/add", "{'rule':'hall door above 0'}");
        mapped.send("stat", "{'temp_current':-3}");
        mapped.send("stat", "{'temp':-25}");
        mapped.send("gw", FieldChoices.gatewayBatch(now - 3));
        mapped.send("hall", "{'door':1}");
        awaitAlarms(mapped, "gw-Chest", "hall", "stat");
    }

    private static StoredDirectory fieldsOf(String version) {
        return new StoredDirectory(new Release(version), Scenario.FIELDS);
    }

    private static void awaitNoFinding(StoredHost host, String text) {
        Await.until("no finding has " + text, () -> !host.get("/findings").contains(text));
    }

    private static void awaitAlarms(StoredHost host, String... sensors) {
        Await.until("just " + List.of(sensors) + " have alarms", () -> {
            Map<?, ?> board = (Map<?, ?>) JsonReader.read(host.get("/alarms"));
            return ((List<?>) board.get("alarms")).stream().map(alarm -> (Map<?, ?>) alarm)
                    .filter(alarm -> "limit".equals(alarm.get("kind"))).map(alarm -> "" + alarm.get("sensor")).sorted().toList()
                    .equals(List.of(sensors));
        });
    }
}
