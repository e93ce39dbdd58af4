package sensornet.sensor.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.FullTier;
import sensornet.domain.choice.FirstChoices;
import sensornet.replication.logbook.Edit;
import sensornet.sensor.source.Reading;

/** Tests how {@code map} and {@code drop} apply to the items of a list, and when its labels raise a doubt. */
@FullTier
class ListLabelsTest {
    private static final String BATCH = "{`readings`:[{`ts`:1767225600,`label`:`Chest`,`temp`:-20.5},"
            + "{`ts`:1767225611,`label`:`Dairy`,`temp`:3.75},{`ts`:1767225900,`label`:`Chest`,`temp`:-20.25},"
            + "{`ts`:1767225911,`label`:`Dairy`,`temp`:4.25}]}";
    private static final String SPLIT = "gw-Chest=-20.5 gw-Dairy=3.75 gw-Chest=-20.25 gw-Dairy=4.25";
    private static final String WHOLE = "gw=-20.5 gw=3.75 gw=-20.25 gw=4.25";
    private static final String BESIDE = "{`temperature`:23.5,`readings`:[{`ts`:1767225600,`label`:`Chest`,`temp`:-19.5},"
            + "{`ts`:1767225617,`label`:`Dairy`,`temp`:5.25},{`ts`:1767225900,`label`:`Chest`,`temp`:-8.75}]}";
    private static final String BACKLOG = "{`history`:[{`timestamp`:1767225600,`temperature_chn1`:-18.25,`temperature_chn2`:21.5},"
            + "{`timestamp`:1767226200,`temperature_chn1`:-9.5,`temperature_chn2`:21.75}]}";

    private static String shown(List<Reading> rows) {
        return rows.stream().map(row -> row.sensor() + '=' + row.temperature()).collect(Collectors.joining(" "));
    }

    private static String post(ParserHost host, String body) {
        return shown(host.post("gw", body));
    }

