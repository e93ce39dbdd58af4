package sensornet.replication.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.base.file.FileChanges;
import sensornet.base.file.FileHeld;
import sensornet.base.file.LiveFiles;
import sensornet.model.Entries;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.directory.RealDisk;

@EnabledOnOs(value = OS.WINDOWS, disabledReason = "only Windows lets a program hold a file; scripts/try-windows.sh runs this")
class HeldFilesTest {
    @TempDir
    Path dir;
    private final List<String> payloads = new ArrayList<>();
    private final RecordedEvents events = new RecordedEvents();
    private Store store;
    private long nanos;

    /** The options are looked up by name, since javac warns of their class. */
    private FileChannel hold(String name, String unshared) throws IOException, ClassNotFoundException {
        return FileChannel.open(dir.resolve(name), Stream.of(Class.forName("com.sun.nio.file.ExtendedOpenOption").getEnumConstants())
                .filter(option -> option.toString().matches("NOSHARE_(" + unshared + ")")).toArray(OpenOption[]::new));
    }

    private void start() throws IOException {
        store = new Store(new RealDisk(dir), true, () -> nanos, () -> 0, null);
        store.open(0);
    }

    @BeforeEach
    void restartWithOneRow() throws IOException {
        start();
        store.execute(new StoreOp.Mark(StoreFixture.mark(1, 1)), events);
        record("");
        store.close();
        start();
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    /** Also checks what the page and verify would read. */
    private void record(String further) throws IOException {
        int next = payloads.size() + 1;
        payloads.add(StoreFixture.payload("s1", next) + further);
        store.execute(new StoreOp.Append(new Entries(next, StoreFixture.run(StoreFixture.A, next, payloads.get(next - 1))), false), events);
        store.execute(new StoreOp.Commit(next), events);
        store.sync();
        for (int round = 0; round < 10; round++) {
            nanos += Duration.ofHours(1).toNanos();
            Stores.deliver(store, 100);
        }
        assertEquals(rows().length(), LiveFiles.attributes(dir.resolve("s1.csv")).size());
    }

    private String rows() {
        return StoreFixture.expectedCsv(payloads, payloads.size()).get("s1.csv");
    }

    private void assertReturnsAfter(FileChannel held) throws IOException {
        assertEquals(rows(), Files.readString(dir.resolve("s1.csv.beside")));
        held.close();
        record("");
        assertEquals(rows(), Files.readString(dir.resolve("s1.csv")));
        assertFalse(Files.exists(dir.resolve("s1.csv.beside")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"DELETE", "WRITE|DELETE", "READ|WRITE|DELETE"})
    void lockedCsvFileGetsAllRowsOnceUnlockedDespiteANewColumnAndARestart(String unshared) throws Exception {
        FileChannel held = hold("s1.csv", unshared);
        record("");
        record("|co2_ppm=400");
        store.close();
        start();
        record("");
        assertReturnsAfter(held);
    }

    @ParameterizedTest
    @ValueSource(strings = {"DELETE", "WRITE|DELETE", "READ|WRITE|DELETE"})
    void lockedCsvFileWhoseRowsAMergeReplacedIsUpdatedOnceUnlocked(String unshared) throws Exception {
        FileChannel held = hold("s1.csv", unshared);
        store.execute(new StoreOp.Cut(0, null), events);
        payloads.clear();
        store.execute(new StoreOp.Mark(StoreFixture.mark(2, 1)), events);
        record("");
        assertReturnsAfter(held);
    }

    @Test
    void replacingABrieflyLockedFileWaitsUntilItIsUnlocked() throws Exception {
        Path file = Files.writeString(dir.resolve("file"), "old");
        Path next = Files.writeString(dir.resolve("next"), "new");
        FileChannel held = hold("file", "WRITE|DELETE");
        assertThrows(FileHeld.class, () -> FileChanges.AT_ONCE.replace(next, file));
        CompletableFuture.delayedExecutor(300, TimeUnit.MILLISECONDS).execute(new FutureTask<>(() -> {
            held.close();
            return held;
        }));
        FileChanges.PATIENT.replace(next, file);
        assertEquals("new", Files.readString(file));
    }

    @Test
    void aReaderAlwaysFindsAFileThatIsBeingReplaced() throws Exception {
        Path file = Files.writeString(dir.resolve("file"), "old");
        FutureTask<Path> writer = new FutureTask<>(() -> {
            for (int i = 0; i < 300; i++) {
                try (FileChannel open = LiveFiles.open(file)) {
                    FileChanges.PATIENT.replace(Files.writeString(dir.resolve("next"), "new"), file);
                    assertEquals(3, open.size());
                }
            }
            return file;
        });
        new Thread(writer).start();
        while (!writer.isDone()) {
            LiveFiles.open(file).close();
        }
        writer.get();
    }
}
