package sensornet.monitor.summary;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Period;
import java.time.ZoneId;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sensornet.base.text.NearestWord;
import sensornet.base.text.UserText;
import sensornet.base.text.Weekdays;
import sensornet.base.text.ZoneNames;

/**
 * Specifies when a summary is sent, and to which channels. Times are milliseconds since 1970. If daylight saving skips the time of day, the
 * summary is due an hour later. If the time occurs twice, the first occurrence counts.
 *
 * @param weekday the day of a weekly schedule; otherwise ignored
 * @param channels the channel names, or empty for the default, which omits webhooks, commands, pings and escalation channels
 */
public record SummarySchedule(Frequency frequency, DayOfWeek weekday, LocalTime time, ZoneId zone, List<String> channels) {
    private static final int MAX_LENGTH = 300;
    private static final Pattern FORM = Pattern.compile(
            "(?i)(?<how>daily|monthly|weekly (?<day>[a-z]+)) (?:at )?(?<time>\\d\\S*)(?: (?!to\\b)(?<zone>\\S+))?(?: to (?<to>\\S+))?");

    /** How often a summary is sent. A monthly summary is sent on the first day of the month. */
    public enum Frequency {
        DAILY(Period.ofDays(1)), WEEKLY(Period.ofWeeks(1)), MONTHLY(Period.ofMonths(1));

        private final Period period;

        Frequency(Period period) {
            this.period = period;
        }

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public SummarySchedule {
        channels = channels.stream().distinct().sorted().toList();
    }

    /** @throws IllegalArgumentException with a one-line message, if the schedule is invalid */
    public static SummarySchedule parse(String typed) {
        String text = normalize(typed);
        return read(text).orElseThrow(() -> new IllegalArgumentException("'" + text + "' is not a valid schedule: use 'daily 08:00 ZONE',"
                + " 'weekly Mon 08:00 ZONE' or 'monthly 08:00 ZONE', optionally followed by 'to CHANNEL'"));
    }

    static String normalize(String typed) {
        if (typed.length() > MAX_LENGTH) {
            throw new IllegalArgumentException("the schedule has " + typed.length() + " characters: shorten it to " + MAX_LENGTH);
        }
        return UserText.line(typed).replaceAll("\\h+", " ").replaceAll(" ?, ?", ",");
    }

    /**
     * Parses a schedule, or returns empty if the text does not match the syntax.
     *
     * @throws IllegalArgumentException with a one-line message, if the weekday, time, zone or channel list is invalid
     */
    static Optional<SummarySchedule> read(String text) {
        Matcher form = FORM.matcher(text);
        if (!form.matches()) {
            return Optional.empty();
        }
        List<String> channels = form.group("to") == null ? List.of() : List.of(form.group("to").split(",", -1));
        if (channels.contains("")) {
            throw new IllegalArgumentException("'to " + form.group("to") + "' has an empty channel name: use the form 'to anna,bob'");
        }
        return Optional.of(new SummarySchedule(Frequency.valueOf(form.group("how").split(" ")[0].toUpperCase(Locale.ROOT)),
                form.group("day") == null ? DayOfWeek.MONDAY : weekday(form.group("day")), time(form.group("time")),
                zone(form.group("zone")), channels));
    }

    private static DayOfWeek weekday(String word) {
        return Weekdays.day(word)
                .orElseThrow(() -> new IllegalArgumentException("'" + word + "' is not a day of the week: use Mon, Tue ... or Sun"));
    }

    private static LocalTime time(String word) {
        if (!word.matches("([01]?\\d|2[0-3]):[0-5]\\d")) {
            throw new IllegalArgumentException("'" + word + "' is not a valid time of day: use HH:MM, from 00:00 to 23:59");
        }
        return LocalTime.parse(word.length() == 4 ? "0" + word : word);
    }

    private static ZoneId zone(String word) {
        if (word == null) {
            throw new IllegalArgumentException("a time zone is required, since the hosts may be in different zones:"
                    + " add one such as Europe/Berlin or UTC");
        }
        return ZoneNames.parse(word).orElseThrow(() -> new IllegalArgumentException("'" + word + "' is not a valid time zone: try "
                + NearestWord.completing(word, ZoneId.getAvailableZoneIds().stream().filter(id -> id.contains("/")).sorted().toList())
                        .orElse("Europe/Berlin") + " or UTC"));
    }

    /** Returns the canonical text, which is the same for equivalent schedules. */
    public String text() {
        return frequency.word() + (frequency == Frequency.WEEKLY ? " " + Weekdays.text(Set.of(weekday)) : "")
                + " " + time + " " + zone.getId() + (channels.isEmpty() ? "" : " to " + String.join(",", channels));
    }

    /** Returns the date of the latest summary due at or before {@code now}. This date identifies the summary's period. */
    LocalDate lastDay(long now) {
        LocalDate today = LocalDate.ofInstant(Instant.ofEpochMilli(now), zone);
        LocalDate day = switch (frequency) {
            case DAILY -> today;
            case WEEKLY -> today.with(TemporalAdjusters.previousOrSame(weekday));
            case MONTHLY -> today.withDayOfMonth(1);
        };
        while (dueAt(day) > now) {
            day = day.minus(frequency.period);
        }
        return day;
    }

    long dueAt(LocalDate day) {
        return day.atTime(time).atZone(zone).toInstant().toEpochMilli();
    }

    long next(long now) {
        return dueAt(following(lastDay(now)));
    }

    LocalDate following(LocalDate day) {
        return day.plus(frequency.period);
    }

    /** Returns the start of the period covered by the summary that is due on {@code day}. */
    long start(LocalDate day) {
        return end(day.minus(frequency.period));
    }

    /** Returns the end of the period for the summary due on {@code day}. A monthly period is the calendar month, as in its report. */
    long end(LocalDate day) {
        return frequency == Frequency.MONTHLY ? day.atStartOfDay(zone).toInstant().toEpochMilli() : dueAt(day);
    }
}
