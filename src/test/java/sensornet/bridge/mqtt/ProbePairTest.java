package sensornet.bridge.mqtt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.bridge.common.TargetFailure;
import sensornet.feed.TestRecord;
import sensornet.monitor.catalog.Catalog;

/** Tests which probe feeds which Home Assistant entity over time. The probes a, b and c share a name, and report once a minute. */
class ProbePairTest {
    private static final Topics TOPICS = new Topics("t");
    private static final long MINUTE = 60_000;

    private Catalog catalog = new Catalog(new TreeMap<>(Map.of("a", "Freezer", "b", "Freezer", "c", "Freezer")), List.of(),
            List.of());
    private final List<Publication> sent = new ArrayList<>();
    private final Map<String, Publication> retained = new HashMap<>();
    private long now = Instant.parse("2026-06-01T00:00:00Z").toEpochMilli();
    private StateTopics states = bridge();

    private StateTopics bridge() {
        List<SensorState> restored = retained.values().stream().filter(each -> each.topic().startsWith("t/state/"))
                .map(SensorState::parse).toList();
        StateTopics fresh = new StateTopics(TOPICS, new HomeAssistant(TOPICS, () -> catalog, id -> false), restored, () -> now);
        fresh.caughtUp(true);
        return fresh;
    }

    private void send(Publication message) {
        sent.add(message);
        retained.put(message.topic(), message);
    }

    private void report(int minutes, String... probes) throws TargetFailure {
        for (int i = 0; i < minutes * probes.length; i++) {
            now += MINUTE / probes.length;
            states.offer(TestRecord.reading("1", Instant.ofEpochMilli(now).toString(), probes[i % probes.length], "1", "", ""), this::send);
            states.publish(false, this::send);
        }
    }

    /** Returns which probe each value of an entity came from, one letter for each. */
    private String sources(String entity) {
        return String.join("", sent.stream().filter(each -> each.topic().equals(TOPICS.current(entity, "temperature_c")))
                .map(each -> each.payload().replaceAll(".*sensor_id\":\"(.).*", "$1")).toList());
    }

    private List<String> entities() {
        return retained.values().stream().filter(each -> each.topic().endsWith("/config") && !each.payload().isEmpty())
                .map(each -> each.topic().replaceAll(".*/t_(.)-.*", "$1")).sorted().toList();
    }

    @Test
    void entityFollowsTheSecondProbeOnlyWhileTheFirstIsSilent() throws TargetFailure {
        report(10, "a", "b");
        sent.clear();
        report(2, "a", "b");
        report(4, "b");
        report(2, "a", "b");
        assertEquals("aabbaa", sources("a"));
        assertEquals(List.of("a", "b"), entities());
    }

    @Test
    void bridgeFailoverNeitherMixesAPairNorRemovesAnEntity() throws TargetFailure {
        report(10, "a", "b");
        sent.clear();
        states = bridge();
        report(3, "b", "a");
        assertEquals(List.of("aaa", "bbb"), List.of(sources("a"), sources("b")));
        assertThat(sent).noneMatch(each -> each.payload().isEmpty() && each.topic().matches(".*/t_[ab]-.*"));
    }

    @Test
    void replacementWithoutAnOverlapTakesOverWithItsFirstReading() throws TargetFailure {
        report(3, "a");
        report(2, "b");
        assertEquals(List.of("aaabb", ""), List.of(sources("a"), sources("b")));
    }

    @Test
    void overlapOfAReplacementLeavesNoSpareEntityEvenAfterABridgeFailover() throws TargetFailure {
        report(10, "a", "b");
        states = bridge();
        report(5, "b");
        assertEquals(List.of("a"), entities());
    }

    @Test
    void establishedPairKeepsItsSecondEntityThroughAnOutageOfUpToADay() throws TargetFailure {
        report(90, "a", "b");
        report(23 * 60, "b");
        assertEquals(List.of("a", "b"), entities());
        report(2 * 60, "b");
        assertEquals(List.of("a"), entities());
    }

    @ParameterizedTest
    @CsvSource({"a, 0", "a, 10", "b, 0", "b, 10"})
    void establishedPairKeepsItsSecondEntityIfABridgeRestartsBeforeOrDuringAnOutage(String remaining, int minutesBeforeRestart)
            throws TargetFailure {
        report(90, "a", "b");
        report(minutesBeforeRestart, remaining);
        states = bridge();
        report(23 * 60, remaining);
        assertEquals(List.of("a", "b"), entities());
        report(2 * 60, remaining);
        assertEquals(List.of("a"), entities());
    }

    @Test
    void secondProbeThatMovesToAnotherSensorAsAReplacementLeavesNoSpareEntity() throws TargetFailure {
        report(5, "b");
        report(90, "a", "c");
        catalog = new Catalog(new TreeMap<>(Map.of("a", "Freezer", "b", "Fridge", "c", "Fridge")), List.of(), List.of());
        states = bridge();
        report(5, "a", "c");
        assertEquals(List.of("a", "b"), entities());
    }

    @Test
    void replacedSecondProbeLosesItsEntity() throws TargetFailure {
        report(10, "a", "b");
        report(10, "a", "c");
        assertEquals(List.of("a", "c"), entities());
    }
}
