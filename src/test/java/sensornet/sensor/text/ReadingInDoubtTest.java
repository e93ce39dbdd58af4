package sensornet.sensor.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.FullTier;
import sensornet.domain.calibration.TemperatureOffsets;
import sensornet.domain.choice.ChosenTitle;
import sensornet.domain.choice.FirstChoices;
import sensornet.domain.health.Finding;
import sensornet.domain.health.Measuring;
import sensornet.domain.quantity.UnitOfMeasure;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.MemoryLogbooks;
import sensornet.sensor.source.FieldNames;
import sensornet.sensor.source.FormerIds;
import sensornet.sensor.source.Quantity;
import sensornet.sensor.source.Reading;
import sensornet.sensor.source.SensorOptions;

/** A sensor records after an upgrade what it did before, and a trouble tells of the other reading. A {@code `} is a double quote. */
@FullTier
class ReadingInDoubtTest {
    private static final String LISTED = "{`sensors`:[{`type`:`temperature`,`v`:2.9,`current`:-18.5}]}";

    private final MemoryLogbooks group = new MemoryLogbooks(() -> 0);
    private final Logbook logbook = group.host("a");
    private final List<String> logged = new ArrayList<>();
    private FormerIds files = FormerIds.NONE;
    private FirstChoices choices;

    @BeforeEach
    void formGroup() {
        group.view("a");
        group.settle();
    }

    private void stored(String title, UnitOfMeasure unit, String... rivals) {
        ChosenTitle chosen = new ChosenTitle("temperature_c", FieldNames.of(title), unit, true, List.of(rivals));
        logbook.append("", Edit.put(FirstChoices.KIND, "own temperature_c", chosen.fields()));
    }

    private void fileWith(String... columns) {
        files = new FormerIds(id -> true, null, id -> Set.of(columns), id -> Set.of(Quantity.TEMPERATURE));
    }

    /** Starts a host, and returns its readings of these lines. */
    private List<Reading> read(String lines, String... options) {
        choices = new FirstChoices();
        choices.follow(logbook, () -> true);
        StdinParser parser = new StdinParser("own", false, new SensorOptions(Fed.options(options).all(), TemperatureOffsets.NONE, choices),
                Measuring.CLOCK, new Remarks(logged::add, logged::add), files);
        return lines.replace('`', '"').lines().map(parser::reading).toList();
    }

    private String temperature(String lines, String... options) {
        return read(lines, options).stream().map(Reading::temperature).distinct().collect(Collectors.joining());
    }

    private void assertSure(String temperature, String lines, String... options) {
        assertEquals(temperature, temperature(lines, options));
        assertEquals(List.of(), choices.doubts());
    }

    /** The trouble has both values, outlives a restart, and each of its two options gives its value and ends it. */
    private Finding assertInDoubt(String kept, String other, String lines) {
        assertEquals(kept, temperature(lines));
        assertEquals(kept, temperature(lines));
        assertEquals(1, choices.doubts().size());
        Finding trouble = choices.doubts().get(0);
        assertTrue(trouble.remedy().split(";")[0].contains(kept) && trouble.remedy().split(";")[0].contains(other), trouble.line());
        List<String> options = Pattern.compile("own:map=\\S+").matcher(trouble.remedy()).results().map(MatchResult::group).toList();
        List<Edit> before = logbook.all(FirstChoices.KIND).stream().map(event -> event.edit()).toList();
        assertSure(kept, lines, options.get(0));
        before.forEach(edit -> logbook.append("", edit));
        assertSure(other, lines, options.get(1));
        return trouble;
    }

    @ParameterizedTest
    @ValueSource(strings = {"temp_bed1F", "atc_3f2a1b_temperature", "Temperature SN12345F", "Temperature TL0451F"})
    void fahrenheitGuessedEarlierFromAnIdInTheFieldNameIsKeptAndRaisesAFinding(String title) {
        stored(title, UnitOfMeasure.FAHRENHEIT);
        assertInDoubt("-2.22", "28", "{`" + title + "`:28}");
    }

