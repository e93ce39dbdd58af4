package sensornet.sensor.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.domain.calibration.TemperatureOffsets;
import sensornet.domain.choice.ChosenTitle;
import sensornet.domain.choice.FirstChoices;
import sensornet.domain.health.Measuring;
import sensornet.domain.quantity.UnitOfMeasure;
import sensornet.feed.CommittedReading;
import sensornet.monitor.catalog.LiveCatalog;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.MemoryLogbooks;
import sensornet.sensor.source.FormerIds;
import sensornet.sensor.source.Quantity;
import sensornet.sensor.source.Reading;
import sensornet.sensor.source.SensorOptions;

@Tag("long")
class KeptColumnsTest {
    private static final String UUID = "vessels.urn:mrn:signalk:uuid:c0d79334-4e25-4245-8892-54e8ccc8021";
    private static final String MMSI = "vessels.urn:mrn:imo:mmsi:23000000";

    private final MemoryLogbooks group = new MemoryLogbooks(() -> 0);
    private final Logbook logbook = group.host("a");

    @BeforeEach
    void formGroup() {
        group.view("a");
        group.settle();
    }

    private StdinParser start(FormerIds files, BooleanSupplier caughtUp, String... options) {
        FirstChoices choices = new FirstChoices();
        choices.follow(logbook, caughtUp);
        return new StdinParser("own", false, new SensorOptions(Fed.options(options).all(), TemperatureOffsets.NONE, choices),
                Measuring.CLOCK, new Remarks(line -> { }, line -> { }), files);
    }

    @Test
    void existingColumnsAreLookedUpOnlyAfterThePeerHasCaughtUp() {
        AtomicInteger asked = new AtomicInteger();
        FormerIds filling = new FormerIds(id -> asked.get() > 2, null, id -> asked.get() > 2 ? Set.of("freezer_temp") : Set.of(),
                id -> Set.of());
        assertEquals(Map.of("freezer_temp", "-3"),
                start(filling, () -> asked.incrementAndGet() > 2).reading("{\"freezer_temp\":-3}").further());
    }

    @Test
    void chosenTemperatureFieldSurvivesARestartUntilAMapOptionOverridesIt() {
        assertEquals("16", start(FormerIds.NONE, () -> true).reading("Box temp: 16 C").temperature());
        assertEquals("", start(FormerIds.NONE, () -> true).reading("Bed temp: 2 C").temperature());
        assertEquals(List.of("bed_temp_c"), FirstChoices.titles(logbook).get("own").get(0).rivals());

        assertEquals("2", start(FormerIds.NONE, () -> true, "map=bed_temp_c:temperature_c").reading("Bed temp: 2 C").temperature());
        assertEquals(Map.of(), FirstChoices.titles(logbook));
    }

    private StdinParser start(String... options) {
        return start(FormerIds.NONE, () -> true, options);
    }

    private static String sensor(StdinParser parser, String context, String source, String path) {
        return parser.reading("{\"context\":\"" + context + "\",\"updates\":[{\"$source\":\"" + source + "\",\"values\":[{\"path\":\""
                + path + "\",\"value\":270}]}]}").sensor();
    }

    private static String water(StdinParser parser, String context, String source) {
        return sensor(parser, context, source, "environment.water.temperature");
    }

    @Test
    void aisMessageFromAnotherVesselGetsItsOwnSensorIdWithoutALogbookEntry() {
        assertEquals("own-230000001-navigation", sensor(start(), MMSI + 1, "ais.AI", "navigation.headingTrue"));
        assertEquals(List.of(), logbook.all(FirstChoices.KIND));
    }

    @Test
    void firstVesselWithAUuidKeepsThePlainSensorIdAfterARestart() {
        assertEquals("own-water", water(start(), UUID + 1, "a"));
        StdinParser again = start();
        assertEquals("own-c0d79334-4e25-4245-8892-54e8ccc80212-water", water(again, UUID + 2, "a"));
        assertEquals("own-water", water(again, UUID + 1, "a"));
    }

    @Test
    void onlyTheFirstMmsiVesselWithAThermometerKeepsTheExistingSensorId() {
        StdinParser parser = start(new FormerIds(Set.of("own-water", "own-navigation")::contains, null), () -> true);
        assertEquals("own-230000002-navigation", sensor(parser, MMSI + 2, "ais.AI", "navigation.headingTrue"));
        assertEquals("own-water", water(parser, MMSI + 1, "a"));
        assertEquals("own-230000002-water", water(parser, MMSI + 2, "a"));
    }

