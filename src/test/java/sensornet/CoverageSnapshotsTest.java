package sensornet;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.ZoneOffset;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.alarm.AlarmWatcher;
import sensornet.alarm.Lookback;
import sensornet.alarm.MemoryReadings;
import sensornet.alarm.Now;
import sensornet.alarm.OwnHost;
import sensornet.alarm.SensorNames;
import sensornet.feed.ImportedRows;
import sensornet.logbook.MemoryLogbooks;

@Tag("long")
class CoverageSnapshotsTest {
    @Test
    void aWatcherThatHangsDoesNotHoldUpTheCaller() {
        Lookback lookback = new Lookback(new MemoryReadings(), ImportedRows.NONE, SensorNames.IDS);
        AlarmWatcher watcher = new AlarmWatcher(new MemoryLogbooks(() -> 0).host("a"), lookback, Set::of, new OwnHost(true, () -> null),
                ZoneOffset.UTC);
        CoverageSnapshots snapshots = new CoverageSnapshots(watcher, () -> new Now(0, 0));
        synchronized (watcher) {
            assertTrue(snapshots.takeWithTimeout().isEmpty());
        }
        for (int i = 0; i < 50; i++) {
            assertTrue(snapshots.takeWithTimeout().isPresent());
        }
    }
}
