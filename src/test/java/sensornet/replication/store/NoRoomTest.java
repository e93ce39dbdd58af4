package sensornet.replication.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.replication.store.StoreFixture.A;
import static sensornet.replication.store.StoreFixture.mark;
import static sensornet.replication.store.StoreFixture.run;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.replication.journal.JournalSnapshot;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.disk.SideFile;
import sensornet.replication.store.journal.SealedFiles;

/** A peer starts on a disk that has no room for a second copy of its largest file. */
class NoRoomTest {
    private static final int ROWS = 1_500;

    /** Has a certain size: what is deleted makes room. */
    private static final class SmallDisk extends MemoryDisk {
        private long size = 1L << 40;

        void leave(long free) {
            size += free - free();
            fillUp(free);
        }

        @Override
        public long free() {
            return size - list().stream().mapToLong(this::length).sum();
        }

        @Override
        public void delete(String name) throws IOException {
            super.delete(name);
            fillUp(free());
        }

        @Override
        public void rename(String from, String to) throws IOException {
            super.rename(from, to);
            fillUp(free());
        }
    }

    private final SmallDisk disk = new SmallDisk();
    private final StoreFixture f;

    NoRoomTest() throws IOException {
        f = new StoreFixture(disk, 1 << 20);
        f.execute(new StoreOp.Mark(mark(1, 1)));
        f.append(1, run(A, 1, ROWS));
        f.commit(ROWS);
    }

    @Test
    void aChangedFileIsRebuiltWithoutASecondCopy() throws IOException {
        String sound = f.csv("s1");
        disk.put("s1.csv", sound.replace(",700.50,", ",000.50,").getBytes(StandardCharsets.US_ASCII));
        disk.leave(sound.length() / 2);
        f.reopen();
        assertEquals(sound, f.csv("s1"));
        assertEquals(List.of("found a damaged CSV file, and rebuilds it from its journal"), f.told);

        disk.put("s1.csv", sound.replace(",700.50,", ",7,").getBytes(StandardCharsets.US_ASCII));
        disk.leave(sound.length() / 2);
        f.append(ROWS + 1, run(A, ROWS + 1, ROWS + 1));
        for (int look = 0; look < 2; look++) {
            f.nanos += Duration.ofMinutes(1).toNanos();
            f.commit(ROWS + 1);
        }
        assertEquals(StoreFixture.expectedCsv(f.payloads(1 << 20), ROWS + 1), f.actualCsv());
        assertFalse(disk.exists("s1.replaced"));
    }

    /** The peer is in the middle of copying the CSV file without its oldest 700 rows. */
    private void trim() throws IOException {
        f.execute(new StoreOp.Trim(700));
        f.store.sync();
        while (!disk.exists("s1.csv.tmp")) {
            assertTrue(Stores.deliver(f.store, 20));
        }
    }

    /** 1,500 old readings, and young ones until the disk takes no more: the last line is torn. Returns what was stored. */
    private List<String> fillToTheLastByte(int free) throws IOException {
        f.millis = Instant.parse("2026-03-01T00:00:00Z").toEpochMilli();
        f.keepForMs = Duration.ofDays(30).toMillis();
        List<String> all = new ArrayList<>(f.payloads(1 << 20));
        disk.leave(free);
        assertThrows(IOException.class, () -> {
            for (int n = ROWS + 1; n < 2 * ROWS; n++) {
                String young = "DATA|s" + n % 3 + "|2026-02-28T23:00:00Z|" + n + "||";
                f.append(n, run(A, n, young));
                all.add(young);
                f.commit(n);
            }
        });
        assertEquals(0, disk.free());
        return all;
    }

    @Test
    void withNoByteFreeOldReadingsExpireFirst() throws IOException {
        for (int free = 5_000; free < 5_200; free += 41) {
            NoRoomTest each = new NoRoomTest();
            List<String> all = each.fillToTheLastByte(free);
            JournalSnapshot log = each.f.reopen().log();
            assertEquals(ROWS, log.trimmed());
            assertTrue(log.committed() >= all.size() - 1);
            assertEquals(StoreFixture.expectedCsv(all, ROWS, log.committed()), each.f.actualCsv());
            assertTrue(each.disk.length("journal") < 6_000, "though it is too short to be sealed");
            assertEquals(log, each.f.reopen().log());
            assertEquals(all.subList(ROWS, (int) log.committed()), each.f.payloads(1 << 20).subList(0, (int) log.committed() - ROWS));
        }
    }

