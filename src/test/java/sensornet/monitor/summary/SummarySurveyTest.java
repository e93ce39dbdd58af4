package sensornet.monitor.summary;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.domain.health.FindingList;
import sensornet.monitor.catalog.LiveCatalog;
import sensornet.monitor.export.RecordView;
import sensornet.monitor.query.Histories;
import sensornet.monitor.query.SensorHistory;
import sensornet.monitor.report.ReportSource;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.MemoryLogbooks;

class SummarySurveyTest {
    @TempDir
    Path dir;

    private int renames;

    @Test
    @Tag("long")
    void sensorThatIsRenamedDuringASummaryIsListedOnce() throws IOException {
        long now = Instant.parse("2025-11-02T03:00:00Z").toEpochMilli();
        Files.writeString(dir.resolve("probe.csv"), "sequence,timestamp,sensor_id,temperature_c,humidity_pct,pressure_hpa\n"
                + "1,2025-11-02T02:59:00.000Z,probe,-20.00,,\n");
        Logbook logbook = new MemoryLogbooks(() -> now - 3_600_000).host("a");
        logbook.append("anna", Edit.put("rule", "* above -15", Map.of()));
        Class<?>[] types = {Logbook.class};
        Logbook renaming = (Logbook) Proxy.newProxyInstance(getClass().getClassLoader(), types, (proxy, method, arguments) -> {
            logbook.append("anna", Edit.put("name", "probe", Map.of("name", "Freezer " + ++renames)));
            return method.invoke(logbook, arguments);
        });
        LiveCatalog catalog = LiveCatalog.following(renaming, stopped -> { }, null);
        try (SensorHistory history = Histories.of(dir)) {
            RecordView view = new RecordView(history, 1, catalog.get(), () -> { });
            ReportSource source = new ReportSource("lab", dir, view, 1, false, renaming, catalog, now, alarm -> false);
            SummaryFacts facts = new SummarySurvey(source, now - 3_600_000, now, ZoneOffset.UTC).facts(new FindingList(List.of()));
            assertEquals(1, facts.monitored().size());
        }
    }
}
