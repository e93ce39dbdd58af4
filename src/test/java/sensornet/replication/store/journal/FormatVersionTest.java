package sensornet.replication.store.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.replication.store.StoreFixture.A;
import static sensornet.replication.store.StoreFixture.mark;
import static sensornet.replication.store.StoreFixture.run;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.model.History;
import sensornet.model.ViewId;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.StoreFixture;
import sensornet.replication.store.directory.DataDirectory;
import sensornet.replication.verify.Verify;

/** Which version wrote a directory, and what a version before it does with that. */
class FormatVersionTest {
    private static final String FIRST = sealed("F 1");

    @TempDir
    Path dir;

    private final StoreFixture f = new StoreFixture();

    FormatVersionTest() throws IOException {
    }

    private static String sealed(String line) {
        CRC32C crc = new CRC32C();
        crc.update(line.getBytes(StandardCharsets.UTF_8));
        return String.format("%08x %s\n", crc.getValue(), line);
    }

    /** Ten readings, seven shown, three cut and kept. */
    private void fill() throws IOException {
        f.execute(new StoreOp.Promised(new ViewId(1, A), History.FULL, 1));
        f.execute(new StoreOp.Mark(mark(1, 1)));
        f.append(1, run(A, 1, 10));
        f.commit(7);
        f.execute(new StoreOp.Cut(7, null));
    }

    @Test
    void theFirstLineOfEachFileSaysTheVersion() throws IOException {
        fill();
        for (String name : List.of("journal", "promised", "kept-1")) {
            assertTrue(f.text(name).startsWith(FIRST), name);
            assertEquals(f.text(name).lastIndexOf(" F "), FIRST.indexOf(" F "), name + ": once");
        }
        f.execute(new StoreOp.Cut(0, null));
        assertEquals(FIRST + sealed("C 0"), f.text("journal"));
        assertEquals(History.FULL, f.reopen().history());
        assertEquals(10, f.kept(1 << 20).size());
    }

    @Test
    void aDirectoryFromBeforeThereWereVersionsGoesOnAsItIs() throws IOException {
        fill();
        for (String name : List.of("journal", "promised", "kept-1")) {
            f.disk.put(name, f.text(name).replace(FIRST, "").getBytes(StandardCharsets.UTF_8));
        }
        assertEquals(7, f.reopen().log().last());
        assertEquals(History.FULL, f.recovered.history());
        assertEquals(3, f.kept(1 << 20).size());
        f.append(8, run(A, 8, 9));
        f.commit(9);
        assertEquals(9, f.reopen().log().committed());
        assertFalse(f.disk.exists("damaged-1"));
    }

    @Test
    void anEarlierVersionRefusesAJournalWithABaseAndNoOther() throws IOException {
        fill();
        f.execute(new StoreOp.Trim(4));
        f.finish();
        assertTrue(f.text("journal").contains(sealed("F 3")));
        f.execute(new StoreOp.Cut(0, null));
        assertFalse(f.text("journal").contains(" F 3"));
    }

    /** The line with the version is written with the first record; without one the journal is gone (attack F4). */
    @Test
    void aJournalOfNothingButItsVersionIsNoHistory() throws IOException {
        fill();
        f.disk.put("journal", FIRST.getBytes(StandardCharsets.UTF_8));
        assertEquals(History.NONE, f.reopen().history());
    }

    @Test
    void whatALaterVersionWroteIsRefusedAndNotAByteIsChanged() throws IOException {
        fill();
        refuses("journal", sealed("F 4") + "whatever follows");
        refuses("journal", f.text("journal") + sealed("Q 1 2 3"));
        refuses("journal", f.text("journal") + "torn by a power cut\n" + sealed("C 7 and more") + "torn");
        refuses("promised", sealed("F 4") + sealed("P 1 a/a1 2"));
        refuses("promised", sealed("P 1 a/a1 2 of=5"));
        refuses("kept-1", f.text("kept-1") + sealed("Z 1"));
        refuses("parked-3", sealed("F 17"));
        refuses("cut", sealed("F 4"));
    }

    /** A start reads such a journal only once. */
    @Test
    void inALongJournalTheStoreItselfRefusesALaterVersion() throws IOException {
        fill();
        String journal = f.text("journal") + sealed("C 7").repeat(100_000);
        for (String end : List.of(sealed("F 4") + sealed("C 7"), "torn\n" + sealed("Q 1"))) {
            f.disk.put("journal", (journal + end).getBytes(StandardCharsets.UTF_8));
            List<String> names = f.disk.list();
            IOException e = assertThrows(IOException.class, f::reopen);
            assertTrue(e.getMessage().contains(" was written by a later version"), e.getMessage());
            assertTrue(f.text("journal").equals(journal + end));
            assertEquals(names, f.disk.list());
        }
    }

    private void refuses(String file, String content) throws IOException {
        Path data = Files.createTempDirectory(dir, "data");
        for (String name : f.disk.list()) {
            Files.write(data.resolve(name), f.disk.content(name));
        }
        Files.writeString(data.resolve(file), content);
        Map<String, String> before = contents(data);
        IOException e = assertThrows(IOException.class, () -> DataDirectory.lock(data));
        assertTrue(e.getMessage().startsWith(data.resolve(file) + " was written by a later version"), e.getMessage());
        assertEquals(1, e.getMessage().lines().count());
        assertEquals(before, contents(data));
        IOException verify = assertThrows(IOException.class, () -> Verify.run(List.of(data), 0, (done, all) -> { }));
        assertEquals(e.getMessage(), verify.getMessage());
    }

    private static Map<String, String> contents(Path data) throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.list(data)) {
            for (Path file : files.toList()) {
                contents.put(file.getFileName().toString(), Files.readString(file) + Files.getLastModifiedTime(file));
            }
        }
        return contents;
    }

    @Test
    void damageIsNoLaterVersion() throws IOException {
        fill();
        Path data = Files.createDirectory(dir.resolve("data"));
        Files.writeString(data.resolve("journal"), f.text("journal").replace(" C 7", " C 9") + "00000000 Q 1 2 3\n\0\0\0");
        DataDirectory.lock(data).close();
        assertEquals(new Inspection(0, 7, 0, 0), Inspection.of(data));
    }
}
