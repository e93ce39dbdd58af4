package sensornet.sensor.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.FullTier;
import sensornet.domain.choice.FirstChoices;
import sensornet.domain.choice.SeenFields;
import sensornet.replication.logbook.Edit;

/** Tests what the owner is told when a field takes the place of another one, or when a {@code map} finds no field. */
@FullTier
class ReplacedFieldTest {
    private static final String NO_MATCH = "matched no field";

    /** Reads the lines, and returns the number of doubts after each. The word "restart" restarts the host. */
    private static String doubtsAfter(ParserHost host, String lines, String... options) {
        StringBuilder counts = new StringBuilder();
        for (String line : lines.split(" ")) {
            if (line.equals("restart")) {
                host.restart(options);
            } else {
                host.read('{' + line.replaceAll("(\\w+):", "`$1`:") + '}');
                counts.append(host.doubts().size());
            }
        }
        return counts.toString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "temp_current:9 temp:4 temp:4 temp_current:9 temp:4|01100",
        "temp_current:9 temp:4 temp:4,temp_current:9|010",
        "temp_current:9 temp:4 temp:4 battery:1 temp:4 temp:4 temp:4 temp:4 restart temp:4|011111000",
        "temp_current:9 restart temp:4 restart temp:4 restart temp_current:9|0110",
        "temp_current:9 temp:4 temp:4 temp:4 temp:4 temperature:4 temperature:4|0111111",
        "current_humidity:40 humidity:55 current_humidity:41|010",
        "temp:4 temp:4|00"})
    void substituteFieldRaisesAFindingUntilTheOriginalReturnsOrFiveMessagesPass(String lines, String doubts) {
        assertEquals(doubts, doubtsAfter(new ParserHost(), lines));
    }

    @ParameterizedTest
    @CsvSource({"temp_current,9,own:map=temp_current:temperature", "temp_f_current,48.2,own:map=temp_f_current:temperature_f"})
    void suggestedMapOptionKeepsASetPointOutOfTheTemperatureColumn(String field, String value, String remedy) {
        ParserHost host = new ParserHost();
        String measured = "{`" + field + "`:" + value + '}';
        String temperature = host.temperature(measured);
        assertEquals("4", host.temperature("{`temp`:4}"));
        assertEquals(List.of(remedy), host.remedies());
        host.restart(remedy);
        assertEquals("-", host.temperature("{`temp`:4}"));
        assertEquals(temperature, host.temperature(measured));
        assertEquals(List.of(), host.doubts());
    }

    @Test
    void substituteFieldStoredByAnEarlierReleaseRaisesNoFinding() {
        ParserHost host = new ParserHost();
        host.read("{`temp_current`:9}");
        host.logbook().append("", Edit.put(FirstChoices.KIND, "own fields", Map.of(SeenFields.SUBSTITUTES + "temperature_c", "temp")));
        assertEquals("00", doubtsAfter(host, "restart temp:4 temp:4"));
    }

    @Test
    void longSetPointListStoredByAnEarlierReleaseIsNotTruncated() {
        List<String> names = IntStream.range(10, 99).mapToObj(i -> "field_" + i).toList();
        ParserHost host = new ParserHost();
        host.logbook().append("", Edit.put(FirstChoices.KIND, "own fields", Map.of(SeenFields.SET_POINTS, String.join(" ", names))));
        assertEquals("01", doubtsAfter(host, "temp_current:9 temp:4"));
        assertEquals(names, host.seen(SeenFields.SET_POINTS));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "map=contact:door|contact:0 door:1 door:1 door:1 battery:1 door:1 door:1 door:1 contact:0 door:1|0000001100",
        "map=contact:door|contact:0 restart door:1 door:1 door:1 door:1 door:1|000001",
        "map=contact:door|contact:0 door:1 door:1 door:1 door:1 contact:0 door:1|0000000",
        "map=contact:door|door:1,contact:0 restart door:1 door:1 door:1 door:1 door:1|000000",
        "map=contact:door|contact:0 contact:``,door:1 door:1 door:1 door:1 door:1|000001",
        "map=contact:door|door:1 door:1 door:1 door:1 door:1|00000",
        "map=contact:door map=door_2:lid|contact:0 door:1 door:1 door:1 door:1 door:1|000000",
        "map=contact:door drop=door_2|contact:0 door:1 door:1 door:1 door:1 door:1|000000",
        "map=x:temperature_c|x:0 temperature_c:1 temperature_c:1 temperature_c:1 temperature_c:1 temperature_c:1|000000"})
    void fieldNamedLikeAMapTargetRaisesAFindingAfterFiveMessagesWithoutTheMappedField(String given, String lines, String doubts) {
        String[] options = given.split(" ");
        assertEquals(doubts, doubtsAfter(new ParserHost(options), lines, options));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void suggestedMapOptionGivesANewDoorContactTheDoorColumn(boolean keepsEarlierMap) {
        ParserHost host = new ParserHost("map=contact:door");
        doubtsAfter(host, "contact:0 door:1 door:1 door:1 door:1 door:1");
        assertEquals(List.of("own:map=door:door"), host.remedies());
        host.restart(keepsEarlierMap ? "map=contact:door" : "map=other:field", "own:map=door:door");
        assertEquals(Map.of("door", "1"), host.read("{`door`:`open`}").get(0).further());
        assertEquals("00000", doubtsAfter(host, "door:1 door:1 door:1 door:1 door:1"));
    }

    @Test
    void aMapForOneSensorThatMatchesNoFieldIsLoggedOnce() {
        ParserHost host = new ParserHost("bed:map=probe2:temperature_c", "bed:map=hum:humidity", "bed:map=contct:door");
        host.post("shed", "{`temp`:1}");
        host.post("bed", "{`temp`:12,`Probe 2`:2,`hum`:50,`door`:1}");
        host.post("bed", "{`temp`:12,`Probe 2`:2}");
        assertEquals(List.of("bed:map=probe2:temperature_c has matched no field of bed so far; it has sent temp, probe_2, hum, door",
                "bed:map=contct:door has matched no field of bed so far; it has sent temp, probe_2, hum, door"), host.logged(NO_MATCH));
    }

    @Test
    void mapThatHasMatchedOrMayServeOtherSensorsIsNotLoggedAsUnmatched() {
        String[] options = {"bed:map=x:temperature_c", "bed:map=temperature_c_2:housing_c", "map=y:humidity", "own:map=z:door"};
        ParserHost host = new ParserHost(options);
        host.post("bed", "{`x`:2,`temperature_c`:12}");
        host.restart(options[0]);
        host.post("bed", "{`battery`:90}");
        assertEquals(List.of(), host.logged(NO_MATCH));
    }
}
