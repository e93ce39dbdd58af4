package sensornet.sensor.listen;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.FullTier;
import sensornet.domain.calibration.TemperatureOffsets;
import sensornet.domain.choice.FirstChoices;
import sensornet.replication.logbook.MemoryLogbooks;
import sensornet.sensor.source.FormerIds;
import sensornet.sensor.source.SensorOptions;

/** Tests the finding for several probes that send to one path. In a body, a {@code `} is a double quote. */
@FullTier
class SharedPathTest {
    private Instant now = Instant.parse(ListenerRig.NOW);
    private FirstChoices choices;
    private UploadParser parser;

    @BeforeEach
    void start() {
        restart();
    }

    private void restart(String... options) {
        MemoryLogbooks group = new MemoryLogbooks(() -> 0);
        choices = new FirstChoices();
        choices.follow(group.host("a"), () -> true);
        group.view("a");
        group.settle();
        SensorOptions all = new SensorOptions(ListenerRig.settings(null, options).options().all(), TemperatureOffsets.NONE, choices);
        InstantSource time = () -> now;
        parser = new UploadParser(new ListenSettings("own", 0, all, null), time.withZone(ZoneOffset.UTC), FormerIds.NONE, count -> { });
    }

    /** Posts the body a minute after the previous one, and returns the sensor of its first reading. */
    private String post(String path, String body) {
        now = now.plusSeconds(60);
        byte[] bytes = body.replace('`', '"').replace("NOW", now.toString()).getBytes(UTF_8);
        return new String(parser.text(path, bytes).payload(0), UTF_8).split("\\|")[1];
    }

    private void postRounds(int rounds, String... bodies) {
        for (int i = 0; i < rounds * bodies.length; i++) {
            assertEquals("fz", post("fz", bodies[i % bodies.length]));
        }
    }

    private static String probe(Object id, int temperature) {
        return "{`id`:`" + id + "`,`temp`:" + temperature + "}";
    }

    private boolean hasFinding() {
        return !choices.doubts().isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {"{`id`:%d,`temp`:-20};id", "{`id`:`28-%d`,`temp`:-20};id", "{`mac`:`a%d`,`co2`:600};mac",
        "{`sensor_id`:`p%d`,`temp`:-20};sensor_id", "p%d,NOW,-20,,;sensor_id", "DATA|p%d|NOW|-20||;sensor_id", "id=p%d temp=-20;id",
        "{`id`:%d,`name`:`n%<d`,`temp`:-20};id,name", "{`id`:`board`,`probe`:%d,`temp`:-20};probe",
        "{`sensor_id`:`board`,`channel`:%d,`temp`:-20};channel", "{`data`:{`id`:`p%d`,`temp`:-20}};data_id"})
    void alternatingIdsOnOnePathRaiseAFindingThatTheSuggestedDropOptionClears(String format, String keys) {
        postRounds(3, format.formatted(1), format.formatted(2));
        assertEquals(1, choices.doubts().size());
        String remedy = choices.doubts().get(0).remedy();
        assertTrue(remedy.contains(" fz:drop=" + keys + " "), remedy);
        restart("fz:drop=" + keys);
        postRounds(9, format.formatted(1), format.formatted(2));
        assertFalse(hasFinding());
    }

    @Test
    void twoProbesOnOnePathRaiseAFindingEvenIfOneProbesIdMatchesThePath() {
        postRounds(4, "fz,NOW,-20,,", "other,NOW,-4,,");
        assertTrue(hasFinding());
    }

    @ParameterizedTest
    @CsvSource({"id,a,b,true", "room,21.5,21.6,false"})
    void alternatingFormFieldRaisesAFindingIfItHoldsIdsButNotIfItHoldsMeasurements(String key, String one, String other, boolean expected) {
        for (int i = 0; i < 6; i++) {
            now = now.plusSeconds(1);
            parser.values("fz", Map.of(key, i % 2 == 0 ? one : other, "temp", "-20"));
        }
        assertEquals(expected, hasFinding());
    }

