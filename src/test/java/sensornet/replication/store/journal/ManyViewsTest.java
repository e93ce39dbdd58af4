package sensornet.replication.store.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.model.Entries;
import sensornet.model.Identity;
import sensornet.model.ViewId;
import sensornet.model.ViewMark;
import sensornet.replication.journal.JournalSnapshot;
import sensornet.replication.journal.JournalState;
import sensornet.replication.store.MemoryDisk;
import sensornet.replication.store.StoreFixture;
import sensornet.replication.store.disk.Bytes;

/** A group in which peers restart all the time, for decades. */
class ManyViewsTest {
    private static final int VIEWS = 100_000;

    /** Some seconds on a slow machine; when each view was compared with each, it took minutes to start and minutes to read. */
    @Test
    @Tag("long")
    void aJournalOfVeryManyViewsIsOpenedAndReadInTimeThatGrowsWithItsLength() throws IOException {
        Bytes journal = new Bytes(1 << 20);
        for (int i = 1; i <= VIEWS; i++) {
            Identity peer = new Identity("peer" + i % 20, i);
            JournalLine.mark(journal, new ViewMark(new ViewId(i, peer), i));
            JournalLine.entries(journal, new Entries(i, StoreFixture.run(peer, 1, StoreFixture.payload("s1", 1))));
        }
        MemoryDisk disk = new MemoryDisk();
        disk.put("journal", new String(journal.buf, 0, journal.size, StandardCharsets.US_ASCII)
                .getBytes(StandardCharsets.US_ASCII));
        assertTimeoutPreemptively(Duration.ofSeconds(60), () -> {
            StoreFixture f = new StoreFixture(disk);
            JournalSnapshot state = f.recovered.log();
            assertEquals(VIEWS, state.views().size());
            assertEquals(VIEWS, f.payloads(256 * 1024).size());
            JournalState log = new JournalState(state);
            for (int i = 1; i <= VIEWS; i++) {
                assertEquals(i, log.viewAt(i).epoch());
                assertEquals(i - 1, log.boundaryBelow(i));
            }
        });
    }
}
