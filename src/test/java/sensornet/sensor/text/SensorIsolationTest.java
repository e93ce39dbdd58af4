package sensornet.sensor.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.FullTier;
import sensornet.sensor.source.Reading;

/** The columns and values of a sensor with an explicit id never depend on another sensor's options or messages. */
@FullTier
class SensorIsolationTest {
    /** A slash stands for an inner object, and a point is part of the key. */
    private static final List<String> NAMES = List.of("temperature", "temperature_C", "temperature_c", "temp", "temp_f", "t1", "t2", "bed",
            "temp_current", "Box temp", "Bed temp", "humidity", "humidity_pct", "pressure_hpa", "co2_ppm", "CO2 (ppm)", "door", "contact",
            "bat", "bat_v", "room", "probe", "sn", "unit", "value", "type", "bme/temperature", "bme.temperature", "bme_temperature");
    private static final List<String> TARGETS = List.of("temperature_c", "temperature_c", "temperature_f", "temp", "humidity", "co2_ppm",
            "door", "bed");
    private static final List<String> VALUES = List.of("-20.5", "23", "4.25", "1", "12345678", "null", "`F`", "`3.2 V`", "`open`");

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("long")
    void readingsDoNotDependOnAnotherSensorsOptionsOrMessages(boolean isIdInPath) {
        int seeds = Integer.getInteger("isolation.seeds", 600);
        for (int seed = 0; seed < seeds; seed++) {
            Random random = new Random(seed);
            List<String> names = some(NAMES, 6, random);
            String[] own = options("shed", names, random);
            String[] all = Stream.concat(Stream.of(own), Stream.of(options("other", names, random))).toArray(String[]::new);
            ParserHost alone = new ParserHost(own);
            ParserHost together = new ParserHost(all);
            StringJoiner story = new StringJoiner("\n", "seed " + seed + ", " + List.of(all) + '\n', "");
            for (int step = 0; step < 8; step++) {
                if (random.nextInt(8) == 0) {
                    alone.restart(own);
                    together.restart(all);
                    story.add("restart");
                }
                String foreign = members(names, random);
                String members = members(names, random);
                story.add("other: " + foreign).add("shed: " + members);
                send(together, "other", random.nextBoolean(), foreign);
                assertEquals(send(alone, "shed", isIdInPath, members), send(together, "shed", isIdInPath, members), story::toString);
            }
        }
    }

    private static List<String> some(List<String> all, int most, Random random) {
        List<String> shuffled = new ArrayList<>(all);
        Collections.shuffle(shuffled, random);
        return shuffled.subList(0, 1 + random.nextInt(Math.min(most, all.size())));
    }

    private static String any(List<String> all, Random random) {
        return all.get(random.nextInt(all.size()));
    }

