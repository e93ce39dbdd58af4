package sensornet.replication.store.retention;

import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.replication.store.disk.Disk;

/**
 * The current day of the daily limit on expiry. It is saved, so that a restart does not add to the limit. A day begins with its first
 * expiry, and is measured in trusted time, so the hours in which a host is switched off count too.
 */
final class ExpiryDay {
    static final String FILE = "expiry-day";
    private static final Logger LOG = LoggerFactory.getLogger(ExpiryDay.class);
    private static final long DAY_MS = 86_400_000;
    private static final long NOT_BEGUN = Long.MIN_VALUE;

    /** @param base the last entry that had expired before this day */
    private record Day(long base, long beganAt) {
    }

    private final Disk disk;
    /** Both are null until the first call. */
    private Day day;
    private Day saved;

    ExpiryDay(Disk disk) {
        this.disk = disk;
    }

    /**
     * Moves on to the next day if it is due, and returns the last entry that had expired before the current day.
     *
     * @param expired the last entry that has expired by now
     */
    long advance(long expired, long now) throws IOException {
        if (day == null) {
            saved = ClockFile.numbers(disk, FILE).filter(numbers -> numbers.length == 2)
                    .map(numbers -> new Day(numbers[0], numbers[1])).orElse(null);
            day = saved == null ? new Day(expired, NOT_BEGUN) : saved;
        }
        if (day.beganAt() == NOT_BEGUN) {
            day = expired > day.base() ? new Day(day.base(), now) : new Day(expired, NOT_BEGUN);
        } else if (now - day.beganAt() >= DAY_MS) {
            day = new Day(expired, NOT_BEGUN);
        } else {
            // A merge may have lowered the sequence numbers, which must not lift the limit.
            // The clock may have been set back, which must not suspend expiry for longer than a day.
            day = new Day(Math.min(day.base(), expired), Math.min(day.beganAt(), now));
        }
        save();
        return day.base();
    }

    /** Tolerates failure, since a full disk must not stop expiry. */
    private void save() {
        try {
            if (!day.equals(saved)) {
                ClockFile.write(disk, FILE, day.base() + " " + day.beganAt());
                saved = day;
            }
        } catch (IOException e) {
            LOG.debug("{}: {} is written later: {}", disk, FILE, e.toString());
        }
    }
}
