package sensornet.replication.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.base.Threads;
import sensornet.base.file.FileChanges;
import sensornet.model.Entries;
import sensornet.monitor.query.CsvReadings;
import sensornet.monitor.query.Histories;
import sensornet.monitor.query.SensorHistory;
import sensornet.process.Await;
import sensornet.replication.csvfile.CheckedFile;
import sensornet.replication.csvfile.DamagedFile;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.directory.RealDisk;
import sensornet.replication.store.disk.FileView;
import sensornet.replication.store.journal.SealedPart;

/** A store on real files, whose time the test moves. */
class CheckedDiskTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Duration NEVER = Duration.ofDays(1);

    @TempDir
    Path dir;
    private final AtomicLong nanos = new AtomicLong();
    private final RecordedEvents events = new RecordedEvents();
    private CheckedDisk disk;
    private Store store;
    private long last;
    private long counter;

    private void open(Duration beforeWalk, int sealed) throws IOException {
        disk = new CheckedDisk(new RealDisk(dir), dir, nanos::get);
        store = new Store(disk, true, nanos::get, () -> 0, null, sealed);
        boolean isNew = store.open(0).log().last() == 0;
        disk.start(beforeWalk);
        if (isNew) {
            execute(new StoreOp.Mark(StoreFixture.mark(1, 1)));
        }
    }

    private void open() throws IOException {
        open(NEVER, SealedPart.SIZE);
    }

    @AfterEach
    void close() {
        StoreFixture.release(store);
        disk.close();
    }

    private void execute(StoreOp op) throws IOException {
        store.execute(op, events);
        work();
    }

    private void work() throws IOException {
        store.sync();
        for (boolean more = true; more; ) {
            more = Stores.deliver(store, 1_000);
        }
    }

    private void add(int rows, String further) throws IOException {
        String[] payloads = IntStream.range(0, rows).mapToObj(i -> StoreFixture.payload("s1", i) + further).toArray(String[]::new);
        execute(new StoreOp.Append(new Entries(last + 1, StoreFixture.run(StoreFixture.A, counter + 1, payloads)), false));
        last += rows;
        counter += rows;
        execute(new StoreOp.Commit(last));
    }

    private void cut(long to) throws IOException {
        execute(new StoreOp.Cut(to, null));
        last = to;
    }

    private Path file() {
        return dir.resolve("s1.csv");
    }

    private String read() throws IOException {
        try (CheckedFile file = CheckedFile.open(file())) {
            byte[] bytes = new byte[(int) file.size()];
            return new String(bytes, 0, file.fill(0, bytes, bytes.length), StandardCharsets.US_ASCII);
        }
    }

    /** Turns 1013.2 into 1011.2 in that row, which still looks like one. */
    private void damage(long row) throws IOException {
        String text = Files.readString(file());
        try (RandomAccessFile out = new RandomAccessFile(file().toFile(), "rw")) {
            out.seek(text.indexOf("1013.2", text.indexOf("\n" + row + ",")) + 3);
            out.write('1');
        }
    }

    private void pass(long seconds) throws IOException {
        nanos.addAndGet(seconds * SECOND);
        if (store.isLookDue(false)) {
            work();
        }
    }

    @Test
    @Tag("long")
    void concurrentReaderSeesNoDamageDuringNewColumnsExpiryAndTruncation() throws Exception {
        open();
        add(100, "");
        Random random = new Random(1);
        long expired = 0;
        for (int start = 0; start < 3; start++) {
            AtomicBoolean done = new AtomicBoolean();
            AtomicBoolean refused = new AtomicBoolean();
            Thread reader = Threads.start("reader", () -> {
                while (!done.get()) {
                    try {
                        read();
                    } catch (IOException e) {
                        refused.set(true);
                    }
                }
            });
            try {
                for (int step = 0; step < 40; step++) {
                    add(200 + random.nextInt(300), step % 8 == 0 ? "|q" + start + "x" + step + "=1" : "");
                    if (random.nextBoolean()) {
                        cut(last - random.nextInt(step % 16 == 0 ? 1 : 200));
                    } else if (random.nextInt(3) == 0) {
                        expired = (expired + last) / 2;
                        execute(new StoreOp.Trim(expired));
                    }
                    assertTrue(Files.readString(file()).equals(read()));
                }
            } finally {
                done.set(true);
                reader.join();
            }
            assertFalse(refused.get());
            assertFalse(Files.exists(dir.resolve("s1.replaced")));
            close();
            open();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"column", "expiry", "cut"})
    void damagedRowIsStillRepairedAfterANewColumnExpiryOrTruncation(String change) throws IOException {
        open();
        add(2_000, "");
        damage(1_500);
        switch (change) {
            case "column" -> add(1, "|lux=1");
            case "expiry" -> execute(new StoreOp.Trim(100));
            default -> cut(1_501);
        }
        pass(1);
        assertThat(read()).doesNotContain("1011.2");
        assertThat(read()).contains("\n1500,", "\n" + last + ",");
    }

    @Test
    void readingADamagedFileForTheArchiveThrows() throws IOException {
        open();
        add(10, "");
        damage(5);
        try (FileView view = FileView.open(file())) {
            assertThrows(DamagedFile.class, () -> view.read(0, new byte[100], 0, 100));
        }
    }

    @Test
    void damagedFileCannotBeOpenedWhileItAwaitsRepair() throws IOException {
        open();
        add(2_000, "");
        damage(1_500);
        assertThrows(DamagedFile.class, this::read);
        assertThrows(DamagedFile.class, () -> CheckedFile.open(file()).close());
    }

    @Test
    void readsOfADeletedCsvFileFailUntilItIsRebuilt() throws IOException {
        open();
        add(10, "");
        String sound = read();
        pass(60);
        FileChanges.PATIENT.delete(file()); // on Windows, a plain delete leaves an open file under its name
        try (SensorHistory history = Histories.of(file().getParent())) {
            assertEquals(List.of("s1"), new CsvReadings(history).sensors());
            assertThrows(DamagedFile.class, () -> history.extent("s1", Long.MIN_VALUE, Long.MAX_VALUE, () -> { }));
            assertThrows(DamagedFile.class, () -> new CsvReadings(history).between("s1", 0, Long.MAX_VALUE, reading -> { }));
        }
        pass(1);
        assertEquals(sound, read());
    }

    @Test
    void sensorNeverAppearsEmptyWhileItsFileIsBeingRebuilt() throws Exception {
        open();
        add(10, "");
        AtomicBoolean done = new AtomicBoolean();
        FutureTask<Boolean> reader = new FutureTask<>(() -> isNeverEmptyUntil(done));
        Threads.start("reader", reader);
        try {
            for (int round = 0; round < 100; round++) {
                FileChanges.PATIENT.delete(file());
                assertThrows(DamagedFile.class, this::read);
                pass(Duration.ofDays(1).toSeconds()); // so that the pause before a rebuild does not grow
            }
        } finally {
            done.set(true);
        }
        assertTrue(reader.get());
        assertEquals(11, read().lines().count());
    }

    private boolean isNeverEmptyUntil(AtomicBoolean done) throws IOException {
        try (SensorHistory history = Histories.of(dir)) {
            while (!done.get()) {
                if (isEmpty(history)) {
                    return false;
                }
            }
            return true;
        }
    }

    private static boolean isEmpty(SensorHistory history) throws IOException {
        try {
            return history.extent("s1", Long.MIN_VALUE, Long.MAX_VALUE, () -> { }).isEmpty();
        } catch (DamagedFile e) {
            return false; // a refusal is an honest answer
        }
    }

    @Test
    void rebuildDelayDoublesEachTimeAFileIsDamagedAgain() throws IOException {
        open();
        add(10, "");
        String sound = read();
        for (long pause : new long[] {0, 1, 2, 4, 8}) {
            pass(60);
            damage(5);
            assertThrows(DamagedFile.class, this::read);
            if (pause > 0) {
                pass(pause - 1);
                assertThrows(DamagedFile.class, this::read);
            }
            pass(1);
            assertEquals(sound, read());
        }
    }

    @Test
    @Tag("long")
    void backgroundScanAfterStartupFindsDamageInUnreadRows() throws IOException {
        open(NEVER, 20_000);
        for (int i = 0; i < 12; i++) { // more than the walk reads at a time
            add(1_000, "");
        }
        String sound = read();
        close();
        damage(7_999);
        open(Duration.ofMillis(10), 20_000);
        Await.until("the damage is found", () -> disk.damaged().equals(List.of("s1.csv")));
        pass(1);
        assertTrue(sound.equals(read()));
    }

    @Test
    void startupRepairsDamageInTheFirstRowsOfAnAlreadyCheckedFile() throws IOException {
        open(NEVER, 20_000);
        add(1_000, "");
        assertTrue(Files.exists(dir.resolve("checked")));
        String sound = read();
        close();
        damage(5);
        open(NEVER, 20_000);
        assertEquals(sound, read());
    }
}
