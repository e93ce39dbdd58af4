package sensornet.replication.store.retention;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.replication.store.StoreFixture.A;
import static sensornet.replication.store.StoreFixture.B;
import static sensornet.replication.store.StoreFixture.mark;
import static sensornet.replication.store.StoreFixture.run;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import sensornet.base.LogLines;
import sensornet.model.Base;
import sensornet.model.Run;
import sensornet.replication.journal.JournalSnapshot;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.MemoryDisk;
import sensornet.replication.store.Store;
import sensornet.replication.store.StoreFixture;
import sensornet.replication.store.Stores;

/** What is too old leaves the journal; what has to be known of it stays. */
class StoreRetentionTest {
    private final StoreFixture f = new StoreFixture();

    StoreRetentionTest() throws IOException {
    }

    /** Entries 1..9 in view 1, of which the last three are of b; 10..12 in view 2. */
    private void fill(StoreFixture to) throws IOException {
        to.execute(new StoreOp.Mark(mark(1, 1)));
        to.append(1, run(A, 1, 6));
        to.append(7, run(B, 1, 3));
        to.execute(new StoreOp.Mark(mark(2, 10)));
        to.append(10, run(A, 7, 9));
        to.commit(11);
    }

    private void trim(long upTo) throws IOException {
        f.execute(new StoreOp.Trim(upTo));
        f.finish();
    }

    @Test
    void whatWasTrimmedIsGoneAndItsBaseIsAFunctionOfIt() throws IOException {
        fill(f);
        List<String> all = f.payloads(1000);
        for (int upTo = 1; upTo <= 11; upTo++) {
            trim(upTo);
            assertEquals(upTo, f.events.trimmed.get(upTo - 1));
            Map<sensornet.model.Identity, Long> lastOf = upTo <= 6 ? Map.of(A, (long) upTo)
                    : Map.of(A, Math.max(6L, upTo - 3L), B, Math.min(3L, upTo - 6L));
            Base expected = new Base(upTo, StoreFixture.hash(all.subList(0, upTo)), upTo < 10 ? mark(1, 1) : mark(2, 10), lastOf);
            JournalSnapshot state = new JournalSnapshot(upTo, 12, 11, StoreFixture.hash(all), Map.of(A, 9L, B, 3L),
                    upTo < 10 ? List.of(mark(1, 1), mark(2, 10)) : List.of(mark(2, 10)));
            for (int start = 0; start < 2; start++) {
                assertEquals(expected, f.base());
                assertEquals(all.subList(upTo, 12), f.payloads(1));
                assertEquals(StoreFixture.expectedCsv(all, upTo, 11), f.actualCsv());
                assertEquals(state, f.reopen().log());
            }
        }
        assertFalse(f.disk.exists("damaged-1"));
    }

    /** The protocol asks for nothing more before it has an answer. */
    @Test
    void whatHasLeftAlreadyIsAnsweredToo() throws IOException {
        fill(f);
        trim(5);
        trim(5);
        trim(3);
        assertEquals(List.of(5L, 5L, 5L), f.events.trimmed);
    }

    @Test
    void entriesAreAppendedWhileTheJournalIsTrimmed() throws IOException {
        StoreFixture f = new StoreFixture(new MemoryDisk(), 1 << 20);
        f.execute(new StoreOp.Mark(mark(1, 1)));
        for (int i = 1; i < 3_000; i += 10) {
            f.append(i, run(A, i, i + 9));
        }
        f.commit(3_000);
        f.execute(new StoreOp.Trim(1_234));
        f.store.sync();
        int last = 3_000;
        while (Stores.deliver(f.store, 20)) {
            assertEquals(f.events.trimmed.isEmpty(), f.base() == null); // then the CSV files are trimmed
            f.append(last + 1, run(A, last + 1, last + 5));
            last += 5;
            f.execute(new StoreOp.Commit(last));
            f.store.sync();
        }
        assertTrue(last > 3_050, "in pieces: " + last);
        assertEquals(List.of(1_234L), f.events.trimmed);
        f.append(last + 1, run(A, last + 1, last + 1));
        f.commit(last + 1);
        assertEquals(1_234, f.reopen().log().trimmed());
        assertEquals(last + 1 - 1_234, f.payloads(5_000).size());
        f.execute(new StoreOp.Cut(2_222, null));
        assertEquals(2_222, f.reopen().log().last());
    }

