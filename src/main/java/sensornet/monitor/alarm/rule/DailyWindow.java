package sensornet.monitor.alarm.rule;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.EnumSet;
import java.util.Set;
import sensornet.base.text.Weekdays;

/**
 * The hours during which a rule applies. A window that spans midnight belongs to the day on which it begins. If {@code from} equals
 * {@code to}, the window covers whole days. Times of type {@code long} are milliseconds since the epoch.
 */
public record DailyWindow(LocalTime from, LocalTime to, ZoneId zone, Set<DayOfWeek> days) {
    private static final int WEEK = 7;

    public DailyWindow {
        days = Set.copyOf(days.isEmpty() ? EnumSet.allOf(DayOfWeek.class) : days);
    }

    public boolean contains(long time) {
        return days.contains(day(time).getDayOfWeek()) && time < closing(time);
    }

    /** Returns when the window that contains the given time opened. Consecutive whole days count as one window. */
    public long opening(long time) {
        if (from.equals(to) && days.size() == WEEK) {
            return Now.LONG_AGO;
        }
        LocalDate day = day(time);
        while (from.equals(to) && days.contains(day.getDayOfWeek().minus(1))) {
            day = day.minusDays(1);
        }
        return at(day, from);
    }

    /** Returns when the window next opens after the given time. */
    public long nextOpening(long time) {
        LocalDate day = day(time).plusDays(1);
        while (!days.contains(day.getDayOfWeek())) {
            day = day.plusDays(1);
        }
        return at(day, from);
    }

    /** Returns the end of the last daily period that began at or before the given time. Ignores the days of the week. */
    public long closing(long time) {
        return at(day(time).plusDays(to.isAfter(from) ? 0 : 1), to);
    }

    /**
     * Returns the first time at which the window has been open for {@code lengthMs} without a break, counting from {@code since}. Returns
     * {@link Long#MAX_VALUE} if it never stays open that long.
     */
    long firstAfter(long since, long lengthMs) {
        long start = since;
        for (int i = 0; i <= WEEK; i++, start = nextOpening(start)) {
            if (contains(start + lengthMs) && opening(start + lengthMs) <= start) {
                return start + lengthMs;
            }
        }
        return Long.MAX_VALUE;
    }

    private LocalDate day(long time) {
        LocalDate day = LocalDate.ofInstant(Instant.ofEpochMilli(time), zone);
        return at(day, from) <= time ? day : day.minusDays(1);
    }

    private long at(LocalDate day, LocalTime time) {
        return day.atTime(time).atZone(zone).toInstant().toEpochMilli();
    }

    /** Describes the window for users, such as "on Sat,Sun between 22:00 and 06:00 (UTC)". */
    String words() {
        return (days.size() == WEEK ? "" : "on " + Weekdays.text(days) + " ")
                + (isWholeDays() ? "" : "between " + from + " and " + to + " ") + "(" + zone.getId() + ")";
    }

    private boolean isWholeDays() {
        return from.equals(to) && days.size() < WEEK;
    }

    @Override
    public String toString() {
        return (days.size() == WEEK ? "" : Weekdays.text(days) + " ") + (isWholeDays() ? "" : from + "-" + to + " ") + zone.getId();
    }
}
