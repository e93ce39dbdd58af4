package sensornet.replication.store.csv;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import sensornet.replication.store.MemoryDisk;
import sensornet.replication.store.StoreFixture;

/** A large file of the archive is appended to, and not copied. */
class MonthFileTest {
    private static final String MONTH = "2026-01/s1.csv.gz";
    private final MemoryDisk data = new MemoryDisk();
    private MemoryDisk archive = new MemoryDisk();

    private static String rows(int from, int to) {
        StringBuilder text = new StringBuilder(StoreFixture.HEADER);
        for (int n = from; n <= to; n++) {
            text.append(n).append(",2026-01-01T00:00:00Z,s1,").append(new Random(n).nextLong()).append(",,\n");
        }
        return text.toString();
    }

    private long add(int from, int to) throws IOException {
        data.put("s1.csv", rows(from, to).getBytes(StandardCharsets.US_ASCII));
        return new LeavingRows(data, archive, to).add("s1.csv");
    }

    private String archived() throws IOException {
        try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(archive.content(MONTH)))) {
            return new String(in.readAllBytes(), StandardCharsets.US_ASCII);
        }
    }

    @Test
    void onlyNewRowsAreAppendedToAnExistingArchiveFile() throws IOException {
        add(1, 1_500);
        byte[] before = archive.content(MONTH);
        archive.fillUp(before.length / 4);
        assertEquals(50, add(1_400, 1_550));
        assertEquals(0, add(1_400, 1_550));
        assertArrayEquals(before, Arrays.copyOf(archive.content(MONTH), before.length));
        assertEquals(rows(1, 1_550), archived());
        assertEquals(List.of(MONTH), archive.list());
    }

    @Test
    void rowsOlderThanTheArchivedOnesAreInsertedInOrder() throws IOException {
        add(101, 1_500);
        assertEquals(200, add(1, 1_600));
        assertEquals(rows(1, 1_600), archived());
    }

    @Test
    void crashAtAnyStepOfAnArchiveAppendIsRepairedByTheNextAppend() throws IOException {
        boolean finished = false;
        for (int steps = 0; !finished && steps < 100; steps++) {
            archive = new MemoryDisk();
            add(1, 1_500);
            archive.stopAfter(steps);
            try {
                add(1_501, 1_600);
                finished = true;
            } catch (IOException e) {
                assertEquals("stopped", e.getMessage());
            }
            archive.crash(new Random(steps), MemoryDisk.Loss.UNFORCED);
            add(1_501, 1_700);
            assertEquals(rows(1, 1_700), archived(), steps + " steps");
        }
        assertTrue(finished);
    }
}