    /** Somebody has changed the file, and a cut came before it was made anew. After that it is as long as when the peer last looked. */
    @Test
    void oldRowsLeaveWhileAFileIsMadeAnewAfterACut() throws IOException {
        StoreFixture f = new StoreFixture(new MemoryDisk(), 1 << 20);
        f.execute(new StoreOp.Mark(mark(1, 1)));
        f.append(1, run(A, 1, 400));
        f.commit(400);
        List<String> all = f.payloads(1 << 20);
        f.disk.put("s1.csv", f.csv("s1").replace(".50,", ".51,").replaceFirst("\n2,.*", "").getBytes(StandardCharsets.UTF_8));
        f.execute(new StoreOp.Cut(399, null));
        f.execute(new StoreOp.Trim(100));
        f.finish();
        f.append(400, run(A, 400, 400));
        f.commit(400);
        assertEquals(StoreFixture.expectedCsv(all, 100, 400), f.actualCsv());
    }

    /** And the row that needs the column is cut. */
    @Test
    void oldRowsLeaveAFileThatWasAboutToGetAColumn() throws IOException {
        StoreFixture f = new StoreFixture(new MemoryDisk(), 1 << 20);
        f.execute(new StoreOp.Mark(mark(1, 1)));
        f.append(1, run(A, 1, 400));
        f.commit(400);
        List<String> all = f.payloads(1 << 20);
        f.execute(new StoreOp.Trim(100));
        f.store.sync();
        while (f.events.trimmed.isEmpty()) {
            assertTrue(Stores.deliver(f.store, 20));
        }
        f.append(401, run(A, 401, StoreFixture.payload("s1", 401) + "|lux=3"));
        f.execute(new StoreOp.Commit(401));
        f.store.sync();
        assertTrue(Stores.deliver(f.store, 1));
        f.execute(new StoreOp.Cut(400, null));
        f.finish();
        assertEquals(StoreFixture.expectedCsv(all, 100, 400), f.actualCsv());
    }

    /** Others fill the disk while a CSV file is copied without its oldest rows: between two pieces, or during one. */
    @Test
    void aFileForWhoseCopyThereIsNoRoomIsRebuiltInstead() throws IOException {
        for (boolean during : new boolean[] {false, true}) {
            int[] looks = {Integer.MAX_VALUE};
            MemoryDisk disk = new MemoryDisk() {
                @Override
                public long free() {
                    return looks[0]-- > 0 ? 1L << 30 : 0;
                }

                @Override
                public void delete(String name) throws IOException {
                    super.delete(name);
                    if (name.equals("s1.csv")) {
                        fillUp(60_000);
                    }
                }
            };
            StoreFixture f = new StoreFixture(disk, 1 << 20);
            f.execute(new StoreOp.Mark(mark(1, 1)));
            f.append(1, run(A, 1, 1_500));
            f.commit(1_500);
            List<String> all = f.payloads(1 << 20);
            f.execute(new StoreOp.Trim(700));
            f.store.sync();
            while (!disk.exists("s1.csv.tmp")) {
                assertTrue(Stores.deliver(f.store, 20));
            }
            looks[0] = during ? 1 : 0;
            disk.fillUp(0);
            Stores.deliver(f.store, 10_000);
            f.finish();
            assertFalse(disk.exists("s1.csv.tmp"));
            assertNull(f.store.trimTrouble());
            assertEquals(StoreFixture.expectedCsv(all, 700, 1_500), f.actualCsv());
        }
    }

