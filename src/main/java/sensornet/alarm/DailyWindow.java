package sensornet.alarm;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;

/** The hours of each day in which a rule applies. It may span midnight. Times are milliseconds since the epoch. */
public record DailyWindow(LocalTime from, LocalTime to, ZoneId zone) {
    public boolean contains(long time) {
        return time < closing(time);
    }

    /** When the window last opened, at or before that time. */
    long opening(long time) {
        return at(openingDay(time), from);
    }

    /** When the window next opens after that time. */
    long nextOpening(long time) {
        return at(openingDay(time).plusDays(1), from);
    }

    private long closing(long time) {
        return at(openingDay(time).plusDays(to.isAfter(from) ? 0 : 1), to);
    }

    private LocalDate openingDay(long time) {
        LocalDate day = LocalDate.ofInstant(Instant.ofEpochMilli(time), zone);
        return at(day, from) <= time ? day : day.minusDays(1);
    }

    private long at(LocalDate day, LocalTime time) {
        return day.atTime(time).atZone(zone).toInstant().toEpochMilli();
    }

    @Override
    public String toString() {
        return from + "-" + to + " " + zone.getId();
    }
}
