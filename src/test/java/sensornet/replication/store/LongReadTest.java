package sensornet.replication.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.model.Entries;
import sensornet.model.Identity;
import sensornet.model.JournalRecord;
import sensornet.model.Run;
import sensornet.model.ViewMark;
import sensornet.replication.journal.StoreOp;

/** The large pieces in which a new host copies a long record. */
class LongReadTest {
    private static final int PIECE = 1 << 20;

    @ParameterizedTest
    @Tag("long")
    @ValueSource(ints = {1, 2, 3})
    void batchedJournalReadKeepsTheSequenceNumberOriginCounterAndViewOfEachReading(int seed) throws IOException {
        StoreFixture store = new StoreFixture();
        List<JournalRecord> written = write(store, new Random(seed), 3_000, 30);
        List<JournalRecord> read = new ArrayList<>(store.read(1, PIECE));
        for (int piece = 0; piece < 4; piece++) {
            read.addAll(store.read(store.events.lastRead().next(), PIECE));
        }
        assertIterableEquals(singly(written), singly(read));
        assertTrue(read.size() < written.size() / 3, read.size() + " records");
        assertTrue(read.stream().noneMatch(each -> each instanceof Entries entries && entries.run().size() > Run.MAX_BYTES));
    }

    @Test
    void largeJournalReadReturnsACappedNumberOfReadingsInBatches() throws IOException {
        StoreFixture store = new StoreFixture();
        write(store, new Random(1), 10_000, 1);
        List<JournalRecord> read = store.read(1, PIECE);
        assertEquals(8_192, singly(read).size(), 1);
        assertTrue(read.size() < 500, read.size() + " records");
    }

    /** Now and then a view begins, the origin changes, or a counter is skipped. Both origins count on together, to look alike. */
    private static List<JournalRecord> write(StoreFixture store, Random random, int runs, int longest) throws IOException {
        List<JournalRecord> written = new ArrayList<>();
        Identity origin = StoreFixture.A;
        long sequence = 1;
        long counter = 1;
        for (int i = 0; i < runs; i++) {
            int event = i == 0 ? 0 : random.nextInt(300);
            if (event == 0) {
                ViewMark mark = StoreFixture.mark(i + 1, sequence);
                store.execute(new StoreOp.Mark(mark));
                written.add(mark);
            } else if (event == 1) {
                origin = origin.equals(StoreFixture.A) ? StoreFixture.B : StoreFixture.A;
            } else if (event == 2) {
                counter++;
            }
            Run run = StoreFixture.run(origin, counter, counter + random.nextInt(longest));
            store.append(sequence, run);
            written.add(new Entries(sequence, run));
            sequence += run.count();
            counter += run.count();
        }
        store.store.sync();
        return written;
    }

    private static List<String> singly(List<JournalRecord> records) {
        List<String> lines = new ArrayList<>();
        for (JournalRecord each : records) {
            if (each instanceof Entries entries) {
                List<String> payloads = StoreFixture.split(entries.run());
                assertEquals(payloads.size(), entries.run().count());
                for (int i = 0; i < payloads.size(); i++) {
                    lines.add(entries.first() + i + " " + entries.run().origin() + " " + (entries.run().firstN() + i) + payloads.get(i));
                }
            } else {
                lines.add(each.toString());
            }
        }
        return lines;
    }
}