    @Test
    void whatAWrongClockCalledTooOldStaysIfTheClockIsSetBeforeItLeaves() throws IOException {
        boolean[] full = {true};
        MemoryDisk disk = new MemoryDisk() {
            @Override
            public long free() {
                return full[0] ? 0 : 1L << 30;
            }
        };
        StoreFixture f = new StoreFixture(disk, 1 << 20);
        f.execute(new StoreOp.Mark(mark(1, 1)));
        f.append(1, days(1, 1, 2, 3));
        f.commit(3);
        f.millis = START + 400 * DAY;
        assertEquals(0, age(f, 20));
        f.nanos += DAY * 1_000_000;
        f.millis += DAY;
        assertEquals(3, age(f, 20), "the clock is not trusted for a day");
        f.execute(new StoreOp.Trim(3));
        f.finish();
        f.millis = START + 4 * DAY;
        f.nanos += 1_000_000_000L;
        assertEquals(0, age(f, 20));
        full[0] = false;
        f.nanos += 3_600_000_000_000L;
        f.finish();
        assertEquals(List.of(0L), f.events.trimmed, "the protocol has its answer");
        assertEquals(3, f.payloads(10).size());
    }

    @Test
    void aReadIsServedFromTheFirstEntryThatIsHeld() throws IOException {
        fill(f);
        trim(8);
        long hash = f.base().hash();
        f.execute(new StoreOp.Read(8, 0, 1000, null));
        assertFalse(f.events.lastRead().matches());
        f.execute(new StoreOp.Read(9, hash + 1, 1000, null));
        assertFalse(f.events.lastRead().matches());
        f.execute(new StoreOp.Read(9, hash, 1000, null));
        assertEquals(3, f.events.lastRead().records().size());
        f.reopen();
        f.execute(new StoreOp.Read(9, hash, 1000, null));
        assertEquals(3, f.events.lastRead().records().size());
    }

    @Test
    void aCutBelowTheFirstEntryKeepsAllThatIsHeldAndBeginsWithOne() throws IOException {
        fill(f);
        trim(8);
        f.execute(new StoreOp.Cut(7, null));
        assertEquals(4, f.events.lastCut().cutEntries());
        assertEquals(3, f.events.lastCut().cutRows());
        JournalSnapshot nothing = new JournalSnapshot(0, 0, 0, StoreFixture.hash(List.of()), Map.of(), List.of());
        assertEquals(nothing, f.events.lastCut().state());
        assertEquals(List.of("b:3", "a:7", "a:8", "a:9"), f.kept(1000));
        assertEquals(Map.of(), f.actualCsv());
        f.execute(new StoreOp.Mark(mark(3, 1)));
        f.append(1, run(A, 1, "DATA|s1|2026-01-01T00:00:00Z|1|2|3|co2_ppm=4"));
        f.commit(1);
        assertEquals(1, f.reopen().log().last());
        assertEquals(0, f.recovered.log().trimmed());
    }

    /** The readings in front of the gap were too old to be put in again. */
    @Test
    void aCutBehindAGapCountsOnlyWhatIsLeft() throws IOException {
        for (int trimmed : new int[] {0, 2}) {
            StoreFixture g = new StoreFixture();
            g.execute(new StoreOp.Mark(mark(1, 1)));
            g.append(1, run(A, 1, 3));
            g.append(4, run(A, 10, 12));
            g.append(7, run(B, 5, 6));
            g.append(9, run(A, 20, 21));
            g.commit(10);
            if (trimmed > 0) {
                g.execute(new StoreOp.Trim(trimmed));
                g.finish();
            }
            List<Map<sensornet.model.Identity, Long>> left = List.of(Map.of(A, 20L, B, 6L), Map.of(A, 12L, B, 6L),
                    Map.of(A, 12L, B, 5L), Map.of(A, 12L), Map.of(A, 11L), Map.of(A, 10L), Map.of(A, 3L), Map.of(A, 2L));
            for (int to = 9; to >= 2; to--) {
                g.execute(new StoreOp.Cut(to, null));
                assertEquals(left.get(9 - to), g.events.lastCut().state().lastOf(), "cut to " + to);
            }
            assertEquals(left.get(7), g.reopen().log().lastOf());
        }
    }

    /** Otherwise the peer would refuse readings 4 to 9 in the history of another group, and never come to its end. */
    @Test
    void aCutIntoASealedFileBehindAGapCountsOnlyWhatIsLeft() throws IOException {
        f.execute(new StoreOp.Mark(mark(1, 1)));
        f.append(1, run(A, 1, 3));
        f.append(4, run(A, 10, 12));
        for (int n = 1; n <= 300; n++) {
            f.append(6 + n, run(B, n, n));
            f.commit(6 + n);
        }
        f.reopen();
        f.execute(new StoreOp.Cut(100, null));
        assertEquals(Map.of(A, 12L, B, 94L), f.events.lastCut().state().lastOf());
        f.execute(new StoreOp.Cut(3, null));
        assertEquals(Map.of(A, 3L), f.events.lastCut().state().lastOf());
        assertEquals(f.events.lastCut().state(), f.reopen().log());
    }

