package sensornet.replication.store.csv;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.base.LogLines;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.MemoryDisk;
import sensornet.replication.store.StoreFixture;
import sensornet.replication.store.disk.ChangedByOthers;
import sensornet.replication.store.journal.Payloads;

/** Long runs of readings in random forms: their rows, and the check of those rows at a start. */
class RandomRowsTest {
    /** Each {@code #} stands for a random digit. */
    private static final List<String> FORMS = List.of(
            "DATA|s1|2026-03-01T09:5#:0#.###Z|2#.##|4#.#|10##.#",
            "DATA|s2|2026-03-01T09:5#:0#.###Z|2#.##|4#.#|10##.#",
            "DATA|s1|2026-03-01T09:5#Z|#||",
            "DATA|s1|2026-03-01T09:5#Z|#|#|###",
            "DATA|s1|2026-03-01T09:5#Z|||-#.##e-#",
            "DATA|s#|2026-03-01T09:5#:##Z|2#.#|4#.#|",
            "DATA|wide|2026-03-01T09:5#Z|2#.#|4#.#|9##|co2=###",
            "DATA|wide|2026-03-01T09:5#Z|2#.#|4#.#|9##",
            "DATA|s1|2026-03-01T09:5#Z|2#.#|4#.#|9##x");

    private final Random random = new Random(1);

    @Test
    void csvFilesAreTheSameForBatchedAndSingleReadings() throws IOException {
        for (int round = 0; round < 100; round++) {
            List<String> payloads = payloads(round % 50 == 0 ? FORMS.size() : FORMS.size() - 1); // the last form is no reading
            long first = Math.max(1, (long) Math.pow(10, random.nextInt(13)) - random.nextInt(300));
            long from = first + random.nextInt(20);
            long to = first + payloads.size() - 1 - random.nextInt(20);
            MemoryDisk inOneRun = new MemoryDisk();
            write(inOneRun, List.of(String.join(";", payloads)), first, from, to);
            MemoryDisk single = new MemoryDisk();
            write(single, payloads, first, from, to);
            assertEquals(single.list(), inOneRun.list());
            for (String file : single.list()) {
                assertEquals(text(single, file), text(inOneRun, file), "round " + round + ", " + file);
            }
        }
    }

    @Test
    @Tag("long")
    void startupSilentlyAlignsShorterOrLongerCsvFilesWithTheCommitPoint() throws IOException {
        for (int round = 0; round < 100; round++) {
            List<String> payloads = payloads(FORMS.size() - 1);
            int mark = 1 + random.nextInt(payloads.size());
            StoreFixture f = record(payloads, mark);
            StoreFixture.expectedCsv(payloads, 1 + random.nextInt(payloads.size())).forEach((name, text) -> f.disk.put(name, bytes(text)));
            assertEquals(List.of(), changedAtStart(f), "round " + round);
            assertEquals(StoreFixture.expectedCsv(payloads, mark), f.actualCsv(), "round " + round);
        }
    }

    @Test
    void startupFindsAndRepairsOneChangedDigitInARow() throws IOException {
        List<String> payloads = Stream.generate(() -> filled(FORMS.get(0))).limit(400).toList();
        for (int row = 161; row <= 240; row++) {
            StoreFixture f = record(payloads, payloads.size());
            String whole = f.csv("s1");
            byte[] changed = bytes(whole);
            changed[whole.indexOf("\n" + (row + 1) + ",") - 1] = '9';
            f.disk.put("s1.csv", changed);
            assertEquals(1, changedAtStart(f).size(), "row " + row);
            assertEquals(whole, f.csv("s1"));
        }
    }

    @Test
    void startupRepairsACsvFileWhoseExtraColumnWasRemoved() throws IOException {
        List<String> payloads = Stream.generate(() -> filled(FORMS.get(0) + "|carbon_dioxide_ppm=###")).limit(400).toList();
        StoreFixture f = record(payloads, payloads.size());
        String whole = f.csv("s1");
        f.disk.put("s1.csv", bytes(whole.replaceAll(",[^,\n]*\n", "\n")));
        assertEquals(1, changedAtStart(f).size());
        assertEquals(whole, f.csv("s1"));
    }

    /** In runs of 80 readings. Nothing is sealed, so a start compares all rows. */
    private static StoreFixture record(List<String> payloads, int mark) throws IOException {
        StoreFixture f = new StoreFixture(new MemoryDisk(), Integer.MAX_VALUE);
        f.execute(new StoreOp.Mark(StoreFixture.mark(1, 1)));
        for (int from = 0; from < payloads.size(); from += 80) {
            String[] run = payloads.subList(from, Math.min(from + 80, payloads.size())).toArray(String[]::new);
            f.append(from + 1, StoreFixture.run(StoreFixture.A, from + 1, run));
        }
        f.commit(mark);
        return f;
    }

    private static List<String> changedAtStart(StoreFixture f) throws IOException {
        try (LogLines verdicts = new LogLines(CsvFiles.class); LogLines mended = new LogLines(CsvCheck.class)) {
            f.reopen();
            return Stream.concat(verdicts.all().stream(), mended.all().stream()).toList();
        }
    }

    @Test
    void noRowIsAppendedToAFileThatAwaitsARebuild() throws IOException {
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
