package sensornet.replication.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.FullTier;
import sensornet.model.Entries;
import sensornet.model.Identity;
import sensornet.replication.csvfile.PageSums;
import sensornet.replication.journal.Recovered;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.disk.ChangedByOthers;
import sensornet.replication.store.disk.DiskFile;

/** A start with saved checksums leaves old rows unread, and still comes to the files of a start that reads everything. */
@FullTier
class QuickStartTest {
    private static final String SUMS = "checked-pages";
    private static final String FILE = "s1.csv";
    /** A note comes every 500 rows. */
    private static final int SEALED = 20_000;

    @TempDir
    Path dir;
    private final CountingDisk memory = new CountingDisk();
    private final RecordedEvents events = new RecordedEvents();
    private final List<String> told = new ArrayList<>();
    private CheckedDisk disk;
    private Store store;
    private long nanos;
    private long last;
    private long before;
    private int starts;
    private long counter;

    private Recovered start() throws IOException {
        close();
        memory.reset();
        disk = new CheckedDisk(memory, dir, () -> nanos);
        store = new Store(disk, true, () -> nanos, () -> 0, null, SEALED);
        store.onDamage(told::add);
        Recovered recovered = store.open(0);
        disk.start(Duration.ofDays(1));
        last = recovered.log().last();
        before = recovered.log().trimmed();
        counter = 0;
        starts++;
        return recovered;
    }

    @AfterEach
    void close() {
        if (disk != null) {
            disk.close();
        }
    }

    private void execute(StoreOp op) throws IOException {
        store.execute(op, events);
        store.sync();
        for (boolean more = true; more; ) {
            more = Stores.deliver(store, 1_000);
        }
    }

    private void add(int rows, int sensors, String further) throws IOException {
        if (counter == 0) {
            execute(new StoreOp.Mark(StoreFixture.mark(1_000L * starts, last + 1)));
        }
        for (int done = 0; done < rows; done += 100) {
            String[] payloads = IntStream.range(done, Math.min(rows, done + 100))
                    .mapToObj(i -> StoreFixture.payload("s" + (1 + i % sensors), i) + further).toArray(String[]::new);
            Identity origin = new Identity("a", starts);
            store.execute(new StoreOp.Append(new Entries(last + 1, StoreFixture.run(origin, counter + 1, payloads)), false), events);
            last += payloads.length;
            counter += payloads.length;
        }
        execute(new StoreOp.Commit(last));
    }

    private byte[] fill() throws IOException {
        start();
        add(40_000, 1, "");
        return memory.content(FILE);
    }

    /** Another digit in the middle, so that the row still looks like one. */
    private void rot(String name) {
        byte[] content = memory.content(name);
        int at = new String(content, StandardCharsets.ISO_8859_1).indexOf("1013.2", content.length / 2);
        if (at >= 0) {
            content[at + 3] = '1';
            memory.rot(name, content);
        }
    }

    private void readChecked(String name) throws IOException {
        try (DiskFile file = disk.open(name)) {
            PageSums.Source source = file::read;
            source.fill(0, new byte[(int) file.size()], (int) file.size());
        }
    }

    private void letAMinutePass() throws IOException {
        nanos += Duration.ofMinutes(1).toNanos();
        execute(new StoreOp.Commit(0));
    }

    private void assertQuickStart() throws IOException {
        start();
        assertTrue(memory.bytesRead(FILE) < memory.length(FILE) / 2, memory.bytesRead(FILE) + " of " + memory.length(FILE) + " bytes");
        assertTrue(memory.bytesRead("sealed") < 2 * SEALED, memory.bytesRead("sealed") + " bytes of sealed files");
        readChecked(FILE);
    }

    @Test
    void startupSkipsOldRowsAcrossRepeatedAppendsAndRestarts() throws IOException {
        fill();
        for (int i = 0; i < 3; i++) {
            assertQuickStart();
            add(700, 1, "");
        }
        assertEquals(List.of(), told);
    }

