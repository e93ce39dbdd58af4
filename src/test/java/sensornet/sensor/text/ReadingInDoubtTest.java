package sensornet.sensor.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.internal.calibration.TemperatureOffsets;
import sensornet.internal.choice.ChosenTitle;
import sensornet.internal.choice.FirstChoices;
import sensornet.internal.health.Finding;
import sensornet.internal.quantity.UnitOfMeasure;
import sensornet.logbook.Edit;
import sensornet.logbook.Logbook;
import sensornet.logbook.MemoryLogbooks;
import sensornet.sensor.Measuring;
import sensornet.sensor.source.FieldNames;
import sensornet.sensor.source.FormerIds;
import sensornet.sensor.source.Quantity;
import sensornet.sensor.source.Reading;
import sensornet.sensor.source.SensorOptions;

/** A sensor records after an upgrade what it did before, and a trouble tells of the other reading. A {@code `} is a double quote. */
class ReadingInDoubtTest {
    private static final String LISTED = "{`sensors`:[{`type`:`temperature`,`v`:2.9,`current`:-18.5}]}";

    private final MemoryLogbooks group = new MemoryLogbooks(() -> 0);
    private final Logbook logbook = group.host("a");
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
                Measuring.CLOCK, new Remarks(line -> { }, line -> { }), files);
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
    private void assertInDoubt(String kept, String other, String lines) {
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
    }

    @ParameterizedTest
    @ValueSource(strings = {"temp_bed1F", "atc_3f2a1b_temperature", "Temperature SN12345F", "Temperature TL0451F"})
    void aUnitThatWasGuessedFromTheNameStays(String title) {
        stored(title, UnitOfMeasure.FAHRENHEIT);
        assertInDoubt("-2.22", "28", "{`" + title + "`:28}");
    }

    @ParameterizedTest
    @CsvSource({"temperature_f,FAHRENHEIT", "temperature_c,CELSIUS"})
    void rulesStillFindAFieldThatTheOwnerHasConfirmed(String column, UnitOfMeasure unit) {
        stored("temp_bed1F", UnitOfMeasure.FAHRENHEIT);
        read("{`temp_bed1F`:28}", "map=temp_bed1f:" + column);
        assertEquals(List.of(new ChosenTitle("temperature_c", "temp_bed1f", unit, false, List.of())),
                FirstChoices.titles(logbook).get("own"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"upper_shelf_temp", "dewar_temp", "temp_sn12345", "temp_serial", "humidity_sn12345f"})
    void aListedProbeKeepsItsId(String name) {
        assertEquals(name, read("{`sensors`:[{`type`:`ntc`,`name`:`" + name + "`,`value`:4}]}").get(0).sensor());
    }

    @ParameterizedTest
    @ValueSource(strings = {"{`sensors`:[{`type`:`ntc`,`name`:`Temperature TL0451F`,`value`:28}]}",
        "[{`bn`:`Temperature TL0451F`,`v`:28}]"})
    void aListedTitleWithASerialNumberStaysTheTemperatureOfItsSender(String line) {
        stored("Temperature TL0451F", UnitOfMeasure.FAHRENHEIT);
        assertEquals("own", read(line).get(0).sensor());
        assertInDoubt("-2.22", "28", line);
    }

    @Test
    void aGuessOfCelsiusStaysToo() {
        stored("atc_3c2a1b_temp_f", UnitOfMeasure.CELSIUS);
        assertInDoubt("28", "-2.22", "{`atc_3c2a1b_temp_f`:28}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"28,`unit`:`C`|28", "28,`unit`:`F`|-2.22"})
    void aStatedUnitWins(String value, String temperature) {
        stored("temp_bed1F", UnitOfMeasure.FAHRENHEIT);
        assertSure(temperature, "{`temp_bed1F`:" + value + "}");
    }

    @Test
    void rulesLearnAStatedUnitThatDiffersFromTheGuess() {
        stored("temp_bed1F", UnitOfMeasure.FAHRENHEIT, "box_c");
        assertSure("28", "{`temp_bed1F`:28,`unit`:`C`}");
        assertEquals(List.of(new ChosenTitle("temperature_c", "temp_bed1f", UnitOfMeasure.CELSIUS, true, List.of("box_c"))),
                FirstChoices.titles(logbook).get("own"));
    }

    @Test
    void aUnitThatWasSentBesideTheValueIsNoGuess() {
        stored("box_temp", UnitOfMeasure.FAHRENHEIT);
        assertSure("5", "{`box_temp`:5}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{`Dewar (°C)`:-188,`Room (°C)`:21}", "{`Dewar (°C)`:-188}\n{`Room (°C)`:21}\n{`Dewar (°C)`:-188}"})
    void theRoomKeepsItsColumnBesideAPlaceThatWasPassedOver(String lines) {
        stored("Room (°C)", UnitOfMeasure.CELSIUS);
        fileWith("dewar_c");
        assertInDoubt("21", "-188", lines);
    }

    @Test
    void aWatchedRivalASecondUnitAndALimitRaiseNoDoubt() {
        stored("Room (°C)", UnitOfMeasure.CELSIUS, "box_c");
        fileWith("box_c", "room_f", "room_max_c");
        assertSure("20", "{`Room (°C)`:20,`Box (°C)`:4,`Room (°F)`:68,`Room max (°C)`:25}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"`v`:2.9,`current`:-18.5|{current_temperature=-18.5, v_temperature=2.9}",
        "`reading`:5,`V`:2.9,`unit`:`°F`|{reading_temperature_f=5, v_temperature_f=2.9}", "`v`:2.9,`current`:null|{v_temperature=2.9}",
        "`v`:2.9,`value`:-18.5|-18.5{}", "`value`:4,`raw`:512|4{}", "`v`:4,`max`:8,`state`:`ok`|4{}"})
    void ofTwoNumbersThatCouldBeTheValueANewSensorKeepsBoth(String members, String recorded) {
        Reading reading = read("{`sensors`:[{`type`:`temperature`," + members + "}]}").get(0);
        assertEquals(recorded, reading.temperature() + reading.further());
        assertEquals(List.of(), choices.doubts());
    }

    @Test
    void aListedValueThatWasRecordedGoesOn() {
        fileWith();
        assertInDoubt("2.9", "-18.5", LISTED);
        fileWith("current_temperature");
        assertInDoubt("2.9", "-18.5", LISTED);
        fileWith("current_temperature", "v_temperature");
        assertSure("", LISTED);
    }
}