    @Test
    void newSignalKSourceGetsItsOwnSensorOnlyIfAnEarlierSourceKeepsSending() {
        StdinParser parser = start();
        assertEquals(List.of("own-water", "own-water", "own-water", "own-water", "own-water-c", "own-water"),
                Stream.of("a", "b", "c", "b", "c", "b").map(source -> water(parser, "vessels.self", source)).toList());
        StdinParser again = start(new FormerIds(id -> true, null, id -> Set.of(),
                id -> id.endsWith("-c") ? Set.of(Quantity.TEMPERATURE) : Set.of()), () -> true);
        assertEquals(List.of("own-water-c", "own-water"), Stream.of("c", "b").map(source -> water(again, "vessels.self", source)).toList());
    }

    @Test
    void logbookRemembersAtMost1000Models1000IdsAnd2000TemperatureFields() {
        FirstChoices choices = new FirstChoices();
        choices.follow(logbook, () -> true);
        for (String subject : List.of("model", "id", "temperature_c")) {
            for (int i = 0; i < 2010; i++) {
                choices.put("s" + i, subject, Map.of("first", "x"), "chosen");
            }
        }
        assertEquals(List.of(1000L, 1000L, 2000L), Stream.of(" model", " id", " temperature_c")
                .map(subject -> logbook.all(FirstChoices.KIND).stream().filter(event -> event.key().endsWith(subject)).count()).toList());
    }

    @Test
    void whenAFieldNamedTempArrivesThePreviousTemperatureFieldIsKeptAsAnAlternative() {
        for (String id : List.of("running", "restarted")) {
            StdinParser first = start();
            first.reading("{\"name\":\"" + id + "\",\"freezer_temp\":-19}");
            StdinParser parser = id.equals("running") ? first : start();
            parser.reading("{\"name\":\"" + id + "\",\"temp\":-22}");
            for (StdinParser each : List.of(parser, start())) {
                assertEquals(Map.of("freezer_temp", "-3"), each.reading("{\"name\":\"" + id + "\",\"freezer_temp\":-3}").further());
                LiveCatalog catalog = LiveCatalog.following(logbook, stopped -> { }, null);
                assertEquals(List.of("freezer_temp"), catalog.rivals(id, "temperature_c"), id);
                assertEquals(Map.of(), catalog.get().titles(List.of(id)), "temp is not found as freezer_temp");
            }
        }
    }

    @Test
    void existingExtraFieldWithTempInItsNameIsNotListedAsAnAlternativeTemperature() {
        start(new FormerIds(id -> true, null, id -> Set.of("temp_lid"), id -> Set.of(Quantity.TEMPERATURE)), () -> true)
                .reading("{\"freezer_temp\":-19,\"temp_lid\":30}");
        assertEquals(List.of(), FirstChoices.titles(logbook).get("own").get(0).rivals());
    }

    @Test
    void extraTemperatureFieldFromBeforeAnUpgradeIsNotListedAsAnAlternativeTemperature() {
        StdinParser parser = start(new FormerIds(id -> true, null, id -> Set.of("fridge_temperature"), id -> Set.of(Quantity.TEMPERATURE)),
                () -> true);
        for (int round = 0; round < 2; round++) {
            assertEquals("", parser.reading("{\"fridge_temperature\":4.5}").temperature());
            assertEquals("-19", parser.reading("{\"freezer_temperature\":-19}").temperature());
        }
        assertEquals(List.of(), FirstChoices.titles(logbook).get("own").get(0).rivals());
    }

    @Test
    void competingTemperatureFieldIsWrittenToTheLogbookOnlyOnce() {
        StdinParser parser = start();
        parser.reading("Box temp: 16 C");
        parser.reading("Bed temp: 2 C");
        Object written = logbook.all(FirstChoices.KIND);
        assertThat(written).asString().contains("bed_temp");
        parser.reading("Bed temp: 3 C");
        assertEquals(written, logbook.all(FirstChoices.KIND));
    }

    @Test
    void competingFieldNamedInADropOptionLogsNoConflictWarning() {
        String input = "Box temp: 16.5 C\n" + "{\"bed_temp_c\":2}\n".repeat(3);
        assertThat(Fed.follow(input).said()).anyMatch(line -> line.contains("same claim"));
        assertThat(Fed.follow(input, "drop=bed_temp").said()).noneMatch(line -> line.contains("same claim"));
    }

    @Test
    void lookupByOriginalFieldNameReturnsTheValueInThatFieldsUnit() {
        String celsius = start().reading("{\"freezer_temp_f\":5}").temperature();
        CommittedReading reading = new CommittedReading(1, "own", "2026-03-01T06:00:00Z",
                List.of(new CommittedReading.Value("temperature_c", celsius)), "a/1", 1);
        assertEquals(5, LiveCatalog.following(logbook, stopped -> { }, null).value(reading, "freezer_temp_f"));
    }

