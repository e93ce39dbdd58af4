package sensornet.replication.store.retention;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.FullTier;
import sensornet.base.LogLines;
import sensornet.base.file.FileChanges;
import sensornet.model.Base;
import sensornet.model.Entries;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.MemoryDisk;
import sensornet.replication.store.RecordedEvents;
import sensornet.replication.store.Store;
import sensornet.replication.store.StoreFixture;
import sensornet.replication.store.Stores;
import sensornet.replication.store.csv.Archive;
import sensornet.replication.store.csv.CsvCheck;
import sensornet.replication.store.csv.LeavingRows;
import sensornet.replication.store.csv.TrimGate;
import sensornet.replication.store.directory.RealDisk;
import sensornet.replication.store.disk.ChangedByOthers;
import sensornet.replication.store.disk.Disk;
import sensornet.replication.store.disk.DiskFile;
import sensornet.replication.store.disk.SideFile;

/** Rows that leave are in the archive, by month, each once. */
@FullTier
class ArchiveTest {
    private static final String HEADER = "sequence,timestamp,sensor_id,temperature_c,humidity_pct,pressure_hpa";
    private static final long DEADLINE_NANOS = 60_000_000_000L;

    @TempDir
    Path dir;
    private final List<Store> stores = new ArrayList<>();

    private Store closedLater(Store store) {
        stores.add(store);
        return store;
    }

    @AfterEach
    void closeStores() {
        stores.forEach(StoreFixture::release);
    }

    private static void put(MemoryDisk disk, String file, String... lines) {
        disk.put(file, (String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8));
    }

    private static String unpacked(byte[] packed) throws IOException {
        return new String(new GZIPInputStream(new ByteArrayInputStream(packed)).readAllBytes(), StandardCharsets.UTF_8);
    }

    private static Map<String, String> content(MemoryDisk archive) throws IOException {
        Map<String, String> files = new TreeMap<>();
        for (String name : archive.list()) {
            files.put(name, unpacked(archive.content(name)));
        }
        return files;
    }

    @Test
    void eachMonthHasItsFileWithAllColumns() throws IOException {
        MemoryDisk data = new MemoryDisk();
        MemoryDisk archive = new MemoryDisk();
        put(data, "a.csv", HEADER + ",lux", "1,2025-12-31T23:59:59Z,a,1,,,5", "2,2026-01-01T00:00:00Z,a,2,,,",
                "4,2025-12-31T00:00:00Z,a,3,,,6", "5,2026-01-02T00:00:00Z,a,4,,,7");
        assertEquals(3, new LeavingRows(data, archive, 4).add("a.csv"));
        assertEquals(Map.of("2025-12/a.csv.gz", HEADER + ",lux\n1,2025-12-31T23:59:59Z,a,1,,,5\n4,2025-12-31T00:00:00Z,a,3,,,6\n",
                "2026-01/a.csv.gz", HEADER + ",lux\n2,2026-01-01T00:00:00Z,a,2,,,\n"), content(archive));
        put(data, "a.csv", HEADER + ",co2_ppm,lux", "5,2026-01-02T00:00:00Z,a,4,,,,7", "6,2026-01-02T00:00:01Z,a,5,,,600,8");
        assertEquals(2, new LeavingRows(data, archive, 6).add("a.csv"));
        assertEquals(HEADER + ",lux,co2_ppm\n2,2026-01-01T00:00:00Z,a,2,,,,\n5,2026-01-02T00:00:00Z,a,4,,,7,\n"
                + "6,2026-01-02T00:00:01Z,a,5,,,8,600\n", content(archive).get("2026-01/a.csv.gz"));
        assertEquals(0, new LeavingRows(data, archive, 6).add("a.csv"));
    }