    @ParameterizedTest
    @CsvSource({"2,0,0,true", "2,1,16,true", "8,0,16,true", "2,60,16,false", "3,1,1,false", "9,-60,0,false", "50,60,0,false"})
    void numberedReadingsInOneRequestRaiseAFindingUnlessTheyLookLikeOneProbesBacklog(int count, int stepSeconds, int secondIsWarmerBy,
            boolean expected) {
        for (int batch = 0; batch < 6; batch++) {
            now = now.plusSeconds(3600);
            postRounds(1, IntStream.rangeClosed(1, count).mapToObj(id -> "{`id`:" + id + ",`time`:`" + now.plusSeconds(id * stepSeconds)
                    + "`,`temp`:" + (id == 2 ? secondIsWarmerBy : 0) + "}").toList().toString());
        }
        assertEquals(expected, hasFinding());
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 16, 256, 1000})
    void messageCounterRaisesNoFindingEvenIfItRestarts(int period) {
        for (int i = 0; i < 1000; i++) {
            postRounds(1, probe(i % period, -20 + i % 2));
            assertFalse(hasFinding());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1212", "1122"})
    void numericIdsThatRepeatWithinABacklogRaiseASharedPathFinding(String ids) {
        for (int batch = 0; batch < 4; batch++) {
            postRounds(1, IntStream.range(0, ids.length())
                    .mapToObj(i -> "{`id`:" + ids.charAt(i) + ",`time`:`" + now.plusSeconds(45L * i) + "`,`temp`:4}").toList().toString());
        }
        assertTrue(hasFinding());
    }

    @Test
    void plainLinesWithTwoIdsInOneRequestRaiseASharedPathFinding() {
        postRounds(3, "a,NOW,-20,,\nb,NOW,-4,,");
        assertTrue(hasFinding());
    }

    @Test
    void replacedProbeRaisesNoFinding() {
        for (String id : "old old spare spare old spare new new".split(" ")) {
            postRounds(1, probe(id, -20));
            assertFalse(hasFinding());
        }
    }

    @Test
    void resentBacklogRaisesNoFinding() {
        postRounds(9, "[{`id`:`f3`,`ts`:1767225600,`temp`:4},{`id`:`a9`,`ts`:1767225660,`temp`:5}]");
        assertFalse(hasFinding());
    }

    @Test
    void idsThatFillDifferentColumnsRaiseNoFinding() {
        postRounds(9, "{`id`:`a`,`temp`:4,`battery`:90,`rssi`:-60}", "{`id`:`b`,`hum`:50,`battery`:90,`rssi`:-60}");
        assertFalse(hasFinding());
    }

    @Test
    void idsThatShareOnlyACounterColumnRaiseNoFinding() {
        postRounds(9, "{`id`:`a`,`temp`:4,`count`:7}", "{`id`:`b`,`hum`:50,`count`:8}");
        assertFalse(hasFinding());
    }

    @ParameterizedTest
    @CsvSource({"2,1", "4,10"})
    void risingTemperatureInANumberedBacklogRaisesNoFinding(int count, int stepSeconds) {
        for (int first = 0; first < 6 * count; first += count) {
            postRounds(1, IntStream.range(first, first + count).mapToObj(row -> "{`id`:" + (row % count + 1)
                    + ",`ts`:" + (1767225600 + row * stepSeconds) + ",`temp`:" + (3 * row - 40) + "}").toList().toString());
            assertFalse(hasFinding());
        }
    }

    @ParameterizedTest
    @CsvSource({"600,0,false", "600,16,true", "60,0,true"})
    void numberedRowsInSeparateRequestsRaiseAFindingUnlessTheyLookLikeABacklog(int stepSeconds, int secondIsWarmerBy, boolean expected) {
        for (int row = 0; row < 12; row++) {
            postRounds(1, "{`id`:" + row % 2 + ",`ts`:" + (1767225600 + row * stepSeconds) + ",`temp`:" + row % 2 * secondIsWarmerBy + "}");
        }
        assertEquals(expected, hasFinding());
    }

    @ParameterizedTest
    @CsvSource({"room,21,22,-20,false", "probe,-18,-20,-20,false", "room,101,102,-4,true", "id,21,22,-20,true"})
    void integerFieldCountsAsAProbeIdOnlyIfNamedIdOrTheTemperaturesDiffer(String key, int one, int other, int degrees, boolean expected) {
        postRounds(9, "{`temp`:-20,`" + key + "`:" + one + "}", "{`temp`:" + degrees + ",`" + key + "`:" + other + "}");
        assertEquals(expected, hasFinding());
    }

    @Test
    void findingEndsWhenOneProbeRemains() {
        postRounds(3, probe("a", -20), probe("b", -4));
        assertTrue(hasFinding());
        postRounds(1, IntStream.range(0, 8).mapToObj(i -> probe("a", i)).toList().toString());
        assertFalse(hasFinding());
    }

    @Test
    void findingEndsWhenThePathIsNoLongerUsed() {
        postRounds(3, probe("a", -20), probe("b", -4));
        now = now.plusSeconds(300);
        assertTrue(hasFinding());
        now = now.plusSeconds(300);
        assertFalse(hasFinding());
    }

    @Test
    void findingLastsBetweenTheReadingsOfASlowProbe() {
        for (int i = 1; i < 200; i++) {
            postRounds(1, probe(i % 30 == 0 ? "slow" : "fast", -20));
            assertEquals(i >= 90, hasFinding(), "reading " + i);
        }
    }
}