    @ParameterizedTest
    @CsvSource({"temperature_f,FAHRENHEIT", "temperature_c,CELSIUS"})
    void fieldConfirmedByAMapOptionStaysStoredWithTheConfirmedUnit(String column, UnitOfMeasure unit) {
        stored("temp_bed1F", UnitOfMeasure.FAHRENHEIT);
        read("{`temp_bed1F`:28}", "map=temp_bed1f:" + column);
        assertEquals(List.of(new ChosenTitle("temperature_c", "temp_bed1f", unit, false, List.of())),
                FirstChoices.titles(logbook).get("own"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"upper_shelf_temp", "dewar_temp", "temp_sn12345", "temp_serial", "humidity_sn12345f"})
    void probeInAListUsesItsNameAsItsSensorId(String name) {
        assertEquals(name, read("{`sensors`:[{`type`:`ntc`,`name`:`" + name + "`,`value`:4}]}").get(0).sensor());
    }

    @ParameterizedTest
    @ValueSource(strings = {"{`sensors`:[{`type`:`ntc`,`name`:`Temperature TL0451F`,`value`:28}]}",
        "[{`bn`:`Temperature TL0451F`,`v`:28}]"})
    void listItemChosenEarlierAsTheTemperatureKeepsItsSensorIdAndRaisesAFinding(String line) {
        stored("Temperature TL0451F", UnitOfMeasure.FAHRENHEIT);
        assertEquals("own", read(line).get(0).sensor());
        assertInDoubt("-2.22", "28", line);
    }

    @Test
    void storedCelsiusGuessForAFieldEndingInTempFIsKeptAndRaisesAFinding() {
        stored("atc_3c2a1b_temp_f", UnitOfMeasure.CELSIUS);
        assertEquals(List.of(), assertInDoubt("28", "-2.22", "{`atc_3c2a1b_temp_f`:28}").candidates());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"28,`unit`:`C`|28", "28,`unit`:`F`|-2.22"})
    void unitInTheMessageOverridesTheStoredGuessWithoutAFinding(String value, String temperature) {
        stored("temp_bed1F", UnitOfMeasure.FAHRENHEIT);
        assertSure(temperature, "{`temp_bed1F`:" + value + "}");
    }

    @Test
    void unitInTheMessageReplacesTheGuessInTheLogbook() {
        stored("temp_bed1F", UnitOfMeasure.FAHRENHEIT, "box_c");
        assertSure("28", "{`temp_bed1F`:28,`unit`:`C`}");
        assertEquals(List.of(new ChosenTitle("temperature_c", "temp_bed1f", UnitOfMeasure.CELSIUS, true, List.of("box_c"))),
                FirstChoices.titles(logbook).get("own"));
    }

    @Test
    void storedUnitThatWasNotGuessedFromTheNameIsNotAppliedToABareValue() {
        stored("box_temp", UnitOfMeasure.FAHRENHEIT);
        assertSure("5", "{`box_temp`:5}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{`Dewar (°C)`:-188,`Room (°C)`:21}", "{`Dewar (°C)`:-188}\n{`Room (°C)`:21}\n{`Dewar (°C)`:-188}"})
    void fieldChosenEarlierStaysTheTemperatureAndASecondTemperatureRaisesAFinding(String lines) {
        stored("Room (°C)", UnitOfMeasure.CELSIUS);
        fileWith("dewar_c");
        assertEquals(List.of("temperature_c", "dewar_c"), assertInDoubt("21", "-188", lines).candidates());
    }

    @Test
    void noFindingIsRaisedForAKnownSecondTemperatureAFahrenheitCopyOrAMaximum() {
        stored("Room (°C)", UnitOfMeasure.CELSIUS, "box_c");
        fileWith("box_c", "room_f", "room_max_c");
        assertSure("20", "{`Room (°C)`:20,`Box (°C)`:4,`Room (°F)`:68,`Room max (°C)`:25}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"`v`:2.9,`current`:-18.5|{current_temperature=-18.5, v_temperature=2.9}",
        "`reading`:5,`V`:2.9,`unit`:`°F`|{reading_temperature_f=5, v_temperature_f=2.9}", "`v`:2.9,`current`:null|{v_temperature=2.9}",
        "`v`:2.9,`last`:-18.5|{last_temperature=-18.5, v_temperature=2.9}", "`v`:4,`last`:1772344800|4{}",
        "`latestValue`:-18.5,`v`:2.9|{latestvalue_temperature=-18.5, v_temperature=2.9}", "`v`:4,`battery`:90|4{}",
        "`v`:2.9,`value`:-18.5|-18.5{}", "`value`:4,`raw`:512|4{}", "`v`:4,`max`:8,`state`:`ok`|4{}"})
    void newSensorRecordsTwoExtraFieldsIfAJsonListEntryHasTwoPossibleTemperatures(String members, String recorded) {
        Reading reading = read("{`sensors`:[{`type`:`temperature`," + members + "}]}").get(0);
        assertEquals(recorded, reading.temperature() + reading.further());
        assertEquals(List.of(), choices.doubts());
    }

