package sensornet.monitor.findings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import sensornet.domain.health.Finding;

class DiskFindingsTest {
    @Test
    void diskDamageReportsAreCombinedAndEachExpiresSeparately() {
        AtomicLong nanos = new AtomicLong();
        DiskFindings card = new DiskFindings("attic", () -> false, nanos::get);
        card.onDamage("lost rows");
        nanos.addAndGet(Duration.ofHours(24).toNanos());
        card.onDamage("repaired a file");
        assertEquals(List.of("host attic lost rows; it repaired a file"), causes(card));
        nanos.addAndGet(Duration.ofHours(24).toNanos());
        assertEquals(List.of("host attic repaired a file"), causes(card));
        nanos.addAndGet(Duration.ofHours(24).toNanos());
        assertEquals(List.of(), card.list());
    }

    private static List<String> causes(DiskFindings card) {
        return card.list().stream().map(Finding::remedy).map(remedy -> remedy.replaceFirst("; replace its SD card.*", "")).toList();
    }
}
