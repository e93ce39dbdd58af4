package sensornet.replication.csvfile;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PageSumsTest {
    private static final int MEMORY = 64;
    private final byte[] content = new byte[4 << 20];
    private final Random random = new Random(1);
    private final WrittenFiles files = new WrittenFiles(Path.of("none"), () -> 0, MEMORY);
    private final PageSums sums = files.findOrCreate("a.csv");

    private PageSums.Source checked() {
        return files.checked("a.csv", sums, (at, into, offset, length) -> {
            System.arraycopy(content, (int) at, into, offset, length);
            return length;
        });
    }

    private void add(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        System.arraycopy(bytes, 0, content, (int) sums.length(), count);
        sums.add(bytes, 0, count);
    }

    @Test
    @Tag("long")
    void checksumsOfAGrowingFileDetectBitFlipsInBoundedMemory() throws IOException {
        while (sums.length() < content.length - 50_000) {
            add(random.nextBoolean() ? 1 + random.nextInt(50_000) : PageSums.PIECE - (int) (sums.length() % PageSums.PIECE));
            if (random.nextInt(4) == 0) {
                sums.truncate(Math.max(1, sums.length() - random.nextInt(30_000)), checked());
            }
            int at = random.nextInt((int) sums.length());
            byte[] rest = new byte[(int) sums.length() - at];
            assertEquals(rest.length, checked().fill(at, rest, rest.length));
            assertArrayEquals(Arrays.copyOfRange(content, at, at + rest.length), rest);
            byte before = content[at];
            content[at] ^= (byte) (1 << random.nextInt(8));
            assertThrows(DamagedFile.class, () -> checked().read(at, rest, 0, 1));
            content[at] = before;
        }
        assertTrue(sums.around(0, content.length).sums().length <= 2 * MEMORY / Integer.BYTES);
    }

    @Test
    void truncationDuringAReadIsNotReportedAsDamage() throws IOException {
        add(1_000);
        PageSums.Source overtaken = files.checked("a.csv", sums, (at, into, offset, length) -> {
            if (sums.length() == 1_000) {
                sums.truncate(500, checked());
                add(600);
            }
            System.arraycopy(content, (int) at, into, offset, length);
            return length;
        });
        assertEquals(1_100, overtaken.fill(0, new byte[2_000], 2_000));
    }

    @Test
    void readErrorMarksTheFileAsDamagedButAnInterruptDoesNot() {
        add(10);
        assertThrows(ClosedByInterruptException.class, () -> readFailing(new ClosedByInterruptException()));
        assertEquals(List.of(), files.toBeRebuilt());
        assertThrows(DamagedFile.class, () -> readFailing(new IOException("Input/output error")));
        assertEquals(List.of("a.csv"), files.toBeRebuilt());
    }

    private void readFailing(IOException e) throws IOException {
        files.checked("a.csv", sums, (at, into, offset, length) -> {
            throw e;
        }).read(0, new byte[1], 0, 1);
    }
}