    /** Each probe is the last digit of its serial number, and has that temperature. */
    private static String tasmota(int... probes) {
        return IntStream.range(0, probes.length).mapToObj(i -> "\"DS18B20" + (probes.length == 1 ? "" : "-" + (i + 1))
                + "\":{\"Id\":\"0000A100001" + probes[i] + "\",\"Temperature\":" + probes[i] + "}")
                .collect(Collectors.joining(",", "{", "}"));
    }

    private static String values(StdinParser parser, int... probes) {
        Reading reading = parser.reading(tasmota(probes));
        return reading.temperature() + reading.further();
    }

    @Test
    void remainingProbesKeepTheirColumnsWhenAProbeFails() {
        StdinParser running = start();
        assertEquals("1{ds18b20_2_temperature=2, ds18b20_3_temperature=3}", values(running, 1, 2, 3));
        FormerIds file = new FormerIds(id -> true, null, id -> Set.of("ds18b20_2_temperature", "ds18b20_3_temperature"), id -> Set.of());
        for (StdinParser parser : List.of(running, start(file, () -> true), start())) {
            assertEquals("{ds18b20_2_temperature=2, ds18b20_3_temperature=3}", values(parser, 2, 3));
            assertEquals("{ds18b20_3_temperature=3}", values(parser, 3));
            assertEquals("1{ds18b20_3_temperature=3}", values(parser, 3, 1));
        }
        assertEquals("{ds18b20_2_temperature=2}", values(start(), 2));
    }

    @Test
    void aProbeThatIsMissingAtTheUpgradeKeepsItsColumn() {
        FormerIds file = new FormerIds(id -> true, null, id -> Set.of("ds18b20_2_temperature"), id -> Set.of());
        values(start(file, () -> true), 2);
        StdinParser parser = start(file, () -> true);
        assertEquals("1{ds18b20_2_temperature=2}", values(parser, 1, 2));
        assertEquals("{ds18b20_2_temperature=2}", values(parser, 2));
    }

    @Test
    void replacementProbeInAMultiProbeDeviceTakesTheMainColumnOnlyWithAMapOption() {
        values(start(), 1, 2);
        assertEquals("{ds18b20_2_temperature=2, probe_0000a1000014_temperature=4}", values(start(), 4, 2));
        assertEquals("4{ds18b20_2_temperature=2}", values(start("map=probe_0000a1000014_temperature:temperature_c"), 2, 4));
    }

    @Test
    void replacementOfASingleProbeTakesItsColumnButAnAdditionalProbeDoesNot() {
        StdinParser parser = start();
        assertEquals(List.of("1{}", "2{}", "3{}"), List.of(values(parser, 1), values(parser, 2), values(start(), 3)));
        assertEquals("3{ds18b20_1_temperature=4}", values(start(), 4, 3));
    }

    @Test
    void deviceAlternatingBetweenTwoProbesDoesNotCauseEndlessLogbookWrites() {
        StdinParser parser = start();
        IntStream.range(0, 100).forEach(i -> values(parser, i % 2));
        Object written = logbook.all(FirstChoices.KIND);
        assertEquals(List.of("0{}", "1{}"), List.of(values(parser, 0), values(parser, 1)));
        assertEquals(written, logbook.all(FirstChoices.KIND));
    }

    @Test
    void newProbeListedFirstDoesNotTakeTheExistingProbesColumn() {
        StdinParser parser = start();
        parser.reading(tasmota(1).replace("DS18B20", "DS18B20-1"));
        assertEquals("1{probe_0000a1000012_temperature=2}", values(parser, 2, 1));
    }

    @Test
    void probeMappedToAnotherNameFreesTheMainColumn() {
        values(start(), 1, 2);
        assertEquals("2{door=1}", values(start("map=ds18b20_1_temperature:door"), 1, 2));
    }

    @Test
    void probeAddedWhileAnotherIsMissingIsNamedByItsSerialNumber() {
        StdinParser parser = start();
        values(parser, 1);
        values(parser, 1, 2);
        assertEquals("{ds18b20_2_temperature=2, probe_0000a1000013_temperature=3}", values(parser, 3, 2));
    }

    @Test
    void newProbeKeepsItsPositionalNameIfNoKnownProbeRemains() {
        StdinParser parser = start();
        values(parser, 1);
        values(parser, 2, 3);
        assertEquals("ds18b20_1", logbook.get(FirstChoices.KIND, "own probes").orElseThrow().field("p0000a1000012"));
    }

    @Test
    void deviceSwitchingToCelsiusIsReadAsCelsiusWhileTheLogbookStillListsFahrenheit() {
        read(start(), "{`box_temp`:41,`unit`:`F`}");
        assertEquals("5", read(start(), "{`box_temp`:5,`unit`:`C`}").temperature());
        assertEquals(List.of(UnitOfMeasure.FAHRENHEIT), FirstChoices.titles(logbook).get("own").stream().map(ChosenTitle::unit).toList());
    }

