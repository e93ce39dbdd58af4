package sensornet.store.retention;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.store.StoreFixture.A;
import static sensornet.store.StoreFixture.mark;
import static sensornet.store.StoreFixture.run;

import java.io.IOException;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.journal.StoreOp;
import sensornet.store.MemoryDisk;
import sensornet.store.StoreFixture;

/** Where the store says that the current day of expiry began, with {@code --keep-for 30d}. */
@Tag("long")
class ExpiryDayTest {
    private static final long HOUR = 3_600_000;
    private static final long DAY = 24 * HOUR;
    private static final long START = Instant.parse("2026-06-01T00:00:00Z").toEpochMilli();

    private final StoreFixture f = new StoreFixture(new MemoryDisk(), 1 << 24);

    ExpiryDayTest() throws IOException {
        f.millis = START;
        f.execute(new StoreOp.Mark(mark(1, 1)));
        for (long first = 1; first <= 101_000; first += 1_000) {
            f.append(first, run(A, first, first + 999));
        }
        f.commit(101_000);
        f.disk.put(TrustedClock.CONFIRMED, new byte[0]);
        assertEquals(0, ask(0));
    }

    private long ask(long agreed) throws IOException {
        f.execute(new StoreOp.Age(30 * DAY, false, agreed));
        f.finish();
        return f.events.expiredBeforeToday;
    }

    private long boot(long clock, long agreed) throws IOException {
        f.millis = clock;
        f.nanos = 0;
        f.reopen();
        return ask(agreed);
    }

    @Test
    void restartsDoNotBeginANewDayButAHostThatIsOffAtNightGetsOneEachMorning() throws IOException {
        f.execute(new StoreOp.Trim(1_000));
        f.finish();
        assertEquals(0, boot(START, 0), "the process was killed right after the expiry");
        assertEquals(0, boot(START + 23 * HOUR, 0));
        assertEquals(1_000, boot(START + DAY, 0));
        assertEquals(1_000, ask(2_000));
        assertEquals(2_000, boot(START + 2 * DAY, 2_000));
    }

    @Test
    void dayBeginsWithItsFirstExpiry() throws IOException {
        assertEquals(0, boot(START + 23 * HOUR, 1_000));
        assertEquals(0, boot(START + 25 * HOUR, 1_000));
    }

    @Test
    void wrongClockNeitherBeginsANewDayNorSuspendsExpiry() throws IOException {
        ask(1_000);
        assertEquals(0, boot(START + 365 * DAY, 1_000));
        assertEquals(0, boot(0, 1_000));
        assertEquals(0, boot(START - 2 * DAY, 1_000));
        assertEquals(1_000, boot(START - DAY, 1_000));
    }

    @Test
    void damagedFileIsReplaced() throws IOException {
        f.disk.put(ExpiryDay.FILE, new byte[40]);
        assertEquals(1_000, boot(START, 1_000));
        assertEquals(1_000, boot(START, 2_000));
    }
}
