package sensornet.replication.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.base.file.FileHeld;
import sensornet.base.file.LiveFiles;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.csv.Archive;
import sensornet.replication.store.directory.DataDirectory;
import sensornet.replication.store.disk.DiskFile;
import sensornet.replication.store.journal.Inspection;

/** Windows' rules for open files, on any system. {@link HeldFilesTest} has the real ones. */
class WindowsRulesTest {
    private static final long FOR_DAYS = 1L << 30;
    private final List<String> payloads = new ArrayList<>();

    private static MemoryDisk oldAndNew() {
        MemoryDisk disk = new MemoryDisk();
        disk.put("file", new byte[1]);
        disk.put("file.tmp", new byte[2]);
        return disk;
    }

    private void record(StoreFixture fixture, int readings) throws IOException {
        if (payloads.isEmpty()) {
            fixture.execute(new StoreOp.Mark(StoreFixture.mark(1, 1)));
        }
        for (int i = 0; i < readings; i++) {
            int next = payloads.size() + 1;
            payloads.add(StoreFixture.payload("s1", next));
            fixture.append(next, StoreFixture.run(StoreFixture.A, next, next));
            fixture.commit(next);
        }
    }

    @Test
    void crashAtAnyStepOfReplacingAnOpenFileLeavesTheOldFileOrTheNewOne() throws IOException {
        Random random = new Random(1);
        Set<Long> seen = new HashSet<>();
        for (int run = 0; run < 200; run++) {
            MemoryDisk disk = oldAndNew();
            disk.open("file");
            disk.stopAfter(run % 5);
            assertThrows(IOException.class, () -> {
                disk.rename("file.tmp", "file");
                disk.forceDirectory();
            });
            disk.crash(random, run % 2 == 0 ? MemoryDisk.Loss.NONE : MemoryDisk.Loss.UNFORCED);
            seen.add(disk.length("file"));
            assertEquals(disk.length("file") == 1 ? Set.of("file", "file.tmp") : Set.of("file"), disk.backup().keySet());
        }
        assertEquals(Set.of(1L, 2L), seen);
    }

    @Test
    void deletedFileCanBeRecreatedWhileAReaderStillHasItOpen() throws IOException {
        MemoryDisk disk = oldAndNew();
        DiskFile reader = disk.open("file");
        disk.delete("file");
        assertEquals(0, disk.open("file").size());
        assertEquals(1, reader.size());
    }

    @Test
    void renamingALockedFileChangesNothingAndThrowsAnErrorWithTheFileName() {
        for (String held : List.of("file", "file.tmp")) {
            MemoryDisk disk = oldAndNew();
            disk.hold(held, FOR_DAYS);
            String message = assertThrows(FileHeld.class, () -> disk.rename("file.tmp", "file")).getMessage();
            assertTrue(message.startsWith(held + ": ") && message.contains("close it"), message);
            assertEquals(List.of("file", "file.tmp"), disk.list());
        }
    }

    @Test
    void journalIsRotatedWithoutLossThoughAVirusScannerLocksEveryNewFile() throws IOException {
        StoreFixture fixture = new StoreFixture();
        fixture.disk.scanFor(900);
        record(fixture, 300);
        assertThat(fixture.text("journal")).doesNotContain(payloads.get(0));
        fixture.reopen();
        assertEquals(payloads, fixture.payloads(1_000));
    }

    @Test
    void lockedJournalIsRotatedOnceItIsUnlocked() throws IOException {
        StoreFixture fixture = new StoreFixture();
        fixture.disk.hold("journal", FOR_DAYS);
        record(fixture, 300);
        assertThat(fixture.text("journal")).contains(payloads.get(0));
        fixture.disk.hold("journal", 0);
        fixture.nanos += Duration.ofHours(1).toNanos();
        record(fixture, 1);
        assertThat(fixture.text("journal")).doesNotContain(payloads.get(0));
        fixture.reopen();
        assertEquals(payloads, fixture.payloads(1_000));
    }