    @Test
    void statedUnitReplacesAUnitGuessedFromASerialNumber() {
        String name = "atc_3f2a1b_temperature";
        ChosenTitle misread = new ChosenTitle("temperature_c", name, UnitOfMeasure.FAHRENHEIT, true, List.of("box_temp"));
        logbook.append("", Edit.put(FirstChoices.KIND, "own temperature_c", misread.fields()));
        assertEquals("4.5", read(start(), "{`" + name + "`:4.5,`unit`:`C`}").temperature());
        assertEquals(List.of(new ChosenTitle("temperature_c", name, UnitOfMeasure.CELSIUS, true, List.of("box_temp"))),
                FirstChoices.titles(logbook).get("own"));
    }

    @Test
    void existingIdWithCoordinatesIsKeptUntilTheDeviceMoves() {
        String parked = "{`device`:`van`,`data`:{`temp`:4,`location`:`48.13,11.57`}}";
        Set<String> files = new HashSet<>(Set.of(NamedIds.checked("van-48.13,11.57")));
        StdinParser parser = start(new FormerIds(files::contains, null), () -> true);
        assertEquals(files, Set.of(read(parser, parked).sensor()));
        assertEquals("van", read(parser, parked.replace("48.1", "48.2")).sensor());
        files.add("van");
        assertEquals("van", read(parser, parked).sensor());
    }

    private static Reading read(StdinParser parser, String line) {
        return parser.reading(line.replace('`', '"'));
    }

    @Test
    void newSensorUsesTheNestedTimeBesideItsValueAlsoAfterARestart() {
        for (FormerIds files : List.of(FormerIds.NONE, new FormerIds(id -> true, null))) {
            for (String time : List.of("1758178800", "`2025-09-18T07:00:00Z`")) {
                Reading reading = read(start(files, () -> true), "{`ok`:1,`data`:{`timestamp`:" + time + ",`temp`:-3}}");
                assertEquals("2025-09-18T07:00:00Z{ok=1}", reading.timestamp() + reading.further());
            }
        }
    }

    @Test
    void nestedTimeIsIgnoredIfUnrelatedOrDroppedOrIfTheSensorPredatesTheUpgrade() {
        String now = read(start(), "{`temp`:-3}").timestamp();
        String line = "{`data`:{`time`:`2025-09-18T07:00:00Z`,`temp`:-3}}";
        assertEquals(now, read(start(new FormerIds(id -> true, null), () -> true), line).timestamp(), "of an earlier release");
        assertEquals(now, read(start("drop=data_time"), line).timestamp());
        for (String other : List.of("{`boot`:{`time`:1758178800},`data`:{`temp`:-3}}", "{`data`:{`time`:30,`temp`:-3}}",
                "{`temp`:-3,`yesterday`:{`time`:1758178800,`temp`:-4}}")) {
            assertEquals(now, read(start(), other).timestamp(), other);
        }
        assertEquals(List.of(), List.copyOf(logbook.all(FirstChoices.KIND)));
        Reading both = read(start(), "{`received_at`:`2025-09-18T08:00:00Z`,`data`:{`timestamp`:1758178800,`temp`:-3}}");
        assertEquals("2025-09-18T08:00:00Z{}", both.timestamp() + both.further());
    }

    private List<String> places(Set<String> files, String... options) {
        StdinParser parser = start(new FormerIds(files::contains, null), () -> true, options);
        return Stream.of("hall", "shed").map(place -> read(parser, "{`data`:{`location`:`" + place + "`,`temp`:-3}}").sensor()).toList();
    }

    @Test
    void nestedLocationExtendsTheIdOfNewSensorsButNotOfExistingOnes() {
        assertEquals(List.of("own-hall", "own-shed"), places(Set.of()));
        assertEquals(List.of("own", "own"), places(Set.of("own")));
        assertEquals(List.of("own-hall", "own"), places(Set.of("own", "own-hall")));
    }

    @Test
    void batteryOnlyMessageGoesToTheSensorOfItsLocation() {
        StdinParser parser = start(new FormerIds("own-hall"::equals, null), () -> true);
        assertEquals("own-hall", read(parser, "{`rssi`:-60,`data`:{`location`:`hall`,`battery`:90}}").sensor());
    }

    @Test
    void mapOptionLetsAnExistingSensorUseItsNestedTimeAndLocation() {
        assertEquals(List.of("own-hall", "own-shed"), places(Set.of("own"), "map=data_location:location"));
        assertEquals("2025-09-18T07:00:00Z", read(start(new FormerIds(id -> true, null), () -> true, "map=data_timestamp:time"),
                "{`data`:{`timestamp`:1758178800,`temp`:-3}}").timestamp());
    }
}
