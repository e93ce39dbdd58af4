package sensornet.replication.store.csv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.replication.store.MemoryDisk;
import sensornet.replication.store.StoreFixture;
import sensornet.replication.store.disk.SideFile;
import sensornet.replication.store.journal.Row;

/** The oldest rows leave the CSV files. What stays is what a peer writes that has never had the others. */
class CsvTrimTest {
    private static final String[] NAMES = {"battery_v", "co2_ppm", "lux", "rssi", "voc_ppb"};
    /** What a process that is killed leaves of a row. */
    private static final String TORN = "62,2026-";
    private final List<String> payloads = new ArrayList<>();
    private MemoryDisk disk = new MemoryDisk();
    private CsvFiles csv = new CsvFiles(disk, 1_000);

    private static void add(CsvFiles to, long seq, String payload) throws IOException {
        byte[] bytes = payload.getBytes(StandardCharsets.UTF_8);
        Row row = new Row();
        row.read(bytes, 0, bytes.length);
        to.reading(seq, row);
    }

    private static void write(CsvFiles to) throws IOException {
        to.flush();
        while (to.isChangingWidths()) {
            to.changeWidths(500);
        }
    }

    private void row(String payload) throws IOException {
        payloads.add(payload);
        add(csv, payloads.size(), payload);
        write(csv);
    }

    private static String random(Random random) {
        StringBuilder payload = new StringBuilder(StoreFixture.payload("s" + random.nextInt(4), random.nextInt(50)));
        int rare = random.nextInt(40);
        for (int i = 0; i < NAMES.length; i++) {
            if (random.nextInt(i + 2) == 0 || rare == i) {
                payload.append('|').append(NAMES[i]).append('=').append(random.nextInt(100));
            }
        }
        return payload.toString();
    }

    private static Map<String, String> files(MemoryDisk of) {
        Map<String, String> files = new TreeMap<>();
        of.list().forEach(name -> files.put(name, new String(of.content(name), StandardCharsets.UTF_8)));
        return files;
    }

    private Map<String, String> filesWithout(long upTo) throws IOException {
        MemoryDisk other = new MemoryDisk();
        CsvFiles files = new CsvFiles(other, 1_000);
        for (long seq = upTo + 1; seq <= payloads.size(); seq++) {
            add(files, seq, payloads.get((int) seq - 1));
            write(files);
        }
        files.close();
        return files(other);
    }

    @Test
    @Tag("long")
    void whatStaysIsWhatAPeerWritesThatNeverHadTheOldRows() throws IOException {
        for (int seed = 0; seed < 150; seed++) {
            Random random = new Random(seed);
            payloads.clear();
            disk = new MemoryDisk();
            csv = new CsvFiles(disk, 1_000);
            csv.watch();
            int rows = random.nextInt(300);
            for (int i = 0; i < rows; i++) {
                row(random(random));
            }
            long upTo = 0;
            for (int times = 0; times < 3; times++) {
                upTo += random.nextInt((int) (payloads.size() - upTo) + 1);
                csv.trim().begin(upTo);
                while (csv.trim().isUnderWay()) {
                    assertFalse(csv.trim().run(1 + random.nextInt(2_000)));
                    if (random.nextInt(3) == 0) {
                        row(random(random));
                    }
                }
                assertEquals(filesWithout(upTo), files(disk), "seed " + seed + ", without 1.." + upTo);
            }
        }
    }