    @Test
    void rowsRecordedWhileTheCsvFileIsLockedAreWrittenOnceItIsUnlocked() throws IOException {
        StoreFixture fixture = new StoreFixture();
        record(fixture, 3);
        fixture.reopen();
        for (long held : List.of(FOR_DAYS, FOR_DAYS, 0L)) {
            fixture.disk.hold("s1.csv", held);
            fixture.nanos += Duration.ofHours(1).toNanos();
            record(fixture, 3);
        }
        assertEquals(StoreFixture.expectedCsv(payloads, payloads.size()), fixture.actualCsv());
    }

    @Test
    void directoryWithInterruptedReplacementsIsReadableAndGetsCleanedUp(@TempDir Path dir) throws IOException {
        StoreFixture fixture = new StoreFixture();
        record(fixture, 3);
        fixture.copyTo(dir);
        Files.move(dir.resolve("journal"), dir.resolve("journal.being-replaced"));
        Files.writeString(dir.resolve("s1.csv.being-replaced"), "older");
        Files.writeString(dir.resolve("cut.1f.being-deleted"), "done");
        assertEquals(3, Inspection.of(dir).last());
        DataDirectory.lock(dir).close();
        assertEquals(Set.of("journal", "keep-data", "lock", "s1.csv"), Set.of(dir.toFile().list()));
        assertEquals(fixture.csv("s1"), Files.readString(dir.resolve("s1.csv")));
    }

    @Test
    void archiveFileKeepsItsRowsAfterAnInterruptedReplacement(@TempDir Path data, @TempDir Path archive) throws IOException {
        StoreFixture fixture = new StoreFixture();
        record(fixture, 3);
        fixture.copyTo(data);
        assertTrue(new Archive(archive, data, "a").copy(2));
        Path month = archive.resolve("2026-01/s1.csv.gz");
        Files.move(month, Path.of(month + ".being-replaced"));
        Files.writeString(data.resolve("s1.csv"), StoreFixture.expectedCsv(payloads, 2, 3).get("s1.csv"));
        assertTrue(new Archive(archive, data, "a").copy(3));
        try (InputStream rows = new GZIPInputStream(Files.newInputStream(month))) {
            assertEquals(fixture.csv("s1"), new String(rows.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    @Test
    void oldFileIsRestoredIfTheNewOneIsLockedDuringReplacement() throws IOException {
        MemoryDisk disk = oldAndNew();
        disk.open("file");
        disk.holdAfterNextRename("file.tmp");
        assertThrows(FileHeld.class, () -> disk.rename("file.tmp", "file"));
        assertEquals(List.of("file", "file.tmp"), disk.list());
    }

    @Test
    void leftoverOldCopyIsNotRestoredAfterItsFileIsDeletedOrRenamed() throws IOException {
        MemoryDisk disk = oldAndNew();
        disk.list().forEach(name -> disk.put(name + ".being-replaced", new byte[3]));
        disk.delete("file");
        disk.rename("file.tmp", "other");
        disk.crash(new Random(1), MemoryDisk.Loss.NONE);
        assertEquals(List.of("other"), disk.list());
    }

    @Test
    void expiredSealedFileThatIsLockedIsDeletedOnceUnlocked() throws IOException {
        StoreFixture fixture = new StoreFixture();
        record(fixture, 300);
        String first = fixture.disk.list().stream().filter(name -> name.startsWith("sealed-1-")).findFirst().orElseThrow();
        for (long held : List.of(FOR_DAYS, FOR_DAYS, 0L)) { // a part goes one trim after it has expired
            fixture.disk.hold(first, held);
            fixture.execute(new StoreOp.Trim(payloads.size() - 1));
            record(fixture, 3);
            assertEquals(held > 0, fixture.disk.exists(first));
        }
    }

    @Test
    void csvFileWithAFallbackCopyReportsTheSizeOfTheCopy(@TempDir Path dir) throws IOException {
        Path held = Files.write(dir.resolve("s1.csv"), new byte[1]);
        Files.write(dir.resolve("s1.csv.beside"), new byte[2]);
        assertEquals(2, LiveFiles.attributes(held).size());
    }
}
