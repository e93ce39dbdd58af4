package sensornet.monitor.export;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;

/**
 * Divides time into intervals that are aligned to a zone's local time. Intervals shorter than a day are counted from each midnight. On a
 * daylight saving change, the day has 23 or 25 one-hour intervals, and a six-hour interval lasts five or seven hours. Times are
 * milliseconds since 1970.
 *
 * @param length the interval length in milliseconds: less than a day, or whole days
 * @param firstDay the day from which multi-day intervals are counted, except that whole weeks begin on Monday
 */
public record Intervals(long length, ZoneId zone, LocalDate firstDay) {
    public static final long DAY = 86_400_000;

    /** The beginning of the interval that holds this time. */
    public long start(long time) {
        if (length >= DAY) {
            return midnight(firstDayOf(time));
        }
        long start = time - Math.floorMod(local(time), DAY) % length;
        ZoneOffsetTransition change = zone.getRules().previousTransition(Instant.ofEpochMilli(time + 1));
        long changed = change == null ? Long.MIN_VALUE : change.getInstant().toEpochMilli();
        if (changed < start) {
            return start;
        }
        return startsInterval(changed) ? changed : start(changed - 1);
    }

    /** The end of the interval that holds this time, exclusive. */
    public long end(long time) {
        if (length >= DAY) {
            LocalDate next = firstDayOf(time).plusDays(length / DAY);
            // The next boundary may already have passed if the clocks were set back across midnight.
            return midnight(next) > time ? midnight(next) : midnight(next.plusDays(length / DAY));
        }
        long end = time + toNextBoundary(local(time));
        ZoneOffsetTransition change = zone.getRules().nextTransition(Instant.ofEpochMilli(time));
        long changed = change == null ? Long.MAX_VALUE : change.getInstant().toEpochMilli();
        if (changed > end) {
            return end;
        }
        return startsInterval(changed) ? changed : end(changed);
    }

    /** Returns whether the clock change at {@code changed} starts an interval, by landing on a boundary or skipping over one. */
    private boolean startsInterval(long changed) {
        long before = local(changed - 1);
        long after = local(changed);
        return Math.floorMod(after, DAY) % length == 0 || before + toNextBoundary(before) <= after;
    }

    private long toNextBoundary(long local) {
        long ofDay = Math.floorMod(local, DAY);
        return Math.min(DAY, ofDay - ofDay % length + length) - ofDay;
    }

    private long local(long time) {
        return time + zone.getRules().getOffset(Instant.ofEpochMilli(time)).getTotalSeconds() * 1_000L;
    }

    private LocalDate firstDayOf(long time) {
        long days = length / DAY;
        LocalDate day = LocalDate.ofInstant(Instant.ofEpochMilli(time), zone);
        LocalDate origin = days % 7 == 0 ? firstDay.with(DayOfWeek.MONDAY) : firstDay;
        return day.minusDays(Math.floorMod(day.toEpochDay() - origin.toEpochDay(), days));
    }

    private long midnight(LocalDate day) {
        return day.atStartOfDay(zone).toInstant().toEpochMilli();
    }
}
