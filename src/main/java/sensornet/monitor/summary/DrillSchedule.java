package sensornet.monitor.summary;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.format.TextStyle;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.Locale;

/**
 * The schedule for drills (test alarms). It supports the forms of a {@link SummarySchedule}, and also a monthly weekday such as the first
 * Monday. Times are milliseconds since 1970.
 *
 * @param isOnlyFirst whether the weekly schedule {@code days} is limited to its first occurrence in each month
 */
public record DrillSchedule(SummarySchedule days, boolean isOnlyFirst) {
    private static final String FORMS = "'monthly Mon 12:00 ZONE' for the first Monday, 'weekly Mon 12:00 ZONE' or 'daily 12:00 ZONE'";

    /** @throws IllegalArgumentException with a one-line message, if the schedule is invalid */
    public static DrillSchedule parse(String typed) {
        String text = SummarySchedule.normalize(typed);
        boolean isOnlyFirst = text.toLowerCase(Locale.ROOT).matches("monthly (?!at )[a-z].*");
        String ofDays = isOnlyFirst ? "weekly" + text.substring("monthly".length()) : text;
        SummarySchedule days = SummarySchedule.read(ofDays)
                .orElseThrow(() -> new IllegalArgumentException("'" + text + "' is not a valid schedule: use " + FORMS));
        if (!days.channels().isEmpty()) {
            throw new IllegalArgumentException("a drill rings every phone: leave out 'to " + String.join(",", days.channels()) + "'");
        }
        return new DrillSchedule(days, isOnlyFirst);
    }

    /** Returns the canonical text, which is the same for equivalent schedules. */
    public String text() {
        return isOnlyFirst ? days.text().replaceFirst("weekly", "monthly") : days.text();
    }

    /** Describes the schedule, as in "every Monday at 12:00 (Europe/Berlin)". */
    String inWords() {
        String weekday = days.weekday().getDisplayName(TextStyle.FULL, Locale.ENGLISH);
        String when = switch (days.frequency()) {
            case DAILY -> "every day";
            case WEEKLY -> isOnlyFirst ? "the first " + weekday + " of each month" : "every " + weekday;
            case MONTHLY -> "the first day of each month";
        };
        return when + " at " + days.time() + " (" + days.zone().getId().replace("Etc/UTC", "UTC") + ")";
    }

    /** Returns a daily schedule with the same time of day, used to retry a postponed drill. */
    SummarySchedule daily() {
        return new SummarySchedule(SummarySchedule.Frequency.DAILY, DayOfWeek.MONDAY, days.time(), days.zone(), List.of());
    }

    /** Returns the latest scheduled time at or before {@code now}. */
    long last(long now) {
        LocalDate day = days.lastDay(now);
        return days.dueAt(isOnlyFirst ? firstIn(YearMonth.from(day)) : day);
    }

    long next(long now) {
        return isOnlyFirst ? days.dueAt(firstIn(YearMonth.from(days.lastDay(now)).plusMonths(1))) : days.next(now);
    }

    private LocalDate firstIn(YearMonth month) {
        return month.atDay(1).with(TemporalAdjusters.firstInMonth(days.weekday()));
    }
}
