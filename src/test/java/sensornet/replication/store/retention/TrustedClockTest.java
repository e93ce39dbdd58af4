package sensornet.replication.store.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.replication.store.StoreFixture.A;
import static sensornet.replication.store.StoreFixture.mark;
import static sensornet.replication.store.StoreFixture.run;

import java.io.IOException;
import java.time.Instant;
import java.util.Random;
import org.junit.jupiter.api.Test;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.StoreFixture;

/** With {@code --keep-for 30d}: wrong clocks delete nothing young, and wrong timestamps keep nothing old. */
class TrustedClockTest {
    private static final long HOUR = 3_600_000;
    private static final long DAY = 24 * HOUR;
    private static final long YEAR = 365 * DAY;
    private static final long START = Instant.parse("2026-06-01T00:00:00Z").toEpochMilli();

    private final StoreFixture f = new StoreFixture();
    private long last;

    TrustedClockTest() throws IOException {
        f.millis = START;
        f.execute(new StoreOp.Mark(mark(1, 1)));
    }

    private void record(long... times) throws IOException {
        for (long time : times) {
            last++;
            f.append(last, run(A, last, "DATA|s1|" + Instant.ofEpochMilli(time) + "|1||"));
        }
        f.commit(last);
    }

    private long tooOld(boolean othersHoldMore) throws IOException {
        f.execute(new StoreOp.Age(30 * DAY, othersHoldMore, 0));
        f.finish();
        return f.events.aged.get(f.events.aged.size() - 1);
    }

    private long tooOld() throws IOException {
        return tooOld(false);
    }

    /** A sensor is quicker than the first question. */
    private long boot(long clock) throws IOException {
        f.millis = clock;
        f.nanos = 0;
        f.reopen();
        record(clock);
        return tooOld();
    }

    private long pass(long ms) throws IOException {
        f.millis += ms;
        f.nanos += ms * 1_000_000;
        return tooOld();
    }

    @Test
    void fiveShortBootsWithAClockAYearAheadExpireNoReadingAndKeepTheWarning() throws IOException {
        record(START - DAY, START - DAY);
        for (int boots = 0; boots < 5; boots++) {
            assertEquals(0, boot(START + YEAR + boots * HOUR));
            assertEquals(0, pass(HOUR));
            assertThat(f.store.trimTrouble()).contains("set the clock if it is wrong");
        }
        assertEquals(0, boot(START + 10 * HOUR));
        assertNull(f.store.trimTrouble());
    }

    @Test
    void clockThatIsBehindExpiresNoRecentReadings() throws IOException {
        record(START - DAY, 0, START - DAY);
        assertEquals(0, tooOld());
        assertEquals(0, boot(START - YEAR));
        assertEquals(0, boot(START - YEAR / 2));
        assertEquals(0, boot(START + HOUR));
        assertNull(f.store.trimTrouble());
    }

    @Test
    void clockJumpOfAYearIsTrustedAfterADayOfUptimeAcrossRestarts() throws IOException {
        record(START - DAY, START - DAY);
        tooOld();
        for (int week = 0; week < 3; week++) {
            assertEquals(0, boot(START + YEAR + week * DAY));
            assertEquals(week < 2 ? 0 : 2, pass(9 * HOUR));
        }
        assertNull(f.store.trimTrouble());
    }

    @Test
    void secondClockJumpNeedsItsOwnWaitBeforeItIsTrusted() throws IOException {
        record(START - DAY);
        tooOld();
        boot(START + YEAR);
        pass(23 * HOUR);
        boot(START + 2 * YEAR);
        assertEquals(1, pass(2 * HOUR));
    }

    @Test
    void manualConfirmationTrustsTheCurrentClockJumpButNotTheNext() throws IOException {
        record(START - DAY);
        assertEquals(0, boot(START + YEAR));
        f.disk.put(TrustedClock.CONFIRMED, new byte[0]);
        assertEquals(1, tooOld());
        assertNull(f.store.trimTrouble());
        assertEquals(1, boot(START + 2 * YEAR));
    }

    @Test
    void readingsThatWereTooOldBeforeAClockJumpStillExpire() throws IOException {
        record(START - 40 * DAY, START - DAY);
        assertEquals(1, boot(START + YEAR));
    }

    @Test
    void damagedClockFileIsIgnoredAndExpiresNoReading() throws IOException {
        record(START - DAY);
        tooOld();
        byte[] sound = f.disk.content(ClockFile.NAME);
        assertEquals(START, ClockFile.read(f.disk).orElseThrow().trusted());
        Random random = new Random(1);
        for (int i = 0; i < sound.length - 1; i++) {
            byte[] damaged = sound.clone();
            damaged[i] ^= (byte) (1 + random.nextInt(255));
            f.disk.put(ClockFile.NAME, damaged);
            assertFalse(ClockFile.read(f.disk).isPresent(), "byte " + i);
        }
        assertEquals(0, boot(START + YEAR));
    }

    @Test
    void futureDatedReadingsDoNotBlockTheExpiryOfOldOnes() throws IOException {
        record(START + 25 * DAY, START - 50 * DAY, START + 2 * DAY, START + 29 * DAY, START - 40 * DAY, START - DAY);
        assertEquals(5, tooOld());
    }

    /** By the time that it is the oldest one, its date has come, and it looks young. */
    @Test
    void futureDatedReadingExpiresWithThoseRecordedAtTheSameTime() throws IOException {
        record(START, START + 25 * DAY);
        for (int day = 1; day <= 60; day++) {
            record(f.millis);
            long tooOld = pass(DAY);
            assertTrue(tooOld <= Math.max(0, day - 28), "nothing young on day " + day);
            assertTrue(tooOld >= day - 34, "held up on day " + day);
            if (day % 7 == 0) {
                f.reopen();
                tooOld();
            }
        }
    }

    @Test
    void entryThatReusesATruncatedSequenceNumberDoesNotInheritItsAge() throws IOException {
        record(START, START);
        tooOld();
        pass(20 * DAY);
        f.execute(new StoreOp.Cut(1, null));
        last = 1;
        record(f.millis);
        assertEquals(1, pass(20 * DAY));
    }

    @Test
    void peerWarnsIfItLacksUnexpiredReadingsThatOthersHold() throws IOException {
        record(START - 40 * DAY, START - 35 * DAY, START - 2 * DAY, START - DAY);
        f.execute(new StoreOp.Trim(3));
        f.finish();
        tooOld(false);
        assertNull(f.store.trimTrouble());
        tooOld(true);
        assertThat(f.store.trimTrouble()).startsWith("this peer lacks readings up to sequence 3 ");
        pass(29 * DAY);
        tooOld(true);
        assertNull(f.store.trimTrouble(), "they are old by now");
    }
}
