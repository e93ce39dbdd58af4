package sensornet.sensor.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.domain.health.Measuring;
import sensornet.sensor.source.FormerIds;
import sensornet.sensor.source.Quantity;
import sensornet.sensor.source.Reading;
import sensornet.sensor.source.SensorOptions;

/** Messages that look like one for which there is a guess, and are something else. A {@code `} stands for a double quote. */
class NarrowGuessesTest {
    private static StdinParser parser(FormerIds record) {
        return new StdinParser("own", false, SensorOptions.NONE, Measuring.CLOCK, new Remarks(line -> { }, line -> { }), record);
    }

    private static Reading read(FormerIds record, String line) {
        return parser(record).reading(line.replace('`', '"'));
    }

    private static FormerIds measuring(String... columns) {
        return new FormerIds(id -> true, null, id -> Set.of(columns), id -> Set.of(Quantity.TEMPERATURE, Quantity.HUMIDITY));
    }

    private static long sensors(String form, String... values) {
        StdinParser parser = parser(FormerIds.NONE);
        return Stream.of(values).map(each -> parser.reading(form.replace('`', '"').replace("@", each)).sensor()).distinct().count();
    }

    @Test
    void nestedTimeFieldNamedNowOrDateIsTheTimestampButOneNamedBootIsIgnored() {
        assertEquals(read(FormerIds.NONE, "{`temp`:-3}").timestamp(),
                read(FormerIds.NONE, "{`temp`:-3,`time`:{`boot`:1758000000,`uptime`:500}}").timestamp());
        for (String time : List.of("{`boot`:1758000000,`now`:1758178800}", "{`$date`:{`$numberLong`:`1758178800000`}}")) {
            assertTrue(read(FormerIds.NONE, "{`temp`:-3,`time`:" + time + "}").timestamp().startsWith("2025-09-18T07:00:00"), time);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"{`model`:`mB`,`temperature`:-19,`state`:{`name`:`step@`}}", "{`state`:{`name`:`step@`,`temperature`:-19}}",
        "{`temperature`:-3,`header`:{`id`:`a1b2c3d4e5f6071@`}}", "{`temperature`:-3,`header`:{`id`:@}}",
        "{`temperature`:-3,`meta`:{`uid`:`m@`}}", "{`data`:{`id`:`a1b2c3d4e5f6071@`,`temperature`:-3}}",
        "{`data`:{`id`:471@,`temperature`:-3}}", "{`gateway`:{`location`:`dock@`},`data`:{`temperature`:-3}}",
        "{`instance`:`run@`,`temp`:-3}", "{`id`:7,`data`:{`location`:`dock@`,`temp`:-3}}",
        "{`data`:{`mac`:`C20000000A01`,`location`:`dock@`,`temp`:-3}}"})
    void changingMessageIdOrStateDoesNotCreateNewSensors(String form) {
        assertEquals(1, sensors(form, "0", "1", "2"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{`data`:{`id`:@,`temperature`:-3}}", "{`data`:{`channel`:@,`temperature`:-3}}", "{`instance`:@,`temp`:-3}",
        "{`result`:{`mac`:`C20000000A0@`,`temperature`:-3}}", "{`data`:{`name`:`Freezer@`,`temperature`:-3}}",
        "{`data`:{`location`:`dock@`,`temperature`:-3}}", "{`v`:1,`env`:{`room`:`lab@`,`temperature`:-3}}",
        "{`data`:{`location`:`room@`,`co2`:600}}"})
    void fieldThatIdentifiesAProbeCreatesOneSensorPerValue(String form) {
        assertEquals(2, sensors(form, "0", "1"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"{`temp`:229,`humidity`:20}|229", "{`temp`:230,`humidity`:20}|''", "{`temp`:330,`humidity`:20}|''",
        "{`temp`:331,`humidity`:20}|331", "{`temp`:250,`outside_temp`:12}|250", "{`temp`:250,`humidity`:20,`outside_temp`:12}|''",
        "{`temperature`:285.65,`source`:`Sea Temperature`}|''"})
    void valueThatMayBeKelvinLeavesTheTemperatureColumnEmpty(String line, String temperature) {
        assertEquals(temperature, read(FormerIds.NONE, line).temperature());
    }

    @Test
    void highTemperatureOfAnExistingSensorIsNotMistakenForKelvin() {
        assertEquals("250", read(measuring(), "{`temp`:250,`humidity`:20}").temperature());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"`state`:-3,`min`:-25,`max`:-15|-3", "`state`:4,`accuracy_decimals`:1|4",
        "`state`:4,`max_value`:8|4", "`state`:2,`measured`:14.5|''"})
    void jsonFieldNamedStateIsTheTemperatureUnlessAFieldNamedMeasuredIsPresent(String members, String temperature) {
        assertEquals(temperature, read(FormerIds.NONE, "{`door`:0,`sensors`:[{`name`:`temperature`," + members + "}]}").temperature());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"{`display_case`:{`temperature`:35.6,`unit`:`F`}}|2.00",
        "{`display_case`:{`temperature`:35.6,`temp_unit`:`F`}}|2.00", "{`temperature`:35.6,`unit`:`F`,`linkquality`:80}|2.00",
        "{`temperature`:35.6,`temperature_unit`:`fahrenheit`}|2.00", "{`battery`:87,`temperature`:35.6,`temperature_unit`:`F`}|2.00",
        "{`battery`:87,`temperature`:2.5,`temperature_units`:`fahrenheit`}|2.5",
        "{`lqi`:87,`temperature`:2.5,`temperature_unit`:`fahrenheit`}|2.5", "{`temperature`:2.5,`settings`:{`temp_unit`:`F`}}|2.5"})
    void statedFahrenheitIsConvertedUnlessItIsOnlyADisplaySetting(String line, String temperature) {
        assertEquals(temperature, read(FormerIds.NONE, line).temperature());
    }

    @Test
    void settingsOfAnExistingSensorAreNotRecordedAsTemperatureOrHumidity() {
        Reading settings = read(measuring(), "{`humidity_control`:1,`temp_wait`:30}");
        assertEquals("", settings.temperature() + settings.humidity());
    }

    @Test
    void fieldThatAlreadyHasAnExtraColumnIsNotChosenAsTheTemperature() {
        assertEquals("4", read(measuring("temp_lid"), "{`temp_lid`:30,`temp_chest`:4}").temperature());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"{`Luftbefeuchter`:1}|''", "{`Entfeuchter`:1}|''",
        "{`comfort_temp`:21,`eco_temp`:17,`night_temp`:16}|''", "{`max`:{`temp`:8},`current`:{`temp`:-19}}|-19",
        "{`range`:{`temperature`:8},`freezer_temp`:-19}|-19",
        "{`door`:0,`events`:[{`type`:`temperature`,`value`:7,`condition`:`above`}]}|''",
        "{`door`:0,`events`:[{`type`:`temperature`,`value`:7,`condition`:`good`}]}|7"})
    void switchOrThresholdIsNotRecordedAsTemperatureOrHumidity(String line, String main) {
        Reading reading = read(FormerIds.NONE, line);
        assertEquals(main, reading.temperature() + reading.humidity());
    }
}
