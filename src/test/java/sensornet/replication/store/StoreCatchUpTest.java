package sensornet.replication.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.replication.store.StoreFixture.A;
import static sensornet.replication.store.StoreFixture.B;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.model.Entries;
import sensornet.model.Run;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.journal.Journal;
import sensornet.replication.store.journal.SealedPart;

/** During a catch-up, the store keeps more runs in memory than otherwise. */
class StoreCatchUpTest {
    private static final long SEED = Long.getLong("store.seed", 1);
    private static final int CHUNK = 8_192;

    private final List<Run> runs = new ArrayList<>();

    @Test
    void fetchedChunkStaysInMemoryUntilItsRowsAreWritten() throws IOException {
        StoreFixture fixture = emptyStore();
        appendChunk(fixture, true);
        assertTrue(isInMemory(fixture, 1));
        deliver(fixture, 100);
        assertFalse(isInMemory(fixture, 100));
        assertTrue(isInMemory(fixture, 101));
    }

    @Test
    void asManyLiveRunsDoNotStayInMemory() throws IOException {
        StoreFixture fixture = emptyStore();
        appendChunk(fixture, false);
        assertFalse(isInMemory(fixture, 1));
    }

    @Test
    @Tag("long")
    void fetchedAndLiveEntriesGiveTheSameFiles() throws IOException {
        StoreFixture fetched = withRandomHistory(true);
        StoreFixture live = withRandomHistory(false);
        assertEquals(live.actualCsv(), fetched.actualCsv(), "seed " + SEED);
        assertEquals(live.text(Journal.NAME), fetched.text(Journal.NAME), "seed " + SEED);
    }

    /** Every third chunk is partly cut and replaced, as in a merge. */
    private static StoreFixture withRandomHistory(boolean fetched) throws IOException {
        StoreFixture fixture = emptyStore();
        Random random = new Random(SEED);
        long last = 0;
        for (int chunk = 1; chunk <= 7; chunk++) {
            long before = last;
            for (int left = CHUNK - random.nextInt(CHUNK / 4); left > 0; left--) {
                last++;
                Run run = StoreFixture.run(A, last, StoreFixture.payload("s" + random.nextInt(3), random.nextInt(1_000)));
                fixture.execute(new StoreOp.Append(new Entries(last, run), fetched));
            }
            deliver(fixture, before + random.nextInt(CHUNK / 8));
            if (chunk % 3 == 0) {
                last -= random.nextInt(CHUNK / 2);
                fixture.execute(new StoreOp.Cut(last, null));
            }
        }
        deliver(fixture, last);
        return fixture;
    }

    private static StoreFixture emptyStore() throws IOException {
        StoreFixture fixture = new StoreFixture(new MemoryDisk(), SealedPart.SIZE);
        fixture.execute(new StoreOp.Mark(StoreFixture.mark(1, 1)));
        return fixture;
    }

    private void appendChunk(StoreFixture fixture, boolean fetched) throws IOException {
        for (int i = 0; i < CHUNK; i++) {
            runs.add(StoreFixture.run(i % 2 == 0 ? A : B, i / 2 + 1, i / 2 + 1));
            fixture.execute(new StoreOp.Append(new Entries(i + 1, runs.get(i)), fetched));
        }
    }

    private static void deliver(StoreFixture fixture, long upTo) throws IOException {
        fixture.execute(new StoreOp.Commit(upTo));
        fixture.store.sync();
        while (fixture.store.deliveredUpTo() < upTo) {
            fixture.store.deliverRows(CHUNK / 3);
        }
    }

    /** A run that is read from the file is a new object. */
    private boolean isInMemory(StoreFixture fixture, int sequence) throws IOException {
        return fixture.read(sequence, sequence).stream()
                .anyMatch(record -> record instanceof Entries entries && entries.run() == runs.get(sequence - 1));
    }
}