    @Test
    void aCrashAtAnyStepIsFinishedAtTheNextStart() throws IOException {
        int steps = 0;
        for (boolean finished = false; !finished; steps++) {
            payloads.clear();
            disk = new MemoryDisk();
            csv = new CsvFiles(disk, 1_000);
            csv.watch();
            Random random = new Random(1);
            row(StoreFixture.payload("gone", 1));
            for (int i = 0; i < 60; i++) {
                row(random(random));
            }
            disk.stopAfter(steps);
            try {
                csv.trim().begin(31);
                while (csv.trim().isUnderWay()) {
                    csv.trim().run(300);
                }
                finished = true;
            } catch (IOException e) {
                assertEquals("stopped", e.getMessage());
            }
            disk.crash(random, MemoryDisk.Loss.NONE);
            disk.list().stream().filter(name -> name.endsWith(SideFile.TEMP)).forEach(disk::remove); // as Store.open does
            files(disk).forEach((name, text) -> disk.put(name, (text + TORN).getBytes(StandardCharsets.UTF_8)));
            csv = new CsvFiles(disk, 1_000);
            csv.trim().complete(31, 1_000);
            files(disk).forEach((name, text) -> disk.put(name, text.replace(TORN, "").getBytes(StandardCharsets.UTF_8)));
            assertEquals(filesWithout(31), files(disk), "after " + steps + " steps");
        }
        assertTrue(steps > 5, "steps: " + steps);
    }

    private long rows() {
        return files(disk).values().stream().flatMap(String::lines).filter(line -> !line.startsWith("sequence,")).count();
    }

    /** The journal has them no more. */
    @Test
    void oldRowsGoOnLeavingAfterACutOfTheYoungerOnes() throws IOException {
        csv.watch();
        for (int i = 0; i < 60; i++) {
            row(StoreFixture.payload("s" + i % 3, i));
        }
        csv.trim().begin(31);
        csv.cut(31);
        assertEquals(31, rows());
        while (csv.trim().isUnderWay()) {
            csv.trim().run(300);
        }
        assertEquals(0, rows());
    }

    @Test
    void afterACutOfEverythingTheFirstRowsAreYoungAgain() throws IOException {
        csv.watch();
        for (int i = 0; i < 60; i++) {
            row(StoreFixture.payload("s1", i));
        }
        csv.trim().begin(31);
        csv.cut(0);
        payloads.clear();
        row(StoreFixture.payload("s1", 1));
        assertFalse(csv.trim().isUnderWay());
        assertEquals(1, rows());
    }

    private void fillLongFile() throws IOException {
        csv.watch();
        for (int i = 0; i < 20_000; i++) {
            payloads.add(StoreFixture.payload("s1", i));
            add(csv, payloads.size(), payloads.get(i));
        }
        write(csv);
    }

    @Test
    void aLongFileIsCopiedInPiecesWhileRowsAreAdded() throws IOException {
        fillLongFile();
        csv.trim().begin(10_001);
        int pieces = 0;
        for (; csv.trim().isUnderWay(); pieces++) {
            csv.trim().run(100_000);
            row(StoreFixture.payload("s1", pieces));
            assertTrue(disk.content("s1.csv").length > 400_000);
        }
        assertTrue(pieces > 4, "pieces: " + pieces);
        assertEquals(filesWithout(10_001), files(disk));
    }

    @Test
    void moreCanLeaveWhileALongFileIsCopied() throws IOException {
        fillLongFile();
        csv.trim().begin(5_000);
        assertFalse(csv.trim().run(200_000));
        assertFalse(csv.trim().run(200_000));
        assertTrue(csv.trim().isUnderWay());
        csv.trim().begin(10_001);
        while (csv.trim().isUnderWay()) {
            csv.trim().run(200_000);
        }
        assertEquals(filesWithout(10_001), files(disk));
    }

    /** Of a file with all 256 columns, values may be in the journal only. There is room for them when older columns leave. */
    @Test
    void aFileThatWasFullIsMadeAnewFromTheJournal() throws IOException {
        csv.watch();
        for (int i = 0; i < 300; i++) {
            row(StoreFixture.payload("s1", i) + String.format("|q%03d=1", i));
        }
        csv.trim().begin(100);
        assertTrue(csv.trim().run(100));
        assertFalse(csv.trim().isUnderWay());
        assertFalse(disk.exists("s1.csv"));
        assertEquals(1, csv.changed());
    }
}
