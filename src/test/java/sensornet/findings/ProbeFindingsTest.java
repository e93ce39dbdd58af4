package sensornet.findings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.query.SensorTable;

class ProbeFindingsTest {
    private static final String NEW_PROBE = "probe_0000a1000044_temperature";

    /** How many findings a device has whose first probe is gone while a new one reports. */
    private static int findingsWithRulesFor(String... quantities) {
        List<String> columns = List.of("sequence", "timestamp", "sensor_id", "temperature_c", "humidity_pct", "pressure_hpa", NEW_PROBE);
        SensorTable.Last sensor = new SensorTable.Last("pantry", 1, "", columns, "1,,pantry,,,,4", null);
        return ProbeFindings.ofDevice(sensor, "pantry", () -> List.of(quantities), NEW_PROBE::equals).size();
    }

    @Test
    void aRuleForTheNewProbeEndsTheFinding() {
        assertEquals(1, findingsWithRulesFor("temperature_c"));
        assertEquals(0, findingsWithRulesFor("temperature_c", NEW_PROBE));
    }
}
