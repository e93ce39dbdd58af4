package sensornet.replication.store;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.journal.SealedFiles;

class FloodGaugeTest {
    private long now = -5 * FloodGauge.WINDOW_NANOS;
    private final FloodGauge flood = new FloodGauge(() -> now);

    @Test
    void aSteadyStreamIsNoFloodHoweverLongItLasts() {
        for (int i = 0; i < 100; i++) {
            flood.add(FloodGauge.ENTRIES / 20);
            assertFalse(flood.putsOff(0));
            now += FloodGauge.WINDOW_NANOS / 10;
        }
    }

    @Test
    void aFloodPutsOffOnlySoMuch() {
        flood.add(FloodGauge.ENTRIES);
        assertTrue(flood.putsOff(FloodGauge.MOST_PUT_OFF - 1));
        assertFalse(flood.putsOff(FloodGauge.MOST_PUT_OFF));
    }

    @Test
    @Tag("long")
    void oldEntriesAreSealedWhenTheFloodIsOverAndNobodyCopiesThem() throws IOException {
        StoreFixture f = new StoreFixture(new MemoryDisk(), 1 << 20);
        f.execute(new StoreOp.Mark(StoreFixture.mark(1, 1)));
        for (int n = 1; n < FloodGauge.ENTRIES; n += 500) {
            f.append(n, StoreFixture.run(StoreFixture.A, n, n + 499));
        }
        f.commit(FloodGauge.ENTRIES);
        assertFalse(hasSealed(f), "in the flood");

        f.nanos += FloodGauge.WINDOW_NANOS;
        f.journalLast();
        f.finish();
        assertFalse(hasSealed(f), "while all of it is read");

        f.nanos += FloodGauge.WINDOW_NANOS;
        assertTrue(Stores.hasBacklog(f.store));
        f.finish();
        assertTrue(hasSealed(f));
    }

    private static boolean hasSealed(StoreFixture f) {
        return f.disk.list().stream().anyMatch(SealedFiles::isName);
    }
}