    @Test
    void aDamagedRowIsNotArchivedAndADamagedArchiveIsNotAddedTo() throws IOException {
        MemoryDisk data = new MemoryDisk();
        MemoryDisk archive = new MemoryDisk();
        put(data, "a.csv", HEADER, "1,2026-01-01T00:00:00Z,a,1,,", "2,2026-01-01T00:00:01Z,a,1,,,,,");
        assertThrows(ChangedByOthers.class, () -> new LeavingRows(data, archive, 2).add("a.csv"));
        assertEquals(1, new LeavingRows(data, archive, 1).add("a.csv"));
        ByteArrayOutputStream torn = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(torn)) {
            out.write((HEADER + "\n1,2026-01-01T00:00:00Z,a,1,,").getBytes(StandardCharsets.UTF_8));
        }
        archive.put("2026-01/a.csv.gz", torn.toByteArray());
        assertThrows(ChangedByOthers.class, () -> new LeavingRows(data, archive, 1).add("a.csv"));
    }

    @Test
    void aMonthCanHaveMoreColumnsThanACsvFile() throws IOException {
        MemoryDisk archive = new MemoryDisk();
        for (int part = 0; part < 3; part++) {
            String names = "";
            for (int i = 0; i < 200; i++) {
                names += ",q" + part + "_" + i;
            }
            MemoryDisk data = new MemoryDisk();
            put(data, "a.csv", HEADER + names, (part + 1) + ",2026-01-01T00:00:00Z,a,1,,," + part + ",".repeat(199));
            assertEquals(1, new LeavingRows(data, archive, 9).add("a.csv"));
        }
        List<String> lines = content(archive).get("2026-01/a.csv.gz").lines().toList();
        assertEquals(4, lines.size());
        lines.forEach(line -> assertEquals(606, line.split(",", -1).length));
    }

    /** The process dies or the power fails between any two changes of the disk, and then the same rows are added again. */
    @Test
    void aCrashAtAnyStepNeitherLosesNorDoublesARow() throws IOException {
        List<String> rows = new ArrayList<>(List.of(HEADER));
        for (int i = 1; i <= 40; i++) {
            rows.add(i + ",2026-0" + (1 + i / 15) + "-01T00:00:00Z,a," + i + ",,");
        }
        MemoryDisk data = new MemoryDisk();
        put(data, "a.csv", rows.toArray(String[]::new));
        MemoryDisk whole = new MemoryDisk();
        assertEquals(40, new LeavingRows(data, whole, 40).add("a.csv"));
        int steps = 0;
        for (boolean finished = false; !finished; steps++) {
            for (MemoryDisk.Loss loss : List.of(MemoryDisk.Loss.NONE, MemoryDisk.Loss.UNFORCED)) {
                MemoryDisk archive = new MemoryDisk();
                new LeavingRows(data, archive, 20).add("a.csv");
                archive.stopAfter(steps);
                try {
                    new LeavingRows(data, archive, 40).add("a.csv");
                    finished = true;
                } catch (IOException e) {
                    assertEquals("stopped", e.getMessage());
                }
                archive.crash(new Random(steps), loss);
                new LeavingRows(data, archive, 40).add("a.csv");
                archive.list().stream().filter(name -> name.endsWith(SideFile.TEMP)).forEach(archive::remove);
                assertEquals(content(whole), content(archive), loss + " after " + steps + " steps");
            }
        }
        assertTrue(steps > 5, "steps: " + steps);
    }

    private volatile long nanos;

    private Archive archive(String peer) throws IOException {
        Path data = Files.createDirectories(dir.resolve(peer));
        return new Archive(dir.resolve("archive"), data, peer, () -> nanos);
    }

    private Store store(Archive archive) throws IOException {
        return closedLater(new Store(new RealDisk(dir.resolve("p1")), true, () -> nanos, () -> 0, archive));
    }

    private static void showTwentyRows(Store store, RecordedEvents events) throws IOException {
        store.open(0);
        store.execute(new StoreOp.Mark(StoreFixture.mark(1, 1)), events);
        store.execute(new StoreOp.Append(new Entries(1, StoreFixture.run(StoreFixture.A, 1, 20)), false), events);
        store.execute(new StoreOp.Commit(20), events);
        store.sync();
        Stores.deliver(store, 100);
    }

    @Test
    void nothingLeavesBeforeItIsInTheArchive() throws Exception {
        Files.writeString(dir.resolve("archive"), "not a directory");
        Archive archive = archive("p1");
        Store store = store(archive);
        RecordedEvents events = new RecordedEvents();
        showTwentyRows(store, events);
        String all = Files.readString(dir.resolve("p1/s1.csv"));
        store.execute(new StoreOp.Trim(10), events);
        for (int i = 0; i < 3; i++) {
            nanos += 2 * 60_000_000_000L;
            Stores.deliver(store, 100);
            await(archive);
            assertFalse(Stores.hasBacklog(store), "it waits");
        }
        assertTrue(store.trimTrouble().startsWith("the archive " + dir.resolve("archive") + " cannot be written: "), store.trimTrouble());
        assertEquals(List.of(), events.trimmed);
        assertEquals(all, Files.readString(dir.resolve("p1/s1.csv")));

        Files.delete(dir.resolve("archive"));
        nanos += 2 * 60_000_000_000L;
        assertTrue(store.isLookDue(true));
        Stores.deliver(store, 100);
        assertEquals(List.of(), events.trimmed);
        await(archive);
        while (Stores.deliver(store, 100)) {
            assertTrue(Stores.hasBacklog(store));
        }
        assertNull(store.trimTrouble());
        assertEquals(List.of(10L), events.trimmed);
        assertEquals(all, unpacked(Files.readAllBytes(dir.resolve("archive/2026-01/s1.csv.gz")))
                + Files.readString(dir.resolve("p1/s1.csv")).substring(HEADER.length() + 1));
        store.close();
    }

    /** Somebody deletes a row in a spreadsheet just before it leaves. The file is made again from the journal first. */
    @Test
    void whatOthersDidToAFileIsNotArchived() throws Exception {
        Archive archive = archive("p1");
        Store store = store(archive);
        RecordedEvents events = new RecordedEvents();
        showTwentyRows(store, events);
        assertWholeAfterAChange(store, archive, events);
    }

    @Test
    void whatOthersDidToAFileThatIsNotOpenIsNotArchived() throws Exception {
        Archive archive = archive("p1");
        Store before = store(archive);
        showTwentyRows(before, new RecordedEvents());
        before.close();
        Store store = store(archive);
        store.open(0);
        await(archive);
        assertWholeAfterAChange(store, archive, new RecordedEvents());
    }

    private void assertWholeAfterAChange(Store store, Archive archive, RecordedEvents events) throws Exception {
        Path file = dir.resolve("p1/s1.csv");
        String all = Files.readString(file);
        Files.writeString(file, all.replaceFirst("\n3,.*", ""));
        store.execute(new StoreOp.Trim(10), events);
        for (int i = 0; i < 100 && events.trimmed.isEmpty(); i++) {
            Stores.deliver(store, 100);
            await(archive);
            nanos += 60_000_000_000L;
        }
        assertEquals(List.of(10L), events.trimmed);
        while (Stores.deliver(store, 100)) {
            assertTrue(Stores.hasBacklog(store));
        }
        assertEquals(all, unpacked(Files.readAllBytes(dir.resolve("archive/2026-01/s1.csv.gz")))
                + Files.readString(file).substring(HEADER.length() + 1));
        store.close();
    }

    /** The rows left when the peer joined a group whose record begins later. Nobody can make their file anew. */
    @Test
    void aFileThatHadLeftAndWasChangedHoldsUpNoOther() throws Exception {
        Archive archive = archive("p1");
        Store store = store(archive);
        RecordedEvents events = new RecordedEvents();
        showTwentyRows(store, events);
        await(archive);
        Path file = dir.resolve("p1/s1.csv");
        Files.writeString(file, Files.readString(file).replace(',', ';'));
        store.execute(new StoreOp.Adopt(new Base(100, 7, StoreFixture.mark(2, 50), Map.of(StoreFixture.A, 20L))), events);
        store.execute(new StoreOp.Append(new Entries(101, StoreFixture.run(StoreFixture.A, 21, 40)), false), events);
        store.execute(new StoreOp.Commit(120), events);
        store.sync();
        store.execute(new StoreOp.Trim(110), events);
        for (int i = 0; i < 100 && events.trimmed.isEmpty(); i++) {
            Stores.deliver(store, 100);
            await(archive);
            nanos += 3_600_000_000_000L;
        }
        assertEquals(List.of(110L), events.trimmed);
        assertTrue(Files.exists(dir.resolve("p1/s1.leaving-1.replaced")));
        store.close();
    }

    @Test
    void anArchiveWhoseDiskWasFullAtFirstIsUsedOnceThereIsRoom() throws Exception {
        Archive archive = archive("p1");
        Files.createDirectories(dir.resolve("archive"));
        Files.createFile(dir.resolve("archive/peer-id"));
        archive.begin(0);
        await(archive);
        assertNull(archive.trouble());
        assertEquals("p1", Files.readString(dir.resolve("archive/peer-id")).strip());
    }

    /** The journal notes in a file what has left: on a full disk that would end the peer. */
    @Test
    void nothingLeavesWhileThereIsNoRoomToNoteIt() throws Exception {
        long[] free = {1 << 10};
        Disk disk = new RealDisk(Files.createDirectories(dir.resolve("p"))) {
            @Override
            public long free() {
                return free[0];
            }
        };
        Store store = closedLater(new Store(disk, true, () -> nanos, () -> 0, null));
        store.open(0);
        RecordedEvents events = new RecordedEvents();
        store.execute(new StoreOp.Mark(StoreFixture.mark(1, 1)), events);
        store.execute(new StoreOp.Append(new Entries(1, StoreFixture.run(StoreFixture.A, 1, 20)), false), events);
        store.execute(new StoreOp.Commit(20), events);
        store.execute(new StoreOp.Trim(10), events);
        store.sync();
        String trouble = "old readings stay, because only 1 KB are free: make room, or start this peer again";
        try (LogLines log = new LogLines(TrimGate.class)) {
            for (int look = 0; look < 2; look++) {
                nanos += 3_600_000_000_000L;
                while (Stores.deliver(store, 100)) {
                    assertTrue(Stores.hasBacklog(store));
                }
            }
            assertEquals(List.of(disk + ": " + trouble), log.all(), "it is said once");
        }
        assertEquals(trouble, store.trimTrouble());
        free[0] = 1 << 30;
        assertFalse(store.isLookDue(true), "it looks again after some minutes");
        nanos += 3_600_000_000_000L;
        while (Stores.deliver(store, 100)) {
            assertTrue(Stores.hasBacklog(store));
        }
        assertNull(store.trimTrouble());
        assertEquals(List.of(10L), events.trimmed);
        store.close();
    }

    /** It was away for so long that the group no longer has what it lacks. What the group does not know yet comes back. */
    @Test
    void rowsOfAPeerThatBeginsAnewAreArchivedToo() throws Exception {
        Archive archive = archive("p1");
        Store store = store(archive);
        store.open(0);
        await(archive);
        RecordedEvents events = new RecordedEvents();
        store.execute(new StoreOp.Mark(StoreFixture.mark(1, 1)), events);
        store.execute(new StoreOp.Append(new Entries(1, StoreFixture.run(StoreFixture.A, 1, 20)), false), events);
        store.execute(new StoreOp.Commit(20), events);
        store.sync();
        Stores.deliver(store, 100);
        List<String> rows = Files.readAllLines(dir.resolve("p1/s1.csv"));
        store.execute(new StoreOp.Adopt(new Base(100, 7, StoreFixture.mark(2, 50), Map.of(StoreFixture.A, 15L))), events);
        assertEquals(5, events.lastCut().cutEntries());
        await(archive);
        assertEquals(rows.subList(0, 16), unpacked(Files.readAllBytes(dir.resolve("archive/2026-01/s1.csv.gz"))).lines().toList());
        try (Stream<Path> files = Files.list(dir.resolve("p1"))) {
            assertEquals(List.of(), files.filter(file -> file.toString().contains("s1")).toList());
        }
        store.close();
    }

    /** A disk that is mounted late is no trouble any more, long before anything leaves. */
    @Test
    void anArchiveThatComesLaterIsNoticed() throws Exception {
        Files.writeString(dir.resolve("archive"), "not a directory");
        Archive archive = archive("p1");
        Store store = store(archive);
        store.open(0);
        await(archive);
        assertEquals("the archive " + dir.resolve("archive") + " cannot be written: it is a file and not a directory; old readings stay"
                + " until it can", store.trimTrouble());
        Files.delete(dir.resolve("archive"));
        nanos += 2 * 60_000_000_000L;
        store.isLookDue(true);
        await(archive);
        assertNull(store.trimTrouble());
        store.close();
    }

    private static void await(Archive archive) throws InterruptedException {
        long deadline = System.nanoTime() + DEADLINE_NANOS;
        while (archive.isWorking()) {
            assertTrue(System.nanoTime() < deadline);
            Thread.sleep(5);
        }
    }

    @Test
    void anArchiveBelongsToOnePeer() throws Exception {
        Archive first = archive("p1");
        Files.writeString(dir.resolve("p1/a.csv"), HEADER + "\n1,2026-01-01T00:00:00Z,a,1,,\n");
        first.begin(1);
        await(first);
        assertNull(first.trouble());
        assertEquals(1, first.done());
        assertTrue(unpacked(Files.readAllBytes(dir.resolve("archive/2026-01/a.csv.gz"))).endsWith("\n1,2026-01-01T00:00:00Z,a,1,,\n"));
        Archive second = archive("p2");
        second.begin(1);
        await(second);
        assertEquals(0, second.done());
        assertEquals("the archive " + dir.resolve("archive") + " cannot be written: it belongs to peer p1: each peer needs an --archive of"
                + " its own; old readings stay until it can", second.trouble());
    }

    /** An unmounted disk leaves an empty directory. Rows must not go there. */
    @Test
    void anArchiveThatIsSuddenlyEmptyIsNotUsed() throws Exception {
        Archive archive = archive("p1");
        archive.begin(0);
        await(archive);
        Files.delete(dir.resolve("archive/" + Archive.OWNER));
        archive.begin(0);
        await(archive);
        assertTrue(archive.trouble().contains("is it mounted?"), archive.trouble());
        Files.delete(dir.resolve("p1/" + Archive.NOTE));
        archive.begin(0);
        await(archive);
        assertNull(archive.trouble());
    }

    /** Somebody writes into it between the check and the archive. It stays, and is made anew. */
    @Test
    void aFileThatIsChangedAtTheLastMomentDoesNotLeave() throws Exception {
        Archive archive = archive("p1");
        Files.writeString(dir.resolve("p1/a.csv"), HEADER + "\n1;2026-01-01T00:00:00Z;a;1;;\n");
        archive.begin(1);
        await(archive);
        assertEquals(0, archive.done());
        assertTrue(archive.trouble().contains("a.csv"), archive.trouble());
        assertTrue(Files.exists(dir.resolve("p1/a.csv")));
    }

    /** The peer tries again after a while, and does not read the journal over and over until then. */
    @Test
    void aFileThatCannotBeMadeAnewHoldsUpTheArchiveAndNothingElse() throws Exception {
        boolean[] mayWrite = {false};
        Path data = Files.createDirectories(dir.resolve("p1"));
        Disk disk = new RealDisk(data) {
            @Override
            public DiskFile open(String name) throws IOException {
                if (name.endsWith(CsvCheck.REBUILT) && !mayWrite[0]) {
                    throw new AccessDeniedException(name);
                }
                return super.open(name);
            }
        };
        Archive archive = archive("p1");
        Store store = closedLater(new Store(disk, true, () -> nanos, () -> 0, archive));
        RecordedEvents events = new RecordedEvents();
        showTwentyRows(store, events);
        await(archive);
        FileChanges.PATIENT.delete(data.resolve("s1.csv"));
        store.execute(new StoreOp.Trim(10), events);
        int pieces = 0;
        while (Stores.deliver(store, 100)) {
            assertTrue(++pieces < 20, "it goes on for ever");
        }
        mayWrite[0] = true;
        for (int i = 0; events.trimmed.isEmpty(); i++) {
            assertTrue(i < 100);
            nanos += 60_000_000_000L;
            assertTrue(store.isLookDue(true));
            Stores.deliver(store, 100);
            await(archive);
        }
        store.close();
    }

    /** Somebody deletes rows while another file is archived. When the archive is done, the file is whole again. */
    @Test
    void rowsOfAFileThatWasMadeAnewMeanwhileAreArchivedAgain() throws Exception {
        Path data = Files.createDirectories(dir.resolve("p1"));
        Path file = data.resolve("s1.csv");
        String[] changed = {null};
        Archive archive = new Archive(dir.resolve("archive"), data, "p1", () -> {
            if (changed[0] != null && Thread.currentThread().getName().equals("archive")) {
                assertDoesNotThrow(() -> Files.writeString(file, changed[0]));
                changed[0] = null;
            }
            return nanos;
        });
        Store store = closedLater(new Store(new RealDisk(data), true, () -> nanos, () -> 0, archive));
        RecordedEvents events = new RecordedEvents();
        showTwentyRows(store, events);
        store.execute(new StoreOp.Append(new Entries(21, StoreFixture.run(StoreFixture.B, 1, StoreFixture.payload("s0", 1))), false), events);
        store.execute(new StoreOp.Commit(21), events);
        store.sync();
        Stores.deliver(store, 100);
        await(archive);
        String all = Files.readString(file);
        store.execute(new StoreOp.Trim(10), events);
        changed[0] = all.replaceFirst("\n3,.*", "");
        for (int i = 22; events.trimmed.isEmpty(); i++) {
            store.execute(new StoreOp.Append(new Entries(i, StoreFixture.run(StoreFixture.B, i, StoreFixture.payload("s0", i))), false), events);
            store.execute(new StoreOp.Commit(i), events);
            store.sync();
            Stores.deliver(store, 100);
            await(archive);
            nanos += 60_000_000_000L;
        }
        while (Stores.deliver(store, 100)) {
            assertTrue(Stores.hasBacklog(store));
        }
        assertEquals(all, unpacked(Files.readAllBytes(dir.resolve("archive/2026-01/s1.csv.gz")))
                + Files.readString(file).substring(HEADER.length() + 1));
        store.close();
    }

    /** Nobody knows when it was changed: perhaps before it was read. */
    @Test
    void rowsOfAFileThatHasChangedSinceAreArchivedAgain() throws Exception {
        Archive archive = archive("p1");
        Store store = store(archive);
        RecordedEvents events = new RecordedEvents();
        showTwentyRows(store, events);
        await(archive);
        store.execute(new StoreOp.Trim(10), events);
        Stores.deliver(store, 100);
        await(archive);
        assertEquals(10, archive.done());
        Files.delete(dir.resolve("archive/2026-01/s1.csv.gz"));
        assertWholeAfterAChange(store, archive, events);
    }
}