    @Test
    void existingSensorKeepsItsFieldAndRaisesAFindingIfAJsonListEntryHasTwoTemperatures() {
        fileWith();
        assertEquals(List.of("temperature_c", "current_temperature"), assertInDoubt("2.9", "-18.5", LISTED).candidates());
        fileWith("current_temperature");
        assertInDoubt("2.9", "-18.5", LISTED);
        fileWith("current_temperature", "v_temperature");
        assertSure("", LISTED);
    }

    /** The temperature of each line, or a dash. */
    private String each(String lines, String... options) {
        return read(lines, options).stream().map(row -> row.temperature().isEmpty() ? "-" : row.temperature())
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"{`mode`:`heat`,@}|temperature|current_temperature", "{@}|temp|currentTemp",
        "{@}|Temperature|CurrentTemperature", "{@}|temp|temp_current", "{@}|temperature|cur_temp", "{@}|temperature|Ist-Temperatur",
        "{@}|temperature_c|actual_temperature_c", "{`state`:`heat`,`attributes`:{@}}|temperature|current_temperature",
        "{`new_state`:{`attributes`:{@}},`outdoor`:{`temp_max`:3}}|temperature|measured_temperature"})
    void newThermostatRecordsItsMeasurementAndNotItsSetPointAsTheTemperature(String form, String set, String measured) {
        String setPoint = form.replace("@", "`" + set + "`:9");
        String both = form.replace("@", "`" + set + "`:9,`" + measured + "`:2.75");
        String turned = form.replace("@", "`" + measured + "`:1.25,`" + set + "`:9");
        assertEquals("2.75 - 1.25", each(both + "\n" + setPoint + "\n" + turned));
        assertEquals(List.of(), choices.doubts());
        fileWith(FieldNames.of(set));
        assertEquals("- 2.75", each(setPoint + "\n" + both), "after a restart");
        assertEquals(List.of(), choices.doubts());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"{`temperature`:48,`current_temperature`:41,`unit`:`F`}|5.00",
        "{`temperature`:9,`current_temperature`:null}|''", "{`temperature`:9,`current`:2.1}|9", "{`temperature`:9,`room_temperature`:2}|9",
        "{`temperature`:9,`pv_temperature`:2}|9", "{`temperature`:9,`current_outdoor_temperature`:2}|9",
        "{`temperature`:9,`current_temperature`:2,`outdoor`:{`temperature`:-5}}|2",
        "{`temperature`:{`value`:9},`current_temperature`:{`value`:2}}|2",
        "{`temperature`:9,`weather`:{`current_temperature`:2}}|9",
        "{`status`:[{`code`:`temperature`,`value`:9},{`code`:`current_temperature`,`value`:2}]}|2"})
    void fieldNamedTemperatureIsASetPointOnlyIfTheSameDeviceSendsACurrentTemperature(String line, String temperature) {
        assertSure(temperature, line);
    }

    @Test
    void twoThermostatsInOneMessageLeaveTheTemperatureColumnEmpty() {
        String line = "{`a`:{`temperature`:9,`current_temperature`:2},`b`:{`temperature`:19,`current_temperature`:12}}\n";
        assertSure("", line + line);
        files = new FormerIds(id -> true, null,
                id -> Set.of("a_temperature", "a_current_temperature", "b_temperature", "b_current_temperature"), id -> Set.of());
        assertSure("", line);
    }

    @Test
    void deeplyNestedMeasurementWithATruncatedNameStaysTheTemperature() {
        String line = "{`event`:{`data`:{`new_state`:{`attributes`:{`temperature`:9,`current_temperature`:2}}}}}\n";
        assertSure("2", line + line);
    }

    @Test
    void thermostatWithImportedHistoryRecordsItsMeasurementAndNotItsSetPoint() {
        fileWith("temperature");
        assertSure("2", "{`temperature`:9,`current_temperature`:2}\n{`temperature`:9}");
        assertSure("2", "{`temperature`:9}\n{`temperature`:9,`current_temperature`:2}");
    }

    @Test
    void presumedSetPointIsLoggedOnceWithAMapOptionThatMakesItTheTemperature() {
        assertEquals("4 - -", each("{`temp_current`:4,`temp`:9}\n{`temp`:14}\n{`temp`:15}"));
        assertEquals(1, logged.stream().filter(line -> line.contains("set point") && line.contains("map=temp:temperature ")).count(),
                logged::toString);
        assertSure("14", "{`temp`:14}", "map=temp:temperature");
    }

    @Test
    void mappingTheStoredFieldElsewhereFreesTheTemperatureColumn() {
        stored("temp_current", UnitOfMeasure.CELSIUS);
        assertSure("14", "{`temp`:14}", "map=temp_current:former");
    }

    @Test
    void setPointThatArrivesBeforeTheMeasurementStaysTheTemperatureAndRaisesAFinding() {
        assertEquals("9 9", each("{`temperature`:9}\n{`temperature`:9,`current_temperature`:2}"));
        assertEquals(1, choices.doubts().size());
    }

    @Test
    void upperAndLowerTemperaturesLeaveTheTemperatureColumnEmptyWithoutAFinding() {
        assertSure("", "{`fridge_upper_temp`:5,`fridge_lower_temp`:3}");
    }

    @Test
    void humiditySetPointIsNotRecordedAsTheHumidity() {
        List<Reading> rows = read("{`humidity`:55,`current_humidity`:38}\n{`humidity`:55}");
        assertEquals(List.of("38", ""), rows.stream().map(Reading::humidity).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"{`temperature`:9,`current_temperature`:2.75}",
        "{`current_temperature`:2.75,`temperature`:9}\n{`temperature`:9}",
        "{`temperature`:9}\n{`current_temperature`:2.75}", "{`attributes`:{`temperature`:9,`current_temperature`:2.75}}"})
    void existingThermostatKeepsItsSetPointAsTheTemperatureAndRaisesAFinding(String lines) {
        fileWith("current_temperature", "attributes_current_temperature");
        assertInDoubt("9", "2.75", lines);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"{`Fridge upper (°C)`:5.25,`Room (°C)`:20.25}|fridge_upper_c room_c|5.25|20.25",
        "{`room_temp`:20.25,`low_temp_freezer`:-79}|room_temp low_temp_freezer|-79|20.25",
        "{`chillerLowerTemp`:5.25,`roomTemp`:20.25}|chillerlowertemp roomtemp|5.25|20.25",
        "{`Low temp chamber (°C)`:-40}\\n{`Room (°C)`:20.25}|low_temp_chamber_c room_c|-40|20.25",
        "{`temp_ws2902f`:70}|temp_ws2902f|70|21.11", "{`Temperature TL0451F`:28}|temperature_tl0451f|28|-2.22"})
    void ambiguousFieldNameGivesANewSensorNoTemperatureUntilItIsMapped(String text, String columns, String one, String other) {
        String lines = text.replace("\\n", "\n");
        assertEquals("", temperature(lines));
        assertEquals(1, choices.doubts().size());
        files = new FormerIds(id -> true, null, id -> Set.of(columns.split(" ")), id -> Set.of());
        assertEquals("", temperature(lines));
        String remedy = choices.doubts().get(0).remedy();
        assertTrue(remedy.contains("no temperature yet") && remedy.contains(one) && remedy.contains(other), remedy);
        List<String> options = Pattern.compile("own:map=\\S+").matcher(remedy).results().map(MatchResult::group).toList();
        assertSure(one, lines, options.get(0));
        assertSure(other, lines, options.get(1));
    }

    @Test
    void fieldChosenEarlierStaysTheTemperatureAndAnAmbiguousFieldRaisesAFinding() {
        stored("Room (°C)", UnitOfMeasure.CELSIUS);
        fileWith("fridge_upper_c");
        assertInDoubt("20.25", "5.25", "{`Fridge upper (°C)`:5.25,`Room (°C)`:20.25}");
    }

    @Test
    void fieldWithAModelNameEndingInFKeepsItsStoredCelsiusUnitAndRaisesAFinding() {
        stored("temp_ws2902f", UnitOfMeasure.CELSIUS);
        fileWith();
        assertInDoubt("70", "21.11", "{`temp_ws2902f`:70}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{`fridge_temp`:4,`fridge_upper_temp`:8,`fridge_lower_temp`:2}", "{`box_temp`:4,`Fridge upper limit (°C)`:8}",
        "{`box_temp`:4,`outside_temp_high`:8,`outside_temp_low`:2}", "{`box_temp`:4,`high_temp_today`:8}", "{`box_temp`:4,`temp_high`:8}",
        "{`box_temp`:4,`freezer_temp_high`:false}", "{`box_temp`:4,`Fridge max (°C)`:8}", "{`temp`:4,`Fridge upper (°C)`:8}",
        "{`fridge_temp`:4}\n{`fridge_temp_upper`:8}", "{`temp_ws2902f`:4,`unit`:`C`}", "{`temp_a4b1383f`:4}", "{`temp_sn12345f`:4}",
        "{`temp_ws2902f`:`4 °C`}", "{`temp_ws2902f`:`4C`}", "{`box_temp`:4,`relay`:{`fridge_upper_temp`:8}}"})
    void unambiguousThresholdsAndUnitsRaiseNoFinding(String lines) {
        assertSure("4", lines);
        fileWith(Pattern.compile("`([^`]+)`:[82f]").matcher(lines).results().map(found -> FieldNames.of(found.group(1)))
                .toArray(String[]::new));
        assertSure("4", lines);
    }

    @Test
    void secondHumidityFieldRaisesNoFindingAfterARestart() {
        String lines = "{`temp`:4,`indoor_humidity`:40}\n{`temp`:4,`indoor_humidity`:40,`outdoor_humidity`:80}";
        assertSure("4", lines);
        fileWith("outdoor_humidity");
        assertSure("4", lines);
    }

    private String probes(String line) {
        StdinParser parser = new StdinParser("own", false, SensorOptions.NONE, Measuring.CLOCK,
                new Remarks(said -> { }, said -> { }), files);
        return Stream.iterate(parser.reading(line.replace('`', '"')), Objects::nonNull, before -> parser.next())
                .filter(row -> !row.temperature().isEmpty()).map(row -> row.sensor() + '=' + row.temperature())
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{`port`:8080,`refresh`:30,`probe`:[{`@`:`Rack front`,`tempc`:`23.25`},{`@`:`Rack rear`,`tempc`:`31.75`}]}",
        "{`data`:{`inputs`:[{`temp_f`:41,`@`:`a`,`ts`:1772344800},{`temp_f`:50,`@`:`b`,`ts`:1772344800}]}}",
        "{`sensors`:[{`@`:`only`,`temp`:4}]}", "{`temp`:20,`probes`:[{`@`:`front`,`temp`:4},{`@`:`rear`,`temp`:5}]}"})
    void listItemsGetTheSameSensorIdsFromALabelFieldAsFromANameField(String form) {
        String named = probes(form.replace("@", "name"));
        assertEquals(form.split("`temp").length - 1, named.split(" ").length, named);
        for (String key : List.of("label", "Label", "probeLabel", "title", "display_name")) {
            assertEquals(named, probes(form.replace("@", key)), key);
        }
    }

    @Test
    void labelBecomesTheSensorIdOnlyForANewUnnumberedProbe() {
        assertEquals("own=20", probes("{`temp`:20,`presets`:[{`label`:`Eco`,`temp`:17}]}"));
        assertEquals("front=4 own=20", probes("{`temp`:20,`probe`:[{`label`:`front`,`temp`:4}]}"));
        assertEquals("own", read("{`readings`:[{`label`:`good`,`co2`:400}]}").get(0).sensor());
        assertEquals("own-1=4", probes("{`sensors`:[{`id`:1,`label`:`front`,`temp`:4}]}"));
        fileWith();
        assertEquals("own=4", probes("{`sensors`:[{`label`:`front`,`temp`:4}]}"));
    }
}
