package sensornet.monitor.report;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sensornet.monitor.export.Intervals;

/**
 * The time that a report covers, divided into local days. Times are milliseconds since 1970, and ends are exclusive.
 *
 * @param days the days in order; the first and the last may be partial
 */
record ReportPeriod(long from, long to, ZoneId zone, List<Day> days) {
    record Day(LocalDate date, long from, long to) {
        long length() {
            return to - from;
        }
    }

    static ReportPeriod of(long from, long to, ZoneId zone) {
        Intervals whole = new Intervals(Intervals.DAY, zone, LocalDate.EPOCH);
        List<Day> days = new ArrayList<>();
        for (long at = from; at < to; at = whole.end(at)) {
            days.add(new Day(LocalDate.ofInstant(Instant.ofEpochMilli(at), zone), at, Math.min(to, whole.end(at))));
        }
        return new ReportPeriod(from, to, zone, days);
    }

    long length() {
        return to - from;
    }

    boolean contains(long time) {
        return time >= from && time < to;
    }

    /** Returns a name such as "July 2026" or "July 2026 to September 2026", or empty if the period begins or ends mid-month. */
    Optional<String> wholeMonths() {
        if (!beginsMonth(from) || !beginsMonth(to)) {
            return Optional.empty();
        }
        String first = ReportText.MONTH.format(days.get(0).date());
        String last = ReportText.MONTH.format(days.getLast().date());
        return Optional.of(first.equals(last) ? first : first + " to " + last);
    }

    private boolean beginsMonth(long time) {
        return LocalDate.ofInstant(Instant.ofEpochMilli(time), zone).withDayOfMonth(1).atStartOfDay(zone).toEpochSecond() * 1_000 == time;
    }

    private boolean spansYears() {
        return days.get(0).date().getYear() != days.getLast().date().getYear();
    }

    /** Formats a time. Includes the year if the time is outside the period, or if the period crosses a year boundary. */
    String moment(long time) {
        return ReportText.time(time, zone, contains(time) && !spansYears() ? ReportText.MOMENT : ReportText.FULL);
    }

    String name(Day day) {
        return spansYears() ? day.date().toString() : ReportText.WEEKDAY.format(day.date());
    }
}
