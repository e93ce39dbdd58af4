package sensornet.replication.store.retention;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.replication.store.StoreFixture.A;
import static sensornet.replication.store.StoreFixture.mark;
import static sensornet.replication.store.StoreFixture.run;

import java.io.IOException;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.MemoryDisk;
import sensornet.replication.store.StoreFixture;

/** Where the current day of expiry began. {@code RetentionIT} has a restart of a real peer. */
class ExpiryDayTest {
    private static final long HOUR = 3_600_000;
    private static final long DAY = 24 * HOUR;
    private static final long START = Instant.parse("2026-06-01T00:00:00Z").toEpochMilli();

    private final MemoryDisk disk = new MemoryDisk();

    ExpiryDayTest() throws IOException {
        boot(START, 0);
    }

    private long boot(long now, long expired) throws IOException {
        return new ExpiryDay(disk).advance(expired, now);
    }

    @Test
    void restartsDoNotBeginANewDayButAHostThatIsOffAtNightGetsOneEachMorning() throws IOException {
        assertEquals(0, boot(START, 1_000));
        assertEquals(0, boot(START + 23 * HOUR, 1_000));
        assertEquals(1_000, boot(START + DAY, 1_000));
        assertEquals(1_000, boot(START + DAY, 2_000));
        assertEquals(2_000, boot(START + 2 * DAY, 2_000));
    }

    @Test
    void dayBeginsWithItsFirstExpiry() throws IOException {
        assertEquals(0, boot(START + 23 * HOUR, 1_000));
        assertEquals(0, boot(START + 25 * HOUR, 1_000));
    }

    @Test
    void clockThatIsSetBackNeitherBeginsANewDayNorSuspendsExpiry() throws IOException {
        boot(START, 1_000);
        assertEquals(0, boot(START - 2 * DAY, 1_000));
        assertEquals(1_000, boot(START - DAY, 1_000));
    }

    @Test
    void limitStillAppliesAfterAMergeIntoAHistoryWithLowerSequenceNumbers() throws IOException {
        boot(START, 5_000);
        boot(START + DAY, 5_000);
        assertEquals(5_000, boot(START + DAY, 6_000));
        assertEquals(200, boot(START + DAY + HOUR, 200));
    }

    @Test
    void damagedFileIsReplaced() throws IOException {
        disk.put(ExpiryDay.FILE, new byte[40]);
        assertEquals(1_000, boot(START, 1_000));
        assertEquals(1_000, boot(START, 2_000));
    }

    @Test
    @Tag("long")
    void clockThatJumpsAYearAheadBeginsNoNewDay() throws IOException {
        StoreFixture f = new StoreFixture(new MemoryDisk(), 1 << 24);
        f.millis = START;
        f.execute(new StoreOp.Mark(mark(1, 1)));
        for (long first = 1; first <= 101_000; first += 1_000) {
            f.append(first, run(A, first, first + 999));
        }
        f.commit(101_000);
        f.disk.put(TrustedClock.CONFIRMED, new byte[0]);
        f.execute(new StoreOp.Age(30 * DAY, false, 500));
        f.execute(new StoreOp.Age(30 * DAY, false, 1_000));
        f.millis += 365 * DAY;
        f.reopen();
        f.execute(new StoreOp.Age(30 * DAY, false, 1_000));
        assertEquals(500, f.events.expiredBeforeToday);
    }
}