    @Test
    @Tag("long")
    void aCrashAtAnyStepOfThatLosesNothing() throws IOException {
        boolean finished = false;
        for (int steps = 0; !finished && steps < 200; steps++) {
            NoRoomTest each = new NoRoomTest();
            List<String> all = each.fillToTheLastByte(5_000);
            each.disk.stopAfter(steps);
            try {
                each.f.reopen();
                finished = true;
            } catch (IOException e) {
                each.disk.crash(new Random(steps), MemoryDisk.Loss.NONE);
            }
            each.disk.stopAfter(Long.MAX_VALUE);
            each.disk.leave(each.disk.free());
            JournalSnapshot log = each.f.reopen().log();
            assertTrue(log.committed() >= all.size() - 1);
            assertEquals(StoreFixture.expectedCsv(all, ROWS, log.committed()), each.f.actualCsv(), steps + " steps");
        }
        assertTrue(finished);
    }

    /** There was no room to compress it, so it would go on growing. */
    @Test
    void theJournalGivesItsRoomBackToo() throws IOException {
        SmallDisk small = new SmallDisk();
        StoreFixture g = new StoreFixture(small, 4_000);
        g.execute(new StoreOp.Mark(mark(1, 1)));
        for (int n = 1; n <= 600; n += 5) {
            small.leave(n < 400 ? 1 << 30 : 3_000);
            g.append(n, run(A, n, n + 4));
            g.commit(n + 4);
        }
        small.leave(3_000);
        g.append(601, run(A, 601, "DATA|s1|2026-03-01T00:00:00Z|1||"));
        g.commit(601);
        List<String> all = g.payloads(1 << 20);
        small.leave(0);
        long before = small.length("journal");
        g.millis = Instant.parse("2026-03-01T00:00:00Z").toEpochMilli();
        g.keepForMs = Duration.ofDays(30).toMillis();
        assertEquals(600, g.reopen().log().trimmed());
        assertTrue(small.length("journal") < before / 2);
        assertEquals(List.of(), SealedFiles.among(small.list()));
        assertEquals(601, g.reopen().log().committed());
        assertEquals(StoreFixture.expectedCsv(all, 600, 601), g.actualCsv());
    }

    @Test
    void aFullDiskIsNoReasonToTrustAWrongClock() throws IOException {
        fillToTheLastByte(5_000);
        f.millis += Duration.ofDays(365).toMillis();
        assertEquals(ROWS, f.reopen().log().trimmed());
    }

    @Test
    void afterATrimThatWasGivenUp() throws IOException {
        trim();
        disk.leave(20_000);
        Stores.deliver(f.store, 10_000);
        f.append(ROWS + 1, run(A, ROWS + 1, ROWS + 3));
        f.commit(ROWS + 3);
        f.reopen();
        assertTrue(f.csv("s1").startsWith(StoreFixture.HEADER + "701,") && f.csv("s1").contains("\n1503,"));
    }

    @Test
    void withRoomForTheRowsOfACopyAndNotForItsHeader() throws IOException {
        trim();
        disk.delete("s1.csv.tmp");
        disk.leave(disk.length("s1.csv") - f.csv("s1").indexOf("\n701,") - 1 + 50);
        f.reopen();
        assertTrue(f.csv("s1").startsWith(StoreFixture.HEADER + "701,"));
    }

    /** The power failed on a disk that ignores flushes, and the CSV file was ahead of the journal. */
    @Test
    void withRowsThatTheJournalDoesNotHave() throws IOException {
        trim();
        byte[] forced = disk.content("journal");
        f.append(ROWS + 1, run(A, ROWS + 1, ROWS + 3));
        f.execute(new StoreOp.Commit(ROWS + 3));
        f.store.sync();
        Stores.deliver(f.store, 3);
        disk.put("journal", forced);
        disk.leave(20_000);
        f.reopen();
        assertTrue(disk.exists("orphaned-rows-1"));
    }

    @Test
    void afterAReadingWithANewQuantity() throws IOException {
        disk.leave(50_000);
        f.append(ROWS + 1, run(A, ROWS + 1, StoreFixture.payload("s1", ROWS + 1) + "|co2_ppm=400"));
        assertThrows(IOException.class, () -> f.commit(ROWS + 1));
        f.reopen();
        assertTrue(f.csv("s1").contains("\n1501,"));
    }

    /** Else the peer would stop although there is room for many readings, and again after each start. */
    @Test
    @Tag("long")
    void theJournalIsNotCompressedWhenThatWouldFillTheDisk() throws IOException {
        for (int free = 20_000; free < 100_000; free += 3_000) {
            SmallDisk small = new SmallDisk();
            StoreFixture g = new StoreFixture(small, 20_000);
            g.execute(new StoreOp.Mark(mark(1, 1)));
            g.append(1, run(A, 1, 500));
            g.commit(500);
            small.leave(free);
            assertThrows(IOException.class, () -> {
                for (int n = 501; n < 5_000; n++) {
                    g.append(n, run(A, n, n));
                    g.commit(n);
                }
            });
            assertEquals(List.of(), small.list().stream().filter(name -> name.endsWith(SideFile.TEMP)).toList(), free + " bytes");
            small.leave(1 << 30);
            g.reopen();
            g.finish();
            assertTrue(small.list().stream().anyMatch(SealedFiles::isName));
        }
    }
}