    @Test
    void aJoinerGoesOnFromTheBaseOfAnotherPeer() throws IOException {
        fill(f);
        trim(8);
        StoreFixture joiner = new StoreFixture();
        joiner.execute(new StoreOp.Mark(mark(1, 1)));
        joiner.append(1, run(A, 5, 7)); // 5 and 6 are counted by the base
        joiner.commit(3);
        joiner.execute(new StoreOp.Adopt(f.base()));
        assertEquals(1, joiner.events.lastCut().cutEntries());
        assertEquals("kept-1", joiner.events.lastCut().keptIn());
        assertEquals(List.of("a:7"), joiner.kept(1000));
        assertEquals(Map.of(), joiner.actualCsv());
        JournalSnapshot empty = new JournalSnapshot(8, 8, 8, f.base().hash(), Map.of(A, 6L, B, 2L), List.of(mark(1, 1)));
        assertEquals(empty, joiner.events.lastCut().state());
        assertEquals(empty, joiner.reopen().log());
        joiner.append(9, run(B, 3, 3));
        joiner.execute(new StoreOp.Mark(mark(2, 10)));
        joiner.append(10, run(A, 7, 9));
        joiner.commit(11);
        assertEquals(f.actualCsv(), joiner.actualCsv());
        assertEquals(f.reopen().log(), joiner.reopen().log());
        assertEquals(f.base(), joiner.base());
    }

    /** The group was led by a peer that had been alone with a wrong clock. */
    @Test
    void youngRowsThatTheGroupHasDroppedAreKeptBesideTheFiles() throws IOException {
        fill(f);
        trim(8);
        for (boolean young : new boolean[] {true, false}) {
            StoreFixture joiner = new StoreFixture();
            joiner.execute(new StoreOp.Mark(mark(1, 1)));
            joiner.append(1, days(1, 1, 2));
            joiner.commit(2);
            joiner.millis = START + (young ? 3 : 30) * DAY;
            joiner.execute(new StoreOp.Age(10 * DAY, false, 0));
            joiner.finish();
            String rows = joiner.csv("s1");
            try (LogLines log = new LogLines(Store.class)) {
                joiner.execute(new StoreOp.Adopt(f.base()));
                assertEquals(young, log.all().toString().contains("check the clocks of all hosts"), log.all()::toString);
            }
            joiner.disk.crash(new Random(1), MemoryDisk.Loss.UNFORCED); // no other file has them
            assertEquals(young ? rows : null, joiner.text("s1.leaving-1"));
            assertEquals(Map.of(), joiner.actualCsv());
        }
    }

    @Test
    void youngRowsInFrontOfOneWithoutAClockAreKeptToo() throws IOException {
        StoreFixture joiner = new StoreFixture();
        joiner.execute(new StoreOp.Mark(mark(1, 1)));
        joiner.append(1, run(A, 1, reading("s1", START), reading("s1", START + DAY), reading("s2", 0)));
        joiner.commit(3);
        joiner.millis = START + 3 * DAY;
        assertEquals(0, age(joiner, 10));
        joiner.execute(new StoreOp.Adopt(new Base(100, 7, mark(2, 50), Map.of(A, 20L))));
        assertTrue(joiner.disk.exists("s1.leaving-1"));
    }

    /** Somebody has just removed the file. Once the rows have left the journal, nobody can make it anew. */
    @Test
    void youngRowsAreKeptBesideTheFilesThoughOneIsBeingMadeAnew() throws IOException {
        fill(f);
        f.millis = START + 3 * DAY;
        assertEquals(0, age(10));
        String rows = f.csv("s1");
        f.disk.remove("s1.csv");
        f.execute(new StoreOp.Adopt(new Base(100, 7, mark(2, 50), Map.of(A, 20L, B, 20L))));
        assertEquals(rows, f.text("s1.leaving-1"));
        assertEquals(Map.of(), f.actualCsv());
    }

