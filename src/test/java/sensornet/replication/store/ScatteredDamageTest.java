package sensornet.replication.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import sensornet.FullTier;
import sensornet.model.Entries;
import sensornet.replication.csvfile.CheckedFile;
import sensornet.replication.csvfile.DamagedFile;
import sensornet.replication.csvfile.PageSums;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.csv.TrimGate;
import sensornet.replication.store.directory.RealDisk;
import sensornet.replication.store.disk.ChangedByOthers;
import sensornet.replication.store.disk.Disk;
import sensornet.replication.store.disk.DiskFile;
import sensornet.replication.store.journal.SealedFiles;

/** Damages the journal and the CSV files at once. Saved checksums must not prevent a repair that a full check would make (G12). */
@FullTier
class ScatteredDamageTest {
    private static final List<String> FILES = List.of("s0.csv", "s1.csv");
    private static final int SEALED = 20_000;
    private static final int NOTED_ROWS = 6_000;
    private static final int ALL_ROWS = 6_400;
    private static final int MOST_DRAWS = 6;

    @TempDir
    Path dir;
    private long freeBytes = Long.MAX_VALUE;
    private final MemoryDisk memory = new MemoryDisk() {
        @Override
        public long free() {
            return freeBytes;
        }
    };
    private CheckedDisk disk;
    private Store store;
    private long nanos;

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("damage.seeds", 60));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void recoverableDamageInJournalAndCsvFilesIsRepairedAcrossRestarts(int seed) throws IOException {
        Random random = new Random(seed * 7_919L);
        List<String> sound = fill(memory);
        damageRepairably(random, sound);
        for (int restarts = random.nextInt(4); restarts > 0; restarts--) {
            start(memory);
            if (random.nextBoolean()) {
                readCsvFiles();
            }
            work(random.nextInt(20));
        }
        start(memory);
        assertRepairs(sound);
    }

    @Test
    void damagedJournalAndCsvFileAreBothRepairedIfStartupFindsTheCsvDamageFirst() throws IOException {
        List<String> sound = fill(memory);
        flip(SealedFiles.among(memory.list()).get(1).name(), 0.5);
        flip("s0.csv", 0.99);
        start(memory);
        assertRepairs(sound);
    }

    @Test
    void damagedJournalAndCsvFileAreBothRepairedOnANearlyFullDisk() throws IOException {
        List<String> sound = fill(memory);
        flip(SealedFiles.among(memory.list()).get(1).name(), 0.5);
        flip("s0.csv", 0.7);
        start(memory);
        freeBytes = TrimGate.RESERVE;
        assertRepairs(sound);
    }

    @Test
    void damageThatAReaderFoundIsRepairedAtTheNextStartup() throws IOException {
        Disk real = new RealDisk(dir);
        List<String> sound = fill(real);
        Path file = dir.resolve("s0.csv");
        byte[] content = Files.readAllBytes(file);
        content[content.length / 2] ^= 1;
        Files.write(file, content);
        start(real);
        assertTrue(real.exists("checked-pages"));
        try (CheckedFile reader = CheckedFile.open(file)) {
            assertThrows(DamagedFile.class, () -> reader.fill(0, content, content.length));
        }
        assertFalse(real.exists("checked-pages"));
        start(real);
        assertEquals(sound, rows(real));
    }

    /** Draws again if a reading is damaged in both copies, which nothing can repair. About one draw in eight does that. */
    private void damageRepairably(Random random, List<String> sound) {
        Map<String, byte[]> intact = memory.backup();
        List<SealedFiles.Part> parts = SealedFiles.among(memory.list());
        for (int draw = 0; draw < MOST_DRAWS; draw++) {
            for (int i = random.nextInt(3); i >= 0; i--) {
                flip(random.nextInt(5) == 0 ? "journal" : parts.get(random.nextInt(parts.size())).name(), random.nextDouble());
                flip(FILES.get(random.nextInt(FILES.size())), random.nextDouble());
            }
            if (fullCheckRestores(sound)) {
                return;
            }
            intact.forEach(memory::rot);
        }
        fail("a full check repaired none of " + MOST_DRAWS + " random damages");
    }

    private void assertRepairs(List<String> sound) throws IOException {
        readCsvFiles();
        work(Integer.MAX_VALUE);
        assertTrue(sound.equals(rows(memory)), "the CSV files are repaired");
        FILES.forEach(memory::remove);
        assertTrue(fullCheckRestores(sound), "the journal is repaired");
    }

    private boolean fullCheckRestores(List<String> sound) {
        MemoryDisk copy = new MemoryDisk();
        copy.restore(memory.backup());
        copy.remove("checked");
        try {
            new Store(copy, true, () -> nanos, () -> 0, null, SEALED).open(0);
            return sound.equals(rows(copy));
        } catch (IOException e) {
            return false;
        }
    }

    private void start(Disk below) throws IOException {
        stop();
        disk = new CheckedDisk(below, dir, () -> nanos);
        store = new Store(disk, true, () -> nanos, () -> 0, null, SEALED);
        store.open(0);
        disk.start(Duration.ofDays(1));
    }

    @AfterEach
    void stop() throws IOException {
        if (disk != null) {
            store.close();
            disk.close();
        }
    }

    private List<String> fill(Disk below) throws IOException {
        start(below);
        RecordedEvents events = new RecordedEvents();
        store.execute(new StoreOp.Mark(StoreFixture.mark(1_000, 1)), events);
        for (int last = 100; last <= ALL_ROWS; last += 100) {
            int first = last - 99;
            String[] payloads = IntStream.rangeClosed(first, last).mapToObj(i -> StoreFixture.payload("s" + i % 2, i))
                    .toArray(String[]::new);
            store.execute(new StoreOp.Append(new Entries(first, StoreFixture.run(StoreFixture.B, first, payloads)), false), events);
            store.execute(new StoreOp.Commit(last), events);
            store.sync();
            if (last >= NOTED_ROWS) {
                work(Integer.MAX_VALUE);
            }
        }
        return rows(below);
    }

    private void work(int steps) throws IOException {
        boolean more = true;
        for (int step = 0; more && step < steps; step++) {
            nanos += Duration.ofMinutes(1).toNanos();
            more = Stores.deliver(store, 200);
        }
    }

    /** Flips one bit at that fraction of the file's length. */
    private void flip(String name, double place) {
        byte[] content = memory.content(name);
        content[(int) (place * content.length)] ^= 1;
        memory.rot(name, content);
    }

    /** Reads each file as the weekly check does. */
    private void readCsvFiles() throws IOException {
        for (String name : FILES) {
            try {
                read(disk, name);
            } catch (ChangedByOthers e) {
                assertThat(disk.damaged()).contains(name);
            }
        }
    }

    private static List<String> rows(Disk from) throws IOException {
        return List.of(read(from, FILES.get(0)), read(from, FILES.get(1)));
    }

    private static String read(Disk from, String name) throws IOException {
        try (DiskFile file = from.open(name)) {
            byte[] content = new byte[(int) file.size()];
            PageSums.Source source = file::read;
            source.fill(0, content, content.length);
            return new String(content, StandardCharsets.ISO_8859_1);
        }
    }
}
