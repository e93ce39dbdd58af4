package sensornet.monitor.findings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.domain.health.Finding;
import sensornet.monitor.query.SensorTable;

class ProbeFindingsTest {
    private static final String NEW_PROBE = "probe_0000a1000044_temperature";

    /** Returns the findings of a device whose first probe is gone while a new one reports. */
    private static List<Finding> findingsWithRulesFor(String... quantities) {
        List<String> columns = List.of("sequence", "timestamp", "sensor_id", "temperature_c", "humidity_pct", "pressure_hpa", NEW_PROBE);
        SensorTable.Last sensor = new SensorTable.Last("pantry", 1, "", columns, "1,,pantry,,,,4", null);
        return ProbeFindings.ofDevice(sensor, "pantry", () -> List.of(quantities), NEW_PROBE::equals);
    }

    @Test
    void findingAboutAnUnmonitoredNewProbeDisappearsOnceARuleCoversTheProbe() {
        assertEquals(1, findingsWithRulesFor("temperature_c").size());
        assertEquals(0, findingsWithRulesFor("temperature_c", NEW_PROBE).size());
    }

    @Test
    void findingForADevicesNewProbeSuggestsThePeerSetupCommand() {
        assertEquals("peer setup", findingsWithRulesFor("temperature_c").get(0).command());
    }
}
