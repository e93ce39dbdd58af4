package sensornet.replication.store.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.replication.store.StoreFixture.A;
import static sensornet.replication.store.StoreFixture.run;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import sensornet.model.Entries;
import sensornet.model.Run;

class RecentRunsTest {
    private final RecentRuns runs = new RecentRuns();

    /** The rest has to be read from the file. */
    @Test
    void onlyWhatIsInMemoryIsFound() {
        assertEquals(-1, runs.indexOf(5));
        runs.add(new Entries(5, run(A, 1, 3)), false);
        runs.add(new Entries(8, run(A, 4, 4)), false);
        assertEquals(List.of(-1, 0, 0, 1, -1), Stream.of(4, 5, 7, 8, 9).map(runs::indexOf).toList());
    }

    @Test
    void onlyTheNewestRunsStay() {
        for (int n = 1; n <= 10_000; n++) {
            runs.add(new Entries(n, run(A, n, n)), false);
        }
        assertEquals(4_096, runs.size());
        assertEquals(-1, runs.indexOf(10_000 - 4_096));
        assertEquals(0, runs.indexOf(10_001 - 4_096));
        assertEquals(4_095, runs.indexOf(10_000));
    }

    @Test
    void fetchedRunsAboveTheUsualLimitStayUntilTheyAreReleased() {
        addFetched(10_000, 40);
        assertEquals(10_000, runs.size());
        runs.release(3_000);
        assertEquals(0, runs.indexOf(3_001));
        runs.release(10_000);
        assertEquals(4_096, runs.size());
    }

    @Test
    void firstLiveRunAfterACatchUpRestoresTheUsualLimit() {
        addFetched(10_000, 40);
        runs.add(new Entries(10_001, run(A, 10_001, 10_001)), false);
        assertEquals(4_096, runs.size());
    }

    @Test
    void fetchedRunsAreBoundedInNumberAndInBytes() {
        addFetched(100_000, 1);
        assertTrue(runs.size() <= 65_535, "runs: " + runs.size());
        runs.clear();
        addFetched(10_000, 50_000);
        assertTrue(runs.size() * 50_000L <= 8 << 20, "runs: " + runs.size());
    }

    private void addFetched(int count, int bytesEach) {
        byte[] payloads = new byte[bytesEach];
        for (int n = 1; n <= count; n++) {
            runs.add(new Entries(n, new Run(A, n, 1, payloads, false, null)), true);
        }
    }

    /** G10. If the count of bytes drifted, a peer that runs for long would keep ever more, or read every row from its file. */
    @Test
    void asManyLargeRunsStayAfterALongTimeAsAtFirst() {
        byte[] payloads = new byte[50_000];
        int atFirst = 0;
        for (int n = 1; n <= 10_000; n++) {
            runs.add(new Entries(n, new Run(A, n, 1, payloads)), false);
            atFirst = n == 1_000 ? runs.size() : atFirst;
        }
        assertTrue(atFirst > 1 && atFirst * payloads.length <= 8 << 20, "runs: " + atFirst);
        assertEquals(atFirst, runs.size());
    }
}
