package sensornet.monitor.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.monitor.status.DiskSpace.Held;
import sensornet.monitor.status.DiskSpace.Room;

class DiskSpaceTest {
    private static final long GB = 1L << 30;
    private static final long HOUR_NANOS = 3_600_000_000_000L;

    @TempDir
    Path dir;

    private long nanos;
    private Held held = new Held(true, 0, 0);

    private DiskSpace space(Duration keepFor) {
        return new DiskSpace(dir, () -> held, keepFor, () -> nanos);
    }

    /** A thousand readings an hour, 100 bytes each: 2.4 MB a day. */
    private Room anHourLater(DiskSpace space, long free, long size) {
        space.look(free, size, 100 * (held.last() - held.before()));
        nanos += HOUR_NANOS;
        held = new Held(true, held.before(), held.last() + 1_000);
        return space.look(free, size, 100 * (held.last() - held.before()));
    }

    @Test
    void whatComesInADaySaysHowLongThereIsRoom() {
        held = new Held(true, 500, 10_500);
        Room room = anHourLater(space(null), 24_000_000, 40_000_000);
        assertEquals(2_400_000, room.perDay());
        assertEquals(10, room.daysLeft(), 0.01);
        assertEquals("the disk will be full in 10.0 days: 22 MB are free, and 2343 KB come each day", room.warning());
        assertNull(anHourLater(space(null), 100 * 2_400_000, 400_000_000).warning());
    }

    @Test
    void aRecordWhoseOldReadingsLeaveFillsNoDisk() {
        held = new Held(true, 0, 10_000);
        Room room = anHourLater(space(Duration.ofDays(9)), 24_000_000, 40_000_000);
        assertEquals(Double.POSITIVE_INFINITY, room.daysLeft());
        assertNull(room.warning());
        assertEquals(10, anHourLater(space(Duration.ofDays(12)), 24_000_000, 40_000_000).daysLeft(), 0.01);
    }

    /** A newcomer copies the record much faster than readings come. */
    @Test
    void catchingUpIsNoRate() {
        DiskSpace space = space(null);
        held = new Held(false, 0, 1_000);
        assertEquals(-1, space.look(GB, 100 * GB, 100_000).perDay());
        nanos += HOUR_NANOS;
        held = new Held(false, 0, 1_000_000);
        assertEquals(-1, space.look(GB, 100 * GB, 100).perDay());
        held = new Held(true, 0, 1_000_000);
        assertEquals(-1, space.look(GB, 100 * GB, 100_000_000).perDay());
        nanos += HOUR_NANOS;
        assertEquals(0, space.look(GB, 100 * GB, 100_000_000).perDay());
    }

    /** A tenth of a large disk is enough for years. */
    @Test
    void aNearlyFullDiskIsAWarningUnlessTheRecordIsSmall() {
        assertEquals("only 90 MB of the disk are free (9 %)", space(null).look(90 << 20, 1_000 << 20, 0).warning());
        assertNull(space(null).look(90 * GB, 1_000 * GB, 0).warning(), "nothing is known yet");
        held = new Held(true, 0, 1_000);
        assertNull(anHourLater(space(null), 90 * GB, 1_000 * GB).warning(), "enough for a hundred years");
        held = new Held(true, 0, 1_000);
        DiskSpace busy = space(null);
        busy.look(90 * GB, 1_000 * GB, 1_000_000_000);
        nanos += HOUR_NANOS;
        held = new Held(true, 0, 2_000);
        assertTrue(busy.look(90 * GB, 1_000 * GB, 20_000_000_000L).warning().startsWith("the disk will be full in"));
    }
}
