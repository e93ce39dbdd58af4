package sensornet.monitor.summary;

import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import sensornet.domain.health.Finding;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.catalog.CatalogDesk.Decision;
import sensornet.monitor.notify.Notifier;
import sensornet.monitor.notify.delivery.Drill;
import sensornet.monitor.notify.delivery.Phone;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;

/**
 * Manages the group's schedule of drills (test alarms sent to phones), and decides whether a drill is due. The {@link SummaryTimer} checks
 * daily at the scheduled time. A drill that was postponed, missed or undelivered is therefore retried on a later day, never at another
 * hour. Does no I/O. Times are milliseconds since 1970.
 *
 * @param isAnyRinging whether any alarm is waiting to be acknowledged
 */
public record DrillBook(Logbook logbook, Supplier<List<Phone>> phones, BooleanSupplier isAnyRinging) {
    static final String KIND = "drill";
    private static final String KEY = "schedule";
    /** How late a drill may start. This leaves time for another host to take over from one that has just failed. */
    private static final long LATE_MS = 10 * 60_000;

    /** @param since when the schedule was set */
    public record Plan(DrillSchedule schedule, long since) {
    }

    public static DrillBook of(Logbook logbook, Notifier notifier) {
        return new DrillBook(logbook, notifier::phones, notifier::isAnyRinging);
    }

    public Optional<Plan> plan() {
        return planEvent().flatMap(DrillBook::parse);
    }

    Optional<LogbookEvent> planEvent() {
        return logbook.get(KIND, KEY);
    }

    static Optional<Plan> parse(LogbookEvent event) {
        try {
            return Optional.of(new Plan(DrillSchedule.parse(event.field("schedule")), Long.parseLong(event.field("since"))));
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // The syntax or time zone is too new for this host, so leave the drill to newer hosts.
        }
    }

    /** Returns the time zone for displaying dates: the schedule's zone, or this host's if there is no schedule. */
    public ZoneId zone() {
        return plan().map(plan -> plan.schedule().days().zone()).orElse(ZoneId.systemDefault());
    }

    public List<Finding> findings(long now) {
        return Phone.findings(phones.get(), now, zone());
    }

    /** @throws IllegalArgumentException with a one-line message, if the schedule is invalid */
    public Decision set(String typed, long now) {
        DrillSchedule schedule = DrillSchedule.parse(typed);
        Plan plan = plan().filter(old -> old.schedule().equals(schedule)).orElse(new Plan(schedule, now));
        String summary = "Set the drill to " + schedule.inWords();
        String next = "The next drill is on " + SummaryText.moment(next(plan, now), schedule.days().zone()) + ".";
        String warning = pauseReason().map(obstacle -> "\nWarning: drills are paused while " + obstacle + ".").orElse("");
        return new Decision(summary + ". " + next + warning, List.of(Edit.put(KIND, KEY,
                Map.of("schedule", schedule.text(), "since", Long.toString(plan.since()), Edit.SUMMARY, summary))));
    }

    public Decision off() {
        if (planEvent().isEmpty()) {
            return new Decision("No drill is scheduled.", List.of());
        }
        String summary = "Switched the drill off";
        return new Decision(summary + ".", List.of(Edit.remove(KIND, KEY, Map.of(Edit.SUMMARY, summary)), Drill.cancel()));
    }

    /** Returns the phones that still need the last due drill. A phone added after that drill began is exempt: it was just tested. */
    private List<Phone> outstanding(Plan plan, long now) {
        long dueAt = plan.schedule().last(now);
        if (dueAt <= plan.since()) {
            return List.of();
        }
        Optional<Drill> tried = Drill.newest(logbook).filter(drill -> isBetween(drill.at(), dueAt, now));
        return phones.get().stream().filter(phone -> tried.map(drill -> drill.phones().containsKey(phone.target())).orElse(true))
                .filter(phone -> phone.lastDrill().filter(asked -> isBetween(asked.at(), dueAt, now)).isEmpty()).toList();
    }

    /**
     * Returns whether the drill's time is between {@code from} and an hour after {@code now}. The margin allows for clock skew between
     * hosts. A time beyond it comes from a wrong clock, and must not suppress later drills.
     */
    private static boolean isBetween(long drillAt, long from, long now) {
        return drillAt >= from && drillAt < now + 6 * LATE_MS;
    }

    long next(Plan plan, long now) {
        return outstanding(plan, now).isEmpty() ? plan.schedule().next(now) : plan.schedule().daily().next(now);
    }

    /** Returns whether to start that day's drill: it is not too late, no host has handled it, and a phone still needs it. */
    boolean isDue(Plan plan, LocalDate day, long now) {
        long time = plan.schedule().daily().dueAt(day);
        boolean isDecided = Drill.newest(logbook).filter(drill -> drill.key().equals(key(plan, day))).isPresent();
        return now - time < LATE_MS && !isDecided && !outstanding(plan, now).isEmpty();
    }

    /** Returns the logbook edit that starts that day's drill, or records why it is postponed. */
    Edit begin(Plan plan, LocalDate day, long now) {
        String obstacle = pauseReason().orElse(isAnyRinging.getAsBoolean() ? "an alarm was not acknowledged" : "");
        Map<String, String> names = new HashMap<>();
        outstanding(plan, now).stream().limit(Drill.MAX_PHONES).forEach(phone -> names.putIfAbsent(phone.target(), phone.name()));
        return new Drill(key(plan, day), now, obstacle, names).edit();
    }

    private static String key(Plan plan, LocalDate day) {
        return Notice.digest("drill " + plan.schedule().text() + "\n" + day);
    }

    /** Returns why drills are paused, or empty if they are not. */
    private Optional<String> pauseReason() {
        return phones.get().isEmpty() ? Optional.of("no channel has buttons (ntfy with reply=yes)") : Optional.empty();
    }

    /** Returns a message that says why drills are paused or the last drill is outstanding, or an empty string if neither applies. */
    String delayMessage(Plan plan, long now) {
        Optional<String> obstacle = pauseReason();
        if (obstacle.isPresent()) {
            return "Drills are paused while " + obstacle.get() + ".";
        }
        List<String> names = outstanding(plan, now).stream().map(Phone::name).toList();
        if (names.isEmpty()) {
            return "";
        }
        long lastTry = plan.schedule().daily().dueAt(plan.schedule().daily().lastDay(now));
        Optional<Drill> drill = Drill.newest(logbook).filter(last -> isBetween(last.at(), lastTry, now));
        if (drill.isEmpty()) {
            return "The last drill has not been sent: the hosts must be running at the scheduled time.";
        }
        return drill.get().isPostponed() ? "The last drill was postponed because " + drill.get().obstacle() + "."
                : "The last drill has not reached " + String.join(", ", names) + ". A drill is sent only if the ntfy server is working"
                        + " and at least half of its daily message quota is left. The phones ring one at a time, a minute apart.";
    }
}