    @ParameterizedTest
    @CsvSource({"label,map=label:name", "label,gw:map=label:name", "label,gw:map=readings_label:name", "Title,gw:map=Title:name",
        "zone,gw:map=zone:name"})
    void mappingTheLabelFieldToNameGivesOneSensorPerLabelForNewAndExistingLists(String key, String option) {
        String batch = BATCH.replace("label", key);
        ParserHost fresh = new ParserHost(option);
        assertEquals(SPLIT, post(fresh, batch));
        assertEquals(List.of(), fresh.doubts());

        ParserHost host = new ParserHost();
        assertEquals(WHOLE, post(host, batch));
        host.restart(option);
        assertEquals(SPLIT, post(host, batch));
        assertEquals("gw-New=4", post(host, "{`readings`:[{`ts`:1767226000,`" + key + "`:`New`,`temp`:4}]}"));
        assertEquals(List.of(), host.doubts());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"label|label", "probeLabel|probelabel"})
    void differentLabelsRecordedAsOneSensorRaiseAFindingThatAMapOrDropOptionClears(String key, String inOption) {
        String batch = BATCH.replace("label", key);
        for (int choice = 0; choice < 2; choice++) {
            ParserHost host = new ParserHost();
            assertEquals(WHOLE, post(host, batch));
            host.restart();
            assertEquals("gw=4", post(host, "{`readings`:[{`ts`:1767226000,`" + key + "`:`Chest`,`temp`:4}]}"));
            List<String> remedies = host.remedies();
            assertEquals(List.of("gw:map=" + inOption + ":name", "gw:drop=" + inOption), remedies);
            assertThat(host.doubts().get(0).remedy()).contains("new ids, and need their own rules");
            host.restart(remedies.get(choice));
            assertEquals(choice == 0 ? SPLIT : WHOLE, post(host, batch));
            assertEquals(List.of(), host.doubts());
        }
    }

    @Test
    void probeListBesideAGatewayValueIsRecordedOnlyOnceTheSuggestedOptionIsSet() {
        ParserHost host = new ParserHost();
        assertEquals("gw=23.5", post(host, BESIDE));
        host.restart(host.remedies().get(0));
        assertEquals("gw-Chest=-19.5 gw-Dairy=5.25 gw-Chest=-8.75 gw=23.5", post(host, BESIDE));
        assertEquals(List.of(), host.doubts());
        assertEquals(List.of(), host.logged("matched no field"));
    }

    @Test
    void singleProbeListedBesideAGatewayValueIsSkippedAndRaisesAFinding() {
        String body = BESIDE.replace("Dairy", "Chest");
        ParserHost host = new ParserHost();
        assertEquals("gw=23.5", post(host, body));
        assertEquals(List.of("gw:map=label:name", "gw:drop=label"), host.remedies());
        host.restart(host.remedies().get(0));
        assertEquals("gw-Chest=-19.5 gw-Chest=5.25 gw-Chest=-8.75 gw=23.5", post(host, body));
    }

    @Test
    void constantLabelsInDifferentArraysRaiseNoFinding() {
        ParserHost host = new ParserHost();
        post(host, BATCH.replace("Dairy", "Chest"));
        post(host, BATCH.replace("Chest", "Dairy").replace("readings", "samples"));
        assertEquals(List.of(), host.doubts());
    }

    @Test
    void listFromAnExistingSensorRaisesAFindingOnlyIfItsLabelsDiffer() {
        ParserHost host = new ParserHost();
        post(host, "{`temp`:20}");
        host.restart();
        post(host, BATCH.replace("Dairy", "Chest"));
        assertEquals(List.of(), host.doubts());
        assertEquals(WHOLE, post(host, BATCH));
        host.restart(host.remedies().get(0));
        assertEquals(SPLIT, post(host, BATCH));
    }

    @ParameterizedTest
    @ValueSource(strings = {"probe_name", "displayName", "channel_name", "nickname"})
    void nameFieldSplitsAListIntoSensorsUnlessAnEarlierReleaseKeptTheListAsOneSensor(String key) {
        String batch = BATCH.replace("label", key);
        ParserHost fresh = new ParserHost();
        assertEquals(SPLIT, post(fresh, batch));
        assertEquals(List.of(), fresh.doubts());

        ParserHost upgraded = new ParserHost();
        upgraded.logbook().append("", Edit.put(FirstChoices.KIND, "gw kind of label in 'readings'", Map.of("first", "status")));
        assertEquals(WHOLE, post(upgraded, batch));
        upgraded.restart(upgraded.remedies().get(0));
        assertEquals(SPLIT, post(upgraded, batch));
    }

    @ParameterizedTest
    @CsvSource({"map=label:name,gw:drop=label," + WHOLE, "drop=label,gw:map=label:name," + SPLIT, "map=label:name,drop=label," + WHOLE})
    void moreSpecificOfMapAndDropWinsAndDropWinsATie(String one, String other, String expected) {
        assertEquals(expected, post(new ParserHost(one, other), BATCH));
    }

    @Test
    void mappedLabelSeparatesProbesThatShareARoomName() {
        String batch = BATCH.replace("`label`", "`room`:`cellar`,`label`");
        ParserHost host = new ParserHost();
        assertEquals(WHOLE.replace("gw", "gw-cellar"), post(host, batch));
        host.restart("map=label:name");
        assertEquals(SPLIT.replace("=", "-cellar="), post(host, batch));
        assertEquals("gw-Chest-cellar=4", post(host, "{`readings`:[{`room`:`cellar`,`label`:`Chest`,`temp`:4}]}"));
    }

    @ParameterizedTest
    @CsvSource({"sensor_id,hub,hub", "sensorId,hub,hub", "mac,A4:C1:38:11:22:33,A4C138112233"})
    void mappedLabelSeparatesProbesThatShareASensorIdOrMacAddress(String key, String value, String inId) {
        String batch = BATCH.replace("`label`", '`' + key + "`:`" + value + "`,`label`");
        ParserHost host = new ParserHost();
        assertEquals(WHOLE.replace("gw", "gw-" + inId), post(host, batch));
        host.restart("gw:map=label:name");
        assertEquals(SPLIT.replace("gw", "gw-" + inId), post(host, batch));
        assertEquals(SPLIT.replace("gw", inId), shown(new ParserHost("map=label:name").post(null, batch)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"id", "sensor_id"})
    void existingProbeKeepsItsIdWhenANewProbeFirstReportsAlone(String key) {
        String chest = "{`" + key + "`:1,`label`:`Chest`,`temp`:-20}";
        String dairy = "{`" + key + "`:2,`label`:`Dairy`,`temp`:4}";
        ParserHost host = new ParserHost();
        assertEquals("gw-1=-20", post(host, "{`sensors`:[" + chest + "]}"));
        host.restart("map=label:name");
        assertEquals("gw-2-Dairy=4", post(host, "{`sensors`:[" + dairy + "]}"));
        assertEquals("gw-1=-20 gw-2-Dairy=4", post(host, "{`sensors`:[" + chest + ',' + dairy + "]}"));
    }

    @Test
    void probesThatAlreadyHaveIdsKeepThemWhenTheLabelIsMapped() {
        String numbered = "{`sensors`:[{`id`:1,`label`:`Chest`,`temp`:-20},{`id`:2,`label`:`Dairy`,`temp`:4}]}";
        ParserHost host = new ParserHost();
        assertEquals("gw-1=-20 gw-2=4", post(host, numbered));
        host.restart("map=label:name");
        assertEquals("gw-1=-20 gw-2=4", post(host, numbered));

        // Without an id in the path, release 0.10.0 read a mapped label as a field of the sender.
        assertEquals("Chest-7=4", shown(host.post(null, "{`id`:7,`label`:`Chest`,`temp`:4}")));
        assertEquals(WHOLE.replace("gw=-", "Chest-7=-").replace("gw", "Dairy-7"),
                shown(host.post(null, BATCH.replace("{`readings`", "{`id`:7,`readings`"))));
        // Items without a time were never read in that way.
        assertEquals("own-7-Chest=-20 own-7-Dairy=4",
                shown(host.post(null, "{`id`:7,`probes`:[{`label`:`Chest`,`temp`:-20},{`label`:`Dairy`,`temp`:4}]}")));
    }

    @Test
    void listWithAFieldMappedToDeviceIsNotMixedIntoTheGatewaysReadings() {
        assertEquals("gw=20", post(new ParserHost("map=x:device"), "{`temp`:20,`readings`:[{`ts`:1767225600,`x`:`Chest`,`temp`:4}]}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"map=temperature_chn1:temperature_c", "gw:map=temperature_chn1:temp"})
    void mapOptionAppliesToEachItemOfABacklog(String option) {
        List<Reading> rows = new ParserHost(option).post("gw", BACKLOG);
        assertEquals("gw=-18.25 gw=-9.5", shown(rows));
        assertEquals(List.of("2026-01-01T00:00:00Z", "2026-01-01T00:10:00Z"), rows.stream().map(Reading::timestamp).toList());
        assertEquals(List.of("21.5", "21.75"), rows.stream().map(row -> row.further().get("temperature_chn2")).toList());
    }

    @Test
    void perSensorMapAppliesToBacklogItemsThatNameThatSensor() {
        String backlog = BACKLOG.replace("{`timestamp`", "{`sensor_id`:`bed`,`timestamp`");
        assertEquals("bed=-18.25 bed=-9.5", shown(new ParserHost("bed:map=temperature_chn1:temp").post(null, backlog)));
        assertEquals("gw-bed=-18.25 gw-bed=-9.5", post(new ParserHost("gw-bed:map=temperature_chn1:temp"), backlog));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "gw:"})
    void mappedTimeAndMappedNestedFieldApplyToBacklogItems(String id) {
        ParserHost host = new ParserHost(id + "map=at:timestamp", id + "map=a.x:temperature_f");
        String items = "{`at`:1767225600,`a`:{`x`:23}},{`at`:1767226200,`a`:{`x`:41}}";
        List<Reading> rows = host.post("gw", "{`timestamp`:1767229000,`log`:[" + items + "]}");
        assertEquals("gw=-5.00 gw=5.00", shown(rows));
        assertEquals(List.of("2026-01-01T00:00:00Z", "2026-01-01T00:10:00Z"), rows.stream().map(Reading::timestamp).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "{`fridge`:[{`ts`:1767225600,`x`:4}],`freezer`:[{`ts`:1767225600,`x`:-20}]}|gw-fridge=4 gw-freezer=-20",
        "{`fridge`:[{`ts`:1767225600,`temp`:4}],`freezer`:[{`ts`:1767225600,`x`:-20}]}|gw=4 gw-freezer=-20",
        "{`zones`:[{`name`:`Chest`,`x`:-20},{`name`:`Dairy`,`x`:4}]}|gw-Chest=-20 gw-Dairy=4",
        "{`log`:[{`ts`:1767225600,`label`:`Chest`,`x`:-20},{`ts`:1767225600,`label`:`Dairy`,`x`:4}]}|gw-Chest=-20 gw-Dairy=4",
        "{`x`:4,`tomorrow`:[{`ts`:1767225600,`x`:9}]}|gw=4",
        "{`x`:20,`presets`:[{`label`:`Eco`,`x`:17}]}|gw=20"})
    void fieldMappedToTemperatureGivesOneSensorPerProbeButNoneForForecastsOrPresets(String body, String expected) {
        assertEquals(expected, post(new ParserHost("map=x:temperature_c"), body));
    }

    @Test
    void listWithAMappedTemperatureIsSplitByLabelOnceAMessageHasTwoLabelsAtTheSameTime() {
        String item = "{`ts`:1767225600,`label`:`%s`,`x`:4}";
        ParserHost status = new ParserHost("map=x:temperature_c");
        assertEquals("gw=4", post(status, "{`readings`:[" + item.formatted("normal") + "]}"));
        assertEquals("gw=4", post(status, "{`readings`:[" + item.formatted("warm") + "]}"));
        assertEquals(List.of(), status.doubts());

        ParserHost probes = new ParserHost("map=x:temperature_c");
        String both = item.formatted("Chest") + ',' + item.formatted("Dairy");
        assertEquals("gw-Chest=4 gw-Dairy=4", post(probes, "{`readings`:[" + both + "]}"));
        assertEquals("gw-New=4", post(probes, "{`readings`:[" + item.formatted("New") + "]}"));
    }

    @Test
    void backlogWithAPerSensorMapIsNotSplitByLabelsAndRaisesAFinding() {
        ParserHost host = new ParserHost("gw:map=x:temperature_c");
        assertEquals("gw=4 gw=9", post(host, "{`log`:[{`ts`:1767225600,`label`:`ok`,`x`:4},{`ts`:1767225660,`label`:`warm`,`x`:9}]}"));
        assertEquals(List.of("gw:map=label:name", "gw:drop=label"), host.remedies());
    }

    @ParameterizedTest
    @CsvSource({"false,false", "false,true", "true,false", "true,true"})
    void constantLabelRaisesNoFindingUntilALaterBatchHasADifferentLabel(boolean hasEarlierRows, boolean restarts) {
        ParserHost host = new ParserHost();
        if (hasEarlierRows) {
            post(host, "{`temp`:20}");
            host.restart();
        }
        for (int batch = 0; batch < 3; batch++) {
            assertEquals(WHOLE, post(host, BATCH.replaceAll("Chest|Dairy", "Freezer 1")));
        }
        assertEquals(List.of(), host.doubts());
        if (restarts) {
            host.restart();
        }
        assertEquals(WHOLE, post(host, BATCH.replace("Chest", "Dairy")));
        assertEquals(List.of("gw:map=label:name", "gw:drop=label"), host.remedies());
    }
}