    /** The reading of b is put in again. Those of a, which b's leader had ordered too, have left the group's record meanwhile. */
    @Test
    void youngRowsBehindOneThatIsKeptAreKeptBesideTheFilesToo() throws IOException {
        f.execute(new StoreOp.Mark(mark(1, 1)));
        f.append(1, run(B, 1, 1));
        f.append(2, run(A, 1, 3));
        f.append(5, run(B, 2, 2));
        f.commit(5);
        f.millis = START + 3 * DAY;
        assertEquals(0, age(10));
        String rows = f.csv("s1");
        f.execute(new StoreOp.Adopt(new Base(100, 7, mark(2, 50), Map.of(A, 20L))));
        assertEquals(List.of("b:1", "b:2"), f.kept(1000));
        assertEquals(rows.substring(0, rows.indexOf("\n5,") + 1), f.text("s1.leaving-1"));
    }

    private static String reading(String sensor, long millis) {
        return "DATA|" + sensor + "|" + Instant.ofEpochMilli(millis) + "|1||";
    }

    @Test
    void aDamagedBaseIsNotHalfABase() throws IOException {
        fill(f);
        trim(8);
        f.execute(new StoreOp.Adopt(f.base()));
        String journal = f.text("journal");
        assertTrue(journal.contains(" O 6 a"));
        f.disk.put("journal", journal.replaceFirst(" O 6 a", " O 7 a").getBytes(StandardCharsets.UTF_8));
        assertEquals(0, f.reopen().log().last());
        assertEquals(Map.of(), f.recovered.log().lastOf());
        assertTrue(f.disk.exists("damaged-1"));
    }

    @Test
    void onlyWhatIsCommittedCanBeTrimmed() throws IOException {
        fill(f);
        assertThrows(IllegalStateException.class, () -> f.execute(new StoreOp.Trim(12)));
        f.execute(new StoreOp.Cut(9, null));
        trim(9);
        assertEquals(new JournalSnapshot(9, 9, 9, f.base().hash(), Map.of(A, 6L, B, 3L), List.of(mark(1, 1))), f.reopen().log());
    }

    // ---- age

    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final long START = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();

    /** One reading for each of these days of January 2026. */
    private static Run days(long firstN, int... days) {
        List<String> payloads = new ArrayList<>();
        for (int day : days) {
            payloads.add("DATA|s1|2026-01-" + (day < 10 ? "0" : "") + day + "T00:00:00Z|1||");
        }
        return run(A, firstN, payloads.toArray(String[]::new));
    }

    private long aged(int today, int keepDays) throws IOException {
        long before = f.millis;
        f.millis = START + (today - 1) * DAY;
        f.nanos += Math.max(0, f.millis - before) * 1_000_000;
        return age(keepDays);
    }

    /** A clock that was just confirmed knows nothing of how long entries have been here. */
    private long byTimestamps(int today, int keepDays) throws IOException {
        f.disk.put(TrustedClock.CONFIRMED, new byte[0]);
        return aged(today, keepDays);
    }

    private long age(int keepDays) throws IOException {
        return age(f, keepDays);
    }

    private static long age(StoreFixture f, int keepDays) throws IOException {
        f.execute(new StoreOp.Age(Duration.ofDays(keepDays).toMillis(), false, 0));
        f.finish();
        return f.events.aged.get(f.events.aged.size() - 1);
    }

    @Test
    void theLastOldEntryInFrontOfTheFirstThatIsNotIsFound() throws IOException {
        f.execute(new StoreOp.Mark(mark(1, 1)));
        assertEquals(0, byTimestamps(1, 1));
        f.append(1, days(1, 1, 2, 3, 20, 4, 5, 30, 10, 6));
        f.commit(9);
        assertEquals(0, byTimestamps(3, 2));
        assertEquals(2, byTimestamps(5, 2));
        assertEquals(5, byTimestamps(7, 2), "4 has a time of the future");
        assertEquals(6, byTimestamps(10, 2));
        assertEquals(6, byTimestamps(10, 3), "5 January is older than 7 January");
        assertEquals(3, byTimestamps(20, 2), "20 January is no longer in the future");
        assertEquals(1, byTimestamps(5, 3), "the clock was set back");
        assertEquals(9, byTimestamps(31, 0));
        trim(5);
        assertEquals(5, byTimestamps(2, 3), "what was trimmed by all stays so");
        f.execute(new StoreOp.Cut(6, null));
        f.append(7, days(7, 1, 1));
        assertEquals(6, byTimestamps(20, 2), "only what is committed");
        f.commit(8);
        assertEquals(8, byTimestamps(20, 2));
    }

