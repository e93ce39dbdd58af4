package sensornet.sensor.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.FullTier;
import sensornet.domain.choice.SeenFields;
import sensornet.sensor.source.Reading;

/** Tests which field fills a column across messages and restarts: with {@code map}, with set points, and in lists with labels. */
@FullTier
class FieldChoiceTest {
    private static final List<String> NAMES = List.of("temperature", "temperature_C", "temp", "temp_f", "temperature_2_C", "air_temp",
            "bed_temperature", "current_temperature", "temp_current", "Box temp", "t", "t1", "humidity", "humidity_pct", "soil_humidity",
            "pressure_hpa", "co2_ppm", "overtemperature", "BME280.Temperature", "relay.temp", "attributes.current_temperature");
    private static final List<String> TARGETS = List.of("temperature_c", "temperature", "temp", "humidity", "pressure_hpa", "co2_ppm");

    @Test
    void targetColumnHoldsOnlyTheMappedFieldOnceThatFieldWasSeen() {
        for (int seed = 0; seed < 2000; seed++) {
            Random random = new Random(seed);
            List<String> names = new ArrayList<>(NAMES);
            Collections.shuffle(names, random);
            List<String> sent = names.subList(0, 2 + random.nextInt(5));
            String field = sent.get(0);
            String target = TARGETS.get(random.nextInt(TARGETS.size()));
            String option = "map=" + field + ':' + target;
            ParserHost host = new ParserHost(option);
            StringJoiner story = new StringJoiner("\n", "seed " + seed + ", " + option + '\n', "");
            boolean wasSeen = false;
            for (int step = 0; step < 10; step++) {
                if (random.nextInt(3) == 0) {
                    host.restart(option);
                    story.add("restart");
                }
                Collections.shuffle(sent, random);
                List<String> present = sent.subList(0, 1 + random.nextInt(sent.size()));
                String line = present.stream().map(FieldChoiceTest::member).collect(Collectors.joining(",", "{", "}"));
                Reading row = host.read(line).get(0);
                story.add(line + " gives " + row);
                wasSeen |= present.contains(field);
                if (wasSeen) {
                    assertEquals(present.contains(field) ? value(field) : "", column(row, target), story::toString);
                    assertEquals(present.size(), countValues(row), story::toString);
                }
            }
        }
    }

    private static String value(String name) {
        return NAMES.indexOf(name) + ".5";
    }

    private static String member(String name) {
        return '`' + name.replace(".", "`:{`") + "`:" + value(name) + (name.contains(".") ? "}" : "");
    }

    private static long countValues(Reading row) {
        List<String> main = List.of(row.temperature(), row.humidity(), row.pressure());
        return row.further().size() + main.stream().filter(value -> !value.isEmpty()).count();
    }