    private static String[] options(String sensor, List<String> names, Random random) {
        List<String> options = new ArrayList<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            String target = any(TARGETS, random);
            options.add(sensor + (random.nextInt(8) == 0 ? ":drop=" + target : ":map=" + any(names, random) + ':' + target));
        }
        return options.toArray(String[]::new);
    }

    private static String members(List<String> names, Random random) {
        StringJoiner members = new StringJoiner(",");
        for (String name : some(names, names.size(), random)) {
            members.add('`' + name.replace("/", "`:{`") + "`:" + any(VALUES, random) + (name.contains("/") ? "}" : ""));
        }
        return members.toString();
    }

    private static List<Reading> send(ParserHost host, String sensor, boolean isIdInPath, String members) {
        return isIdInPath ? host.post(sensor, '{' + members + '}') : host.post(null, "{`sensor_id`:`" + sensor + "`," + members + '}');
    }

    @Test
    void mappingTwoFieldsOfOneSensorToTheSameColumnDoesNotAffectOtherSensors() {
        ParserHost host = new ParserHost("bed:map=t1:temperature_c", "bed:map=t2:temperature_c", "shed:map=t2:temperature_f");
        assertEquals(Map.of("temperature_c_2", "2"), host.post("bed", "{`t1`:1,`t2`:2}").get(0).further());
        assertEquals("-5.00", host.post("shed", "{`t2`:23}").get(0).temperature());
        assertEquals("-20.5", host.post("freezer", "{`temp`:-20.5,`t2`:2}").get(0).temperature());
    }

    @Test
    void numberedColumnForAClashingFieldNameAppliesOnlyToThatSensor() {
        ParserHost host = new ParserHost();
        host.post("lab", "{`co2_ppm`:1,`CO2 (ppm)`:2}");
        assertEquals(Map.of("co2_ppm_2", "3"), host.post("lab", "{`CO2 (ppm)`:3}").get(0).further());
        assertEquals(Map.of("co2_ppm", "4"), host.post("shed", "{`CO2 (ppm)`:4}").get(0).further());
    }

    @Test
    void timeColumnIsDetectedSeparatelyForEachSensorId() {
        ParserHost host = new ParserHost();
        host.post(null, "sensor_id,temp,on_time");
        assertEquals("2026-01-01T00:00:00Z", host.read("logger,4,1767225600").get(0).timestamp());
        assertEquals("2026-01-01T00:01:00Z", host.read("shed,4,1767225660").get(0).timestamp());
        assertEquals(1, host.logged("taken for the time").size());
        assertEquals(Map.of("on_time", "20"), host.read("fan,4,20").get(0).further());
        assertEquals(Map.of("on_time", "35"), host.post(null, "{`sensor_id`:`pump`,`on_time`:35}").get(0).further());
        assertEquals("2026-01-01T00:02:00Z", host.post(null, "{`sensor_id`:`shed`,`temp`:4,`on_time`:1767225720}").get(0).timestamp());
    }

    @Test
    void theTimeColumnOfATableWithoutIdsIsNotAlsoRecordedAsAValue() {
        ParserHost host = new ParserHost();
        host.post(null, "temp,on_time");
        Reading row = host.read("4,1767225600").get(0);
        assertEquals("2026-01-01T00:00:00Z", row.timestamp());
        assertEquals(Map.of(), row.further());
    }

    @Test
    void fieldUsedAsTheTimeOfOneDeviceStaysAValueForAnother() {
        ParserHost host = new ParserHost();
        host.post("logger", "temp,on_time");
        assertEquals("2026-01-01T00:00:00Z", host.read("4,1767225600").get(0).timestamp());
        assertEquals(Map.of("on_time", "35"), host.post("pump", "{`on_time`:35}").get(0).further());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "|`sensor_id`:`board`,`room`:21.5|`room`:`pantry`|pantry", "|`room`:21.5|`room`:`pantry`|pantry",
        "|`device`:`board`,`room`:21.5|`room`:101|101", "board|`room`:21.5|`room`:101|101", "|`probe`:21.5|`probe`:`7`|7",
        "|`model`:`esp`,`room`:21.5|`model`:`esp`,`room`:`pantry`|pantry",
        "|`id`:7,`sn`:`12`|`sn`:`AB123456`|AB123456"})
    void fieldIsStillUsedInASensorIdAfterAnotherDeviceSentItAsAMeasurement(String path, String measuring, String named, String name) {
        ParserHost host = new ParserHost();
        host.post(path, "{`temp`:-20.5," + measuring + "}");
        String message = "{`temp`:4," + named + "}";
        assertEquals(new ParserHost().read(message), host.post(null, message));
        assertEquals(name, host.read(message).get(0).sensor().replaceFirst(".*-", ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"''|21", "''|null", "''|`nan`", "''|`ERR`", "`device`:`board`,|`unplugged`",
        "`location`:`attic`,|21"})
    void deviceWithAMeasurementNamedRoomKeepsItsSensorId(String id, String later) {
        ParserHost host = new ParserHost();
        String sensor = host.read("{" + id + "`temp`:-20,`room`:21.5}").get(0).sensor();
        host.read("{`room`:`pantry`,`temp`:12}");
        assertEquals(sensor, host.read("{" + id + "`temp`:-20,`room`:" + later + "}").get(0).sensor());
    }
}
