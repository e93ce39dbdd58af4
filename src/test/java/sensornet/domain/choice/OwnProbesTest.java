package sensornet.domain.choice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.domain.calibration.Calibration;
import sensornet.domain.health.Finding;
import sensornet.monitor.catalog.Catalog;
import sensornet.monitor.findings.ProbeFindings;
import sensornet.monitor.query.Pace;
import sensornet.monitor.query.SensorTable.Last;
import sensornet.replication.logbook.MemoryLogbooks;

/** Host a has had the probes A and B, as a and a-2, in a group with host b. */
class OwnProbesTest {
    private static final String A = "28-00000000000a";
    private static final String B = "28-00000000000b";
    private static final String C = "28-00000000000c";

    private long now = 1_800_000_000_000L;
    private final MemoryLogbooks group = new MemoryLogbooks(() -> now);

    @BeforeEach
    void theGroupLearnsTheIds() {
        meet("a", "b");
        assertEquals(List.of("a", "a-2"), ids("a", A, B));
        now += 60_000;
    }

    private void meet(String... hosts) {
        group.view(hosts);
        group.settle();
    }

    private OwnProbes start(String host) {
        return new OwnProbes(group.host(host), Set.of(host, host + "-2", host + "-3"), () -> now);
    }

    /** Of a host whose options name these addresses, and no ids. */
    private List<String> ids(String host, String... addresses) {
        OwnProbes probes = start(host);
        List<String> ids = IntStream.range(0, addresses.length).mapToObj(i -> {
            String id = i == 0 ? host : host + "-" + (i + 1);
            return probes.idOf(new OwnProbes.Probe(addresses[i], id, id, true, false), true);
        }).toList();
        group.settle();
        return ids;
    }

    private List<String> findings() {
        group.settle();
        return ProbeFindings.of(group.host("b"), List.of(), Catalog.EMPTY, id -> true, Instant.ofEpochMilli(now)).stream()
                .map(Finding::kind).toList();
    }

    private void calibrate(String id) {
        group.host("a").append("", new Calibration(id, Optional.of(BigDecimal.ONE), Calibration.MAIN_COLUMN, Optional.empty(), "", "", now)
                .edit("calibrated"));
    }

    @Test
    void probesKeepTheirIdsAfterDataLossAndNewDevicesGetDifferentIds() {
        group.restart("a", false);
        meet("a", "b");
        assertEquals(List.of("a-2", "a"), ids("a", B, A));
        assertEquals(List.of("a-" + C, "a-2-other", "a-2"), ids("a", C, "1-0044", B));
        assertEquals(List.of(), findings());
    }

    @ParameterizedTest
    @ValueSource(longs = {0, -365 * 86_400_000L})
    void isolatedHostCorrectsWrongProbeIdsAndReportsThemAfterReconnecting(long clockError) {
        group.restart("a", false);
        meet("a");
        meet("b");
        now += clockError;
        assertEquals(List.of("a", "a-2"), ids("a", B, C));
        now -= clockError;
        meet("a", "b");
        assertEquals(List.of("a-2", "a-" + C), ids("a", B, C));
        assertEquals(List.of("probe_mistaken", "probe_mistaken"), findings());
        now += 26 * 3_600_000;
        assertEquals(List.of("a-2", "a-" + C, "a"), ids("a", B, C, A));
        assertEquals(List.of(), findings());
    }

    @Test
    void probeMovedToAnotherHostKeepsItsIdAndItsReplacementGetsANewId() {
        assertEquals(List.of("a"), ids("b", A));
        start("a").idOf(new OwnProbes.Probe(A, "a", "a", true, false), false);
        assertEquals("a-" + C, start("a").idOf(new OwnProbes.Probe(C, "a", "a", true, true), true));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void probeTakingOverACalibratedIdRaisesAFindingUntilRecalibrated(boolean isWritten) {
        calibrate("a");
        OwnProbes probes = new OwnProbes(group.host("a"), isWritten ? Set.of() : Set.of("a"), () -> now);
        assertEquals("a", probes.idOf(new OwnProbes.Probe(C, "a", "a", true, !isWritten), true));
        assertEquals(List.of("probe_calibration"), findings());
        calibrate("a");
        assertEquals(List.of("b"), ids("b", A));
        assertEquals(List.of(), findings());
    }

    @Test
    void hostClaimsNoProbeIdBeforeItJoinsItsGroup() {
        group.restart("a", false);
        start("a").idOf(new OwnProbes.Probe(C, "a", "a", true, false), true);
        assertEquals(List.of(), group.host("a").all(ProbeClaim.KIND));
    }

    @Test
    void onlyANewProbeOnTheSameHostIsSuggestedToReplaceASilentOne() {
        assertEquals(List.of("b"), ids("b", C));
        assertEquals(List.of("a-28-00000000000d"), ids("a", "28-00000000000d"));
        List<Last> speaking = Stream.of("b", "a-28-00000000000d").map(id -> new Last(id, 1, "", List.of(), "", new Pace(now, 60_000)))
                .toList();
        assertEquals(List.of("a-28-00000000000d"), ProbeFindings.of(group.host("b"), speaking, Catalog.EMPTY, "a"::equals,
                Instant.ofEpochMilli(now)).stream().map(Finding::subject).toList());
    }

    @Test
    void replacementIsSuggestedForAProbeThatFailedAfterOneReading() {
        assertEquals(List.of("a-" + C), ids("a", C));
        List<Last> sensors = List.of(new Last("a", 1, "", List.of(), "", new Pace(now - 3_600_000, -1)),
                new Last("a-" + C, 3, "", List.of(), "", new Pace(now, 60_000)));
        assertEquals(List.of("a-" + C), ProbeFindings.of(group.host("b"), sensors, Catalog.EMPTY, "a"::equals, Instant.ofEpochMilli(now))
                .stream().map(Finding::subject).toList());
    }

    @Test
    void repeatedConflictingClaimsToAnIdWriteFewLogbookEvents() {
        OwnProbes one = start("a");
        OwnProbes other = start("b");
        for (int i = 0; i < 100; i++) {
            one.idOf(new OwnProbes.Probe(A, "x", "x", true, false), true);
            group.settle();
            other.idOf(new OwnProbes.Probe(C, "x", "x", true, false), true);
            ids("a", B);
        }
        AtomicInteger events = new AtomicInteger();
        group.host("a").history(event -> events.incrementAndGet() > 0);
        assertTrue(events.get() < 20, events + " events");
    }
}
