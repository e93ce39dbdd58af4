package sensornet.replication.store.csv;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.replication.store.StoreFixture.A;
import static sensornet.replication.store.StoreFixture.mark;
import static sensornet.replication.store.StoreFixture.payload;
import static sensornet.replication.store.StoreFixture.run;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.StoreFixture;
import sensornet.replication.store.journal.SealedFiles;

/** A start trusts the note about the CSV files, and still finds every change. Here the note is made every 50 rows. */
class CsvNoteTest {
    private final StoreFixture f = new StoreFixture();
    private final List<String> all = new ArrayList<>();

    CsvNoteTest() throws IOException {
    }

    @BeforeEach
    void fill() throws IOException {
        f.execute(new StoreOp.Mark(mark(1, 1)));
        rows(220, "");
        assertTrue(f.disk.exists(CsvNote.NAME));
    }

    private void rows(int count, String further) throws IOException {
        for (int i = 0; i < count; i++) {
            int n = all.size() + 1;
            all.add(payload("s" + n % 3, n) + (n % 9 == 0 ? further : ""));
            f.append(n, run(A, n, all.get(n - 1)));
            f.commit(n);
        }
    }

    private void assertRestartsWhole() throws IOException {
        for (int start = 0; start < 2; start++) {
            f.reopen();
            assertEquals(StoreFixture.expectedCsv(all, f.recovered.log().trimmed(), all.size()), f.actualCsv());
            f.finish();
        }
    }

    private void change(String file, String from, String to) {
        f.disk.put(file, f.text(file).replace(from, to).getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void aStartReadsOnlyTheJournalSinceTheNote() throws IOException {
        String old = SealedFiles.among(f.disk.list()).get(0).name();
        byte[] content = f.disk.content(old);
        content[content.length / 2] ^= 1;
        f.disk.put(old, content);
        assertEquals(220, f.reopen().log().last());
        assertArrayEquals(content, f.disk.content(old));
        f.disk.remove(CsvNote.NAME);
        f.reopen();
        assertFalse(java.util.Arrays.equals(content, f.disk.content(old)), "it was read, and so repaired");
    }

    @Test
    void whateverWasChangedIsMadeAnew() throws IOException {
        for (String row : List.of("\n4,", "\n100,", "\n217,")) {
            change("s1.csv", row, row + "7");
            assertRestartsWhole();
        }
        change("s1.csv", "\n4,", "\n4,7");
        change("s2.csv", "\n218,", "\n21"); // after the note
        f.disk.remove("s0.csv");
        f.disk.put("s9.csv", f.disk.content("s1.csv"));
        assertRestartsWhole();
        change(CsvNote.NAME, "s1.csv", "s1.csw");
        assertRestartsWhole();
        f.disk.put(CsvNote.NAME, new byte[0]);
        assertRestartsWhole();
    }

    @Test
    void fileWithADamagedHeaderIsRebuilt() throws IOException {
        change("s1.csv", "timestamp", "timestump");
        assertRestartsWhole();
    }

    @Test
    void columnsAreKnownAgain() throws IOException {
        rows(100, "|co2_ppm=4|lux=5");
        assertRestartsWhole();
        rows(100, "|battery_v=1|co2_ppm=2");
        assertRestartsWhole();
        rows(1, "");
        assertRestartsWhole();
    }

    @Test
    void rowsThatWereCutOrTrimmedAreNotMissed() throws IOException {
        f.execute(new StoreOp.Trim(60));
        f.finish();
        assertRestartsWhole();
        f.execute(new StoreOp.Cut(150, null));
        all.subList(150, 220).clear();
        rows(100, "|lux=5");
        assertRestartsWhole();
        f.execute(new StoreOp.Cut(170, null));
        all.subList(170, 250).clear();
        assertRestartsWhole();
    }
}
