package sensornet.monitor.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.FullTier;
import sensornet.monitor.query.Pace;
import sensornet.monitor.query.SensorTable.Last;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.MemoryLogbooks;

@FullTier
class SensorProbesTest {
    private static final long MINUTE = 60_000;

    private static Last heard(String id, long minute, long everyMinutes) {
        return new Last(id, 1, "", List.of(), "", new Pace(minute * MINUTE, everyMinutes < 0 ? -1 : everyMinutes * MINUTE));
    }

    /** An interval of -1 is not known. */
    @ParameterizedTest
    @CsvSource({"3, 1, 1, false, a b", "4, 1, 1, false, b", "600, 1, 1, true, a b", "20, 10, 1, false, a b", "4, -1, 1, false, b",
        "60, -1, -1, false, a b", "61, -1, -1, false, b"})
    void probeIsOmittedFromItsSensorAfterThreeMissedReadingsUnlessMonitoredAsPartOfAPair(long silentMinutes, long every, long otherEvery,
            boolean isExpected, String probes) {
        Logbook logbook = new MemoryLogbooks(() -> 0).host("lab1");
        List.of("a", "b").forEach(id -> logbook.append("anna", Edit.put("name", id, Map.of("name", "Freezer"))));
        logbook.append("lab1", Edit.put("alarm.sensor", "a", Map.of("twin", "" + isExpected)));
        List<Last> all = List.of(heard("a", 0, every), heard("b", silentMinutes, otherEvery), heard("c", 0, 1));
        SensorProbes found = new SensorProbes(Catalog.of(logbook), all);
        assertEquals(List.of(probes.split(" ")), found.of(all.get(1)).stream().map(Last::id).toList());
        assertEquals(List.of(all.get(2)), found.of(all.get(2)));
    }
}