    @Test
    void startupRepairsATornRowAndAMissingNewFileWithoutReadingOldRows() throws IOException {
        fill();
        add(2, 2, "");
        byte[] whole = memory.content(FILE);
        memory.put(FILE, Arrays.copyOf(whole, whole.length - 5));
        memory.remove("s2.csv");
        assertQuickStart();
        assertArrayEquals(whole, memory.content(FILE));
        assertTrue(memory.exists("s2.csv"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"column", "expiry"})
    void startupStillSkipsOldRowsRightAfterANewColumnOrExpiry(String change) throws IOException {
        fill();
        change(change);
        assertQuickStart();
    }

    private void change(String change) throws IOException {
        switch (change) {
            case "column" -> add(1, 1, "|lux=1");
            case "expiry" -> execute(new StoreOp.Trim(100));
            default -> assertThrows(ChangedByOthers.class, () -> readChecked(FILE));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"column", "expiry", "reader"})
    void damageInOldRowsIsRepairedWhenTheyAreNextReadOrRewritten(String by) throws IOException {
        fill();
        rot(FILE);
        start();
        assertEquals(List.of(), told);
        change(by);
        letAMinutePass();
        assertThat(new String(memory.content(FILE), StandardCharsets.US_ASCII)).doesNotContain("1011.2");
        assertEquals(1, told.size());
        readChecked(FILE);
    }

    @Test
    void startupThatAddsAColumnDoesNotCopyADamagedRow() throws IOException {
        fill();
        String wider = StoreFixture.payload("s1", 1) + "|lux=1";
        store.execute(new StoreOp.Append(new Entries(last + 1, StoreFixture.run(StoreFixture.B, 1, wider)), false), events);
        store.execute(new StoreOp.Commit(last + 1), events);
        store.sync();
        rot(FILE);
        start();
        String rows = new String(memory.content(FILE), StandardCharsets.US_ASCII);
        assertThat(rows).contains(",lux\n");
        assertThat(rows).doesNotContain("1011.2");
    }

    @ParameterizedTest
    @ValueSource(ints = {100, -100})
    void startupRepairsDamageAtEitherEndOfACsvFile(int offset) throws IOException {
        byte[] sound = fill();
        byte[] content = sound.clone();
        content[Math.floorMod(offset, content.length)] ^= 1;
        memory.rot(FILE, content);
        start();
        assertArrayEquals(sound, memory.content(FILE));
        readChecked(FILE);
    }

    /** A store on a plain disk does what 0.8.0 does: it writes notes, and leaves the sums as they are. */
    @ParameterizedTest
    @ValueSource(strings = {"missing", "empty", "damaged", "of another note"})
    void withoutValidChecksumsOnlyTheNextStartupReadsTheWholeCsvFile(String sums) throws IOException {
        fill();
        start();
        add(700, 1, ""); // so that the note's checksum is one that was resumed
        byte[] saved = memory.content(SUMS);
        switch (sums) {
            case "missing" -> memory.remove(SUMS);
            case "empty" -> memory.put(SUMS, new byte[0]);
            case "damaged" -> {
                saved[saved.length / 2] ^= 1;
                memory.rot(SUMS, saved);
            }
            default -> {
                store = new Store(memory, true, () -> nanos, () -> 0, null, SEALED);
                store.open(0);
                add(700, 1, "");
            }
        }
        start();
        assertTrue(memory.bytesRead(FILE) >= memory.length(FILE));
        assertTrue(memory.bytesRead("sealed") < 2 * SEALED, "the note itself still counts");
        letAMinutePass();
        assertQuickStart();
    }

    @Test
    void checkOfALargeJournalIsDeferredAfterStartup() throws IOException {
        Store plain = new Store(memory, true, () -> nanos, () -> 0, null, 1 << 20);
        plain.open(0);
        store = plain;
        starts = 1;
        add(500_100, 1, "");
        letAMinutePass();
        store = new Store(memory, true, () -> nanos, () -> 0, null, 1 << 20);
        store.open(0);
        assertFalse(Stores.hasBacklog(store));
        nanos += Store.START_REST.toNanos();
        assertTrue(Stores.hasBacklog(store));
    }

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("start.seeds", 12));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void crashRecoveryGivesTheSameCsvFilesWithAndWithoutSavedChecksums(int seed) throws IOException {
        Random random = new Random(seed);
        start();
        add(2_500, 2, "");
        for (int life = 0; life < 5; life++) {
            memory.stopAfter(random.nextInt(120));
            try {
                live(random);
            } catch (IOException stopped) {
                assertFalse(stopped instanceof ChangedByOthers, stopped::toString);
            }
            memory.crash(random, MemoryDisk.Loss.values()[random.nextInt(2)]);
            if (random.nextInt(3) == 0 && memory.exists(FILE)) {
                rot(FILE);
            }
            MemoryDisk copy = new MemoryDisk();
            copy.restore(memory.backup());
            Recovered expected = new Store(copy, true, () -> nanos, () -> 0, null, SEALED).open(0);
            assertEquals(expected, start());
            readAllAndRepair();
            assertEquals(csvFiles(copy), csvFiles(memory));
        }
    }

    private void live(Random random) throws IOException {
        for (int step = 0; step < 4; step++) {
            add(1 + random.nextInt(900), 1 + random.nextInt(3), random.nextInt(6) == 0 ? "|q" + random.nextInt(4) + "=1" : "");
            if (random.nextInt(6) == 0) {
                before += (last - before) / 8;
                execute(new StoreOp.Trim(before));
            } else if (random.nextInt(6) == 0) {
                last -= random.nextLong(1 + (last - before) / 4);
                execute(new StoreOp.Cut(last, null));
                starts++;
                counter = 0;
            }
        }
    }

    private void readAllAndRepair() throws IOException {
        for (String name : csvFiles(memory).keySet()) {
            try {
                readChecked(name);
            } catch (ChangedByOthers e) {
                letAMinutePass();
                readChecked(name);
            }
        }
    }

    private static Map<String, String> csvFiles(MemoryDisk from) {
        Map<String, String> files = new TreeMap<>();
        from.list().stream().filter(name -> name.endsWith(".csv"))
                .forEach(name -> files.put(name, new String(from.content(name), StandardCharsets.ISO_8859_1)));
        return files;
    }
}
