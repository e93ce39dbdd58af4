package sensornet.monitor.notify.delivery;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import sensornet.domain.health.Finding;
import sensornet.replication.logbook.Logbook;

/**
 * The evidence that alarms reach the phone behind a channel with buttons. Only a button tap proves this; the server accepting a message
 * does not. Times are milliseconds since 1970.
 *
 * @param name the id of the channel
 * @param lastDrill the last drill (test alarm) sent to the phone
 */
public record Phone(String name, boolean isPerson, String target, Optional<DrillSent> lastDrill, Optional<PhoneAnswer> answer) {
    private static final String FINDING = "phone_unanswered";
    /** Above this number, overdue phones share one finding, so that they do not crowd all other advice out of a summary. */
    private static final int MAX_SEPARATE_FINDINGS = 3;
    /** How long a drill may stay unanswered before it is overdue. Three days cover a long weekend. */
    private static final long OVERDUE_MS = Duration.ofDays(3).toMillis();
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("d MMM", Locale.ENGLISH);

    public static Phone of(Logbook logbook, String name, boolean isPerson, String target) {
        return new Phone(name, isPerson, target, DrillSent.last(logbook, target), PhoneAnswer.last(logbook, target));
    }

    /** Returns the last drill, unless the phone has answered since it was sent. */
    public Optional<DrillSent> unanswered() {
        return lastDrill.filter(drill -> answer.filter(drill::isAnsweredBy).isEmpty());
    }

    public boolean isOverdue(long now) {
        return unanswered().filter(drill -> now - drill.unansweredSince() >= OVERDUE_MS).isPresent();
    }

    /** Returns whether the phone has answered at some time, and has no overdue drill. */
    public boolean isConfirmed(long now) {
        return answer.isPresent() && !isOverdue(now);
    }

    /** Returns the phone's status for display, such as "answered on 3 May". */
    public String text(long now, ZoneId zone) {
        String known = answer.map(last -> "answered on " + day(last.at(), now, zone)).orElse("not confirmed yet");
        String but = answer.isPresent() ? ", but not the drill of " : "; no answer to the drill of ";
        return known + unanswered().map(drill -> but + day(drill.unansweredSince(), now, zone)).orElse("");
    }

    /** Returns the findings about overdue phones. Their severity is ADVICE if another phone is confirmed, and TROUBLE otherwise. */
    public static List<Finding> findings(List<Phone> phones, long now, ZoneId zone) {
        boolean isAnyConfirmed = phones.stream().anyMatch(phone -> phone.isConfirmed(now));
        Finding.Severity severity = isAnyConfirmed ? Finding.Severity.ADVICE : Finding.Severity.TROUBLE;
        List<Phone> overdue = phones.stream().filter(phone -> phone.isOverdue(now)).toList();
        if (overdue.size() <= MAX_SEPARATE_FINDINGS) {
            return overdue.stream().map(phone -> phone.finding(severity, now, zone)).toList();
        }
        String names = overdue.stream().map(Phone::name).collect(Collectors.joining(", "));
        return List.of(new Finding(FINDING, severity, "", "alarms may not reach " + names + ", whose phones have not answered a drill",
                "check the ntfy app on those phones, run peer alarm test, and tap \"I hear it\"").withCommand(Finding.TEST_COMMAND));
    }

    private Finding finding(Finding.Severity severity, long now, ZoneId zone) {
        String text = "alarms may not reach " + name + ", whose phone has not answered the drill of "
                + day(lastDrill.orElseThrow().unansweredSince(), now, zone);
        String test = isPerson ? "peer person test " + name : Finding.TEST_COMMAND;
        return new Finding(FINDING, severity, name, text,
                "check the ntfy app on that phone, run " + test + ", and tap \"I hear it\"").withCommand(test);
    }

    private static String day(long time, long now, ZoneId zone) {
        LocalDate day = LocalDate.ofInstant(Instant.ofEpochMilli(time), zone);
        boolean isThisYear = day.getYear() == LocalDate.ofInstant(Instant.ofEpochMilli(now), zone).getYear();
        return DAY.format(day) + (isThisYear ? "" : " " + day.getYear());
    }
}