    private static String column(Reading row, String target) {
        return switch (target) {
            case "humidity" -> row.humidity();
            case "pressure_hpa" -> row.pressure();
            case "co2_ppm" -> row.further().getOrDefault(target, "");
            default -> row.temperature();
        };
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "map=temperature_2_c:temperature_c|{`temperature_C`:13.25,`temperature_2_C`:1.75} {`temperature_C`:13}|1.75 -",
        "map=temperature_2_c:temperature_f|{`temperature_C`:13.25,`temperature_2_C`:41}|5.00",
        "map=bed_temperature:temperature_c|{`temperature`:12.25,`bed_temperature`:2.25} {`temperature`:12.75}|2.25 -",
        "map=bed:temperature_c|{`bed`:null,`battery`:1} {`temperature`:12.75}|- -",
        "map=bed:ambient_temp|{`temperature`:12,`bed`:2} {`temperature`:13}|12 13",
        "map=bed:temp1|{`temperature`:12,`bed`:2}|12",
        "map=bed:temperature map=temp:ambient_temp|{`temp`:12,`bed`:2} {`temp`:13}|2 -",
        "map=old:temperature_c map=new:temperature_c|{`old`:1} {`new`:2} {`temp`:3}|1 2 -",
        "map=current_temperature:temperature_c|{`id`:1,`temp`:9,`current_temperature`:2} {`id`:2,`temp`:-19} {`id`:1,`temp`:9}|2 -19 -",
        "map=bed:temp|{`id`:1,`temperature_C`:9,`bed`:2} {`id`:2,`temp`:5,`temperature_C`:4} {`id`:2,`temp`:5,`temperature_C`:3}|2 4 3",
        "map=bed:temperature_c drop=temp|{`id`:1,`temp`:9,`bed`:2} {`id`:2,`temp`:-19} {`id`:1,`temp`:9}|2 -19 -",
        "map=bed_temp_c:temperature_c|{`temp`:41,`bed_temp`:50,`unit`:`F`} {`rssi`:1} {`temp`:41,`bed_temp`:50,`unit`:`F`}|5.00 - 5.00",
        "map=t2:bed map=bed:temperature_c|{`temp`:9,`t2`:2} {`temp`:9,`t2`:2}|9 9",
        "|{`temp_current`:-20.25} {`temp`:-19.75} {`temp`:-6.25}|-20.25 -19.75 -6.25",
        "|{`temp_current`:2} {`temp`:9} {`temp_current`:3} {`temp`:9} {`temp_current`:4}|2 9 3 - 4",
        "|{`temp_current`:2} {`temp`:9,`box_temp`:7} {`temp`:9,`temp_current`:3} {`temp`:9}|2 9 3 -",
        "|{`a`:{`temp_current`:2}} {`a`:{`temp`:9}} {`a`:{`temp_current`:3}} {`a`:{`temp`:9}}|2 9 3 -",
        "|{`temperature`:9,`temp_current`:2} {`temperature`:9} {`temp`:-19}|2 - -19",
        "|{`temperature`:null,`temp_current`:2} {`temperature`:9}|2 -",
        "|{`temp_current`:2} {`relay`:{`temp`:40}} {`temp_current`:3}|2 - 3",
        "only=temperature_c|{`temperature`:9,`temp_current`:2} {`temperature`:9}|2 -"})
    void restartsDoNotChangeWhichFieldIsTheTemperature(String given, String text, String expected) {
        String[] options = given == null ? new String[0] : given.split(" ");
        String[] lines = text.split(" ");
        for (int restarts = 0; restarts < 1 << lines.length; restarts++) {
            ParserHost host = new ParserHost(options);
            StringJoiner temperatures = new StringJoiner(" ");
            for (int i = 0; i < lines.length; i++) {
                if ((restarts >> i & 1) == 1) {
                    host.restart(options);
                }
                temperatures.add(host.temperature(lines[i]));
            }
            assertEquals(expected, temperatures.toString(), "restarts " + Integer.toBinaryString(restarts));
            assertEquals(host.seen(SeenFields.SUBSTITUTES + "temperature_c").size(), host.doubts().size());
        }
    }

    @Test
    void mappingAKnownFieldToAColumnKeepsOtherFieldsOutUntilTheOptionIsRemoved() {
        ParserHost host = new ParserHost();
        assertEquals("12", host.temperature("{`temp`:12,`bed`:2}"));
        host.restart("map=bed:temperature_c");
        assertEquals("-", host.temperature("{`temp`:12}"));
        host.restart();
        assertEquals("12", host.temperature("{`temp`:12,`bed`:2}"));
    }

    @Test
    void mappingTheCurrentTemperatureFieldExplicitlyKeepsOtherFieldsOutOfItsColumn() {
        ParserHost host = new ParserHost();
        assertEquals("2", host.temperature("{`box_temp`:2}"));
        host.restart("map=box_temp:temperature_c");
        assertEquals("-", host.temperature("{`temp`:12}"));
    }

    @Test
    void theLogbookListsMappedFieldsFromTheirFirstValueUntilTheOptionIsRemoved() {
        ParserHost host = new ParserHost("map=bed:temperature_c");
        host.read("{`bed`:``,`battery`:1}");
        assertEquals(List.of(), host.seen(SeenFields.MAPPED + "temperature_c"));
        host.read("{`bed`:2}");
        assertEquals(List.of("bed"), host.seen(SeenFields.MAPPED + "temperature_c"));
        host.restart();
        host.read("{`temp`:12}");
        assertEquals(List.of(), host.seen(SeenFields.MAPPED + "temperature_c"));
        assertEquals(List.of(), host.seen(SeenFields.MAPPED + SeenFields.EXTRA));
    }

    @Test
    void logbookListsAFallbackTemperatureFieldUntilTheOriginalFieldReturns() {
        ParserHost host = new ParserHost();
        host.read("{`temp_current`:2}");
        host.read("{`temp`:9}");
        assertEquals(List.of("temp"), host.seen(SeenFields.SUBSTITUTES + "temperature_c"));
        host.read("{`temp_current`:2}");
        assertEquals(List.of(), host.seen(SeenFields.SUBSTITUTES + "temperature_c"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"drop=battery", "drop=temp", "only=temperature_c", "map=temp_current:temperature_c"})
    void messageWithOnlyASetPointAfterAnUpgradeRecordsNoTemperatureAndRaisesAFinding(String option) {
        ParserHost host = new ParserHost(option);
        assertEquals("2", host.temperature("{`temp`:9,`temp_current`:2}"));
        host.upgradeWithout("fields", option);
        assertEquals("-", host.temperature("{`temp`:9}"));
        assertEquals(1, host.doubts().size());
    }

    @Test
    void mapOptionPutsTyrePressureIntoTheMainPressureColumn() {
        assertEquals("990", new ParserHost("map=p:pressure_hpa").read("{`type`:`TPMS`,`p`:990}").get(0).pressure());
    }

    @Test
    void fieldDisplacedToANumberedColumnCanBeRenamedWithASecondMap() {
        ParserHost host = new ParserHost("map=bed:temperature_c", "map=temperature_c_2:housing_c");
        assertEquals(Map.of("housing_c", "9"), host.read("{`bed`:2,`temperature_C`:9}").get(0).further());
    }

    @Test
    void fahrenheitFieldMappedToAnExtraColumnIsStoredThereInCelsius() {
        ParserHost host = new ParserHost("map=bed_temp:soil_c");
        assertEquals(Map.of("soil_c", "5.00"), host.read("{`bed_temp`:41,`unit`:`F`}").get(0).further());
    }

    @Test
    void fiveMessagesWithOnlyASetPointRaiseAFindingUntilTheMeasuredTemperatureReturns() {
        ParserHost host = new ParserHost();
        for (int round = 0; round < 2; round++) {
            assertEquals("2", host.temperature("{`temp`:9,`temp_current`:2}"));
            for (int line = 0; line < 5; line++) {
                assertEquals(List.of(), host.doubts());
                assertEquals("-", host.temperature("{`temp`:14}"));
            }
            assertEquals(List.of("temp"), host.doubts().get(0).candidates());
            assertThat(host.doubts().get(0).remedy()).contains(" own:map=temp:temperature ");
        }
        host.restart("own:map=temp:temperature");
        assertEquals("14", host.temperature("{`temp`:14}"));
        assertEquals("-", host.temperature("{`temp_current`:2}"));
        assertEquals(List.of(), host.doubts());
    }

    /** Sends a list whose items are written as a label and a minute, such as {@code warm3}. Returns the sensor of each row. */
    private static String sensors(ParserHost host, String items) {
        StringJoiner list = new StringJoiner(",", "{`readings`:[", "]}");
        for (String item : items.split(" ")) {
            list.add(item.replaceFirst("(.*)(\\d)", "{`ts`:`2026-03-01T05:0$2:00Z`,`temp`:4,`label`:`$1`}"));
        }
        return host.read(list.toString()).stream().map(Reading::sensor).collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void listOfReadingsWithStatusLabelsIsRecordedUnderOneSensor(boolean restarts) {
        ParserHost host = new ParserHost();
        assertEquals("own own own", sensors(host, "normal1 normal2 warm3"));
        if (restarts) {
            host.restart();
        }
        assertEquals("own", sensors(host, "warm4"));
        assertEquals("own own", sensors(host, "warm5 normal6"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"front1 rear2", "front1 rear1 front2 rear3", "front1"})
    void labelledProbesBecomeSeparateSensorsAlsoAfterARestart(String first) {
        ParserHost host = new ParserHost();
        assertEquals(first.replaceAll("\\d", ""), sensors(host, first));
        assertEquals("front rear front", sensors(host, "front4 rear5 front6"));
        host.restart();
        assertEquals("side side", sensors(host, "side7 side8"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"drop=label", "drop=readings_label"})
    void droppingTheLabelFieldRecordsAllItemsUnderOneSensorAgain(String option) {
        ParserHost host = new ParserHost();
        assertEquals("normal warm", sensors(host, "normal1 warm2"));
        host.restart(option);
        assertEquals("own own", sensors(host, "normal3 warm4"));
    }

    @Test
    void sensorIdDerivedFromALabelIsKeptAfterAnUpgrade() {
        ParserHost host = new ParserHost();
        assertEquals("normal", sensors(host, "normal1"));
        host.upgradeWithout("kind of label in 'readings'");
        assertEquals("normal normal", sensors(host, "normal2 normal3"));
    }

    @Test
    void probesKeepTheirIdsAfterTheSenderReportsItsOwnTemperature() {
        ParserHost host = new ParserHost();
        assertEquals("front rear", sensors(host, "front1 rear1"));
        host.read("{`temp`:20}");
        host.restart();
        assertEquals("front rear", sensors(host, "front2 rear2"));
    }

    @Test
    void statusLabelsBesideATopLevelValueCreateNoExtraSensors() {
        String line = "{`temp`:5,`readings`:[{`ts`:1772344000,`temp`:4,`label`:`ok`},{`ts`:1772344060,`temp`:5,`label`:`ok`}]}";
        assertEquals(List.of("own"), new ParserHost().read(line).stream().map(Reading::sensor).toList());
    }
}
