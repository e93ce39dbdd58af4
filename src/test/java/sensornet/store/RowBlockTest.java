package sensornet.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Rows that are written in blocks, against rows that are written one by one. */
class RowBlockTest {
    /** Each {@code #} stands for a random digit. */
    private static final List<String> FORMS = List.of("DATA|s1|2026-03-01T09:5#:0#.###Z|2#.##|4#.#|10##.#", "DATA|s2|2026-03-01T09:5#:0#.###Z|2#.##|4#.#|10##.#",
            "DATA|s1|2026-03-01T09:5#Z|#||", "DATA|s1|2026-03-01T09:5#Z|#|#|###", "DATA|s1|2026-03-01T09:5#Z|##|#|###", "DATA|s1|2026-03-01T09:5#Z|||-#.##e-#",
            "DATA|s#|2026-03-01T09:5#:##Z|2#.#|4#.#|", "DATA|wide|2026-03-01T09:5#Z|2#.#|4#.#|9##|co2=###", "DATA|wide|2026-03-01T09:5#Z|2#.#|4#.#|9##",
            "DATA|s1|2026-03-01T09:5#Z|2#.#|4#.#|9##x");

    private final Random random = new Random(1);

    @Test
    void theFilesAreTheSameAsWithSingleRows() throws IOException {
        for (int round = 0; round < 300; round++) {
            List<String> payloads = payloads(round % 50 == 0 ? FORMS.size() : FORMS.size() - 1); // the last form is no reading
            long first = Math.max(1, (long) Math.pow(10, random.nextInt(13)) - random.nextInt(300));
            long from = first + random.nextInt(20);
            long to = first + payloads.size() - 1 - random.nextInt(20);
            MemoryDisk inBlocks = new MemoryDisk();
            write(inBlocks, List.of(String.join(";", payloads)), first, from, to);
            MemoryDisk single = new MemoryDisk();
            write(single, payloads, first, from, to);
            assertEquals(single.list(), inBlocks.list());
            for (String file : single.list()) {
                assertEquals(text(single, file), text(inBlocks, file), "round " + round + ", " + file);
            }
        }
    }

    @Test
    void aFileThatIsMadeAnewGetsNoBlockMeanwhile() throws IOException {
        MemoryDisk disk = new MemoryDisk();
        CsvFiles files = new CsvFiles(disk, Integer.MAX_VALUE);
        byte[] run = bytes((filled(FORMS.get(0)) + ";").repeat(30) + filled(FORMS.get(0)));
        files.watch();
        new Payloads().forEach(100, run, 0, run.length, 100, 130, files);
        files.flush();
        String before = text(disk, "s1.csv");
        files.leaveToWatch("s1.csv", new ChangedByOthers("s1.csv"));
        new Payloads().forEach(131, run, 0, run.length, 131, 161, files);
        files.flush();
        assertEquals(before, text(disk, "s1.csv"));
    }

    @Test
    void aBlockEndsWhereTheNumbersGetLonger() {
        byte[] payload = bytes(filled(FORMS.get(0)));
        Row row = new Row();
        row.read(payload, 0, payload.length);
        assertTrue(RowBlock.fits(row.payload(), 100, 900));
        assertFalse(RowBlock.fits(row.payload(), 100, 901));
    }

    private List<String> payloads(int forms) {
        List<String> payloads = new ArrayList<>();
        while (payloads.size() < 400) {
            int form = random.nextInt(forms);
            for (int n = form == FORMS.size() - 1 || random.nextBoolean() ? 1 : random.nextInt(200); n > 0; n--) {
                payloads.add(filled(FORMS.get(form)));
            }
        }
        return payloads;
    }

    private String filled(String form) {
        StringBuilder text = new StringBuilder();
        form.chars().forEach(c -> text.append((char) (c == '#' ? '0' + random.nextInt(6) : c)));
        return text.toString();
    }

    /** @param runs one with all readings, or one for each */
    private static void write(MemoryDisk disk, List<String> runs, long first, long from, long to) throws IOException {
        CsvFiles files = new CsvFiles(disk, Integer.MAX_VALUE);
        for (int i = 0; i < runs.size(); i++) {
            byte[] run = bytes(runs.get(i));
            new Payloads().forEach(first + i, run, 0, run.length, from, to, files);
        }
        files.flush();
    }

    private static String text(MemoryDisk disk, String file) {
        return new String(disk.content(file), StandardCharsets.US_ASCII);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