    /** One sensor sends local time as UTC, the other one has no clock. */
    @Test
    void aReadingFromAnotherTimeZoneIsYoung() throws IOException {
        f.execute(new StoreOp.Mark(mark(1, 1)));
        f.millis = START + 10 * DAY;
        f.append(1, run(A, 1, "DATA|s1|" + Instant.ofEpochMilli(f.millis + DAY / 12) + "|1||", "DATA|s2|1970-01-01T00:00:00Z|1||"));
        f.commit(2);
        assertEquals(0, age(400));
    }

    @Test
    void aClockThatGoesAheadMakesNothingOldForADay() throws IOException {
        f.execute(new StoreOp.Mark(mark(1, 1)));
        f.append(1, days(1, 1, 2, 3));
        f.commit(3);
        assertEquals(0, aged(4, 20));
        f.millis += 365 * DAY;
        assertEquals(0, age(20));
        f.millis += DAY;
        f.nanos += DAY * 1_000_000;
        assertEquals(3, age(20), "nobody has set it");
    }

    /** 1970 would look like a clock that has gone ahead, and 2090 would hide one that has. */
    @Test
    void aSensorWithAWrongClockSaysNothingAboutTheClockOfTheHost() throws IOException {
        f.execute(new StoreOp.Mark(mark(1, 1)));
        f.append(1, days(1, 1, 2, 30));
        f.append(4, run(A, 4, "DATA|s2|2090-01-01T00:00:00Z|1||", "DATA|s2|1970-01-01T00:00:00Z|1||"));
        f.commit(5);
        f.millis = START + 30 * DAY;
        f.reopen();
        assertEquals(2, age(20));

        f.append(6, run(A, 6, "DATA|s2|2090-01-01T00:00:00Z|1||"));
        f.commit(6);
        f.millis += 3_650 * DAY;
        f.reopen();
        assertEquals(2, age(20), "nothing more");
    }

    @Test
    void aHostThatIsOffAtNightDropsWhatIsTooOld() throws IOException {
        long hour = DAY / 24;
        f.millis = START;
        f.execute(new StoreOp.Mark(mark(1, 1)));
        for (int n = 1; n <= 100; n++) {
            age(5);
            f.append(n, run(A, n, reading("s1", f.millis)));
            f.commit(n);
            f.millis += hour;
            f.nanos += hour * 1_000_000;
            if (n % 10 == 0) {
                f.millis += 14 * hour;
                f.nanos = 0;
                f.reopen();
            }
        }
        assertEquals(50, age(5));
    }

    @Test
    void eachEntryIsLookedAtOnceHoweverOftenSomebodyAsks() throws IOException {
        f.execute(new StoreOp.Mark(mark(1, 1)));
        f.append(1, days(1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 4));
        f.commit(21);
        f.millis = START + 3 * DAY;
        for (int pieces : new int[] {7, 1}) { // of three rows; the second time only the last entry
            f.execute(new StoreOp.Age(Duration.ofDays(2).toMillis(), false, 0));
            f.store.sync();
            int calls = 1;
            while (Stores.deliver(f.store, 3)) {
                calls++;
            }
            assertEquals(pieces, calls);
        }
        assertEquals(List.of(20L, 20L), f.events.aged);
    }

    /** Of the same length, so that nobody has noticed yet. */
    @Test
    void aFileThatSomebodyHasOverwrittenIsMadeAnewWhenItsOldestRowsLeave() throws IOException {
        fill(f);
        List<String> all = f.payloads(1000);
        f.disk.put("s1.csv", new byte[f.disk.content("s1.csv").length]);
        trim(5);
        f.nanos += 60_000_000_000L;
        f.finish();
        assertEquals(StoreFixture.expectedCsv(all, 5, 11), f.actualCsv());
    }
}
