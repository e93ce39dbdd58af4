package sensornet.sensor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.FullTier;
import sensornet.domain.calibration.TemperatureOffsets;
import sensornet.domain.choice.ConnectedProbes;
import sensornet.domain.choice.ProbeClaim;
import sensornet.domain.choice.ProbeState;
import sensornet.domain.choice.ProbeUse;
import sensornet.monitor.catalog.Catalog;
import sensornet.monitor.catalog.CatalogDesk;
import sensornet.process.Await;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.MemoryLogbooks;
import sensornet.sensor.device.FakeSysfs;

@EnabledOnOs(value = OS.LINUX, disabledReason = "the stand-in for sysfs needs Linux")
@FullTier
class PeerSensorsTest {
    private static final String SERIAL = "28-0000075d1a01";

    @TempDir
    Path sysfs;
    private final MemoryLogbooks logbooks = new MemoryLogbooks(System::currentTimeMillis);
    private final Logbook logbook = logbooks.host("a");
    private final Set<String> recorded = ConcurrentHashMap.newKeySet();
    private PeerSensors sensors;

    @AfterEach
    void stop() {
        sensors.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"hwmon", "hwmon:w1_slave_temp", "hwmon:" + SERIAL, "hwmon:" + SERIAL + "/temp1", "hwmon:PATH"})
    void sensorOptionTakesOverAProbeAddedOnTheDashboardWithoutASecondReader(String option) {
        Path chip = plug();
        write(SERIAL, ProbeState.ADDED, "a");
        start(option.replace("PATH", chip.toString()));
        assertEquals(1, sensors.progress().size());
        assertEquals(List.of(), ConnectedProbes.of(logbook, "a"));
        Await.until("the option gets values", () -> recorded.contains("a"));
        sensors.update();
        assertEquals(ProbeState.NONE, ProbeUse.of(logbook, SERIAL).state());
    }

    @Test
    void hostPollsAConnectedProbeOnlyWhileTheProbeIsAssignedToThisHost() {
        plug();
        write("w1_slave_temp", ProbeState.ADDED, "a");
        write(SERIAL, ProbeState.ADDED, "b");
        start("none");
        assertEquals(List.of(SERIAL), ConnectedProbes.of(logbook, "a"));
        assertEquals(List.of(), sensors.progress());

        write(SERIAL, ProbeState.ADDED, "a");
        sensors.update();
        Await.until("it is recorded", () -> recorded.contains("added"));
        write(SERIAL, ProbeState.REMOVED, "a");
        sensors.update();
        Await.until("its thread ends",
                () -> Thread.getAllStackTraces().keySet().stream().noneMatch(thread -> thread.getName().startsWith("sensor-added")));
    }

    @Test
    void hiddenNewProbeIsUnhiddenOnceItIsReadThroughTheSensorOption() {
        plug();
        write(SERIAL, ProbeState.NEW, "a");
        new CatalogDesk(Catalog.EMPTY, Set.of("added")).hide("added", false).edits().forEach(edit -> logbook.append("owner", edit));
        start("added=hwmon:" + SERIAL);
        Await.until("the option gets values", () -> recorded.contains("added"));
        sensors.update();
        assertFalse(logbook.get("hide", "added").isPresent());
    }

    @Test
    void addedProbeGetsASerialBasedIdIfAnotherProbeHasClaimedItsId() {
        plug();
        logbook.append("", Edit.put(ProbeClaim.KIND, "added 28-00000000000f", Map.of("id", "added", "serial", "28-00000000000f")));
        write(SERIAL, ProbeState.ADDED, "a");
        start("none");
        Await.until("it is recorded", () -> !recorded.isEmpty());
        assertEquals(Set.of("a-" + SERIAL), recorded);
    }

    @ParameterizedTest
    @CsvSource({"REPLACED,a,0", "ADDED,b,0", "ADDED,a,1", "IGNORED,b,1", "REMOVED,b,1"})
    void unreadableProbeIsReportedAsSilentUnlessReplacedOrMovedToAnotherHost(ProbeState state, String host, int reported) {
        FakeSysfs.eio(plug(), "temp1_input");
        start("hwmon:" + SERIAL);
        Await.until("the read fails", () -> !sensors.silent().isEmpty());
        write(SERIAL, state, host);
        sensors.update();
        assertEquals(reported, sensors.silent().size());
    }

    private Path plug() {
        return new FakeSysfs(sysfs).hwmon(0, SERIAL, "w1_slave_temp", "temp1_input", "-20000");
    }

    private void write(String serial, ProbeState state, String host) {
        logbook.append("owner", new ProbeUse(serial, state, ProbeState.NONE, host, "added", "").edit(""));
    }

    private void start(String option) {
        logbooks.view("a");
        logbooks.settle();
        List<SensorSpec> options = SensorSpec.parseAll(List.of(option), "a");
        Sensors configured = Sensors.start(options, Duration.ofMillis(20),
                (payloads, count) -> recorded.add(new String(payloads, StandardCharsets.US_ASCII).split("\\|")[1]),
                new Sensors.World(InputStream.nullInputStream(), Clock.systemUTC(), Instant.EPOCH, sysfs), SensorOwner.none());
        sensors = new PeerSensors(logbook, options, configured, TemperatureOffsets.NONE);
        sensors.update();
    }
}
