package sensornet.summary;

import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import sensornet.alarm.Notice;
import sensornet.base.Internal;
import sensornet.catalog.CatalogDesk.Decision;
import sensornet.internal.health.Finding;
import sensornet.logbook.Edit;
import sensornet.logbook.Logbook;
import sensornet.logbook.LogbookEvent;
import sensornet.notify.Notifier;
import sensornet.notify.Phone;
import sensornet.notify.delivery.Drill;

/**
 * The group's schedule of drills, and whether one is owed. Pure. The {@link SummaryTimer} asks it each day at the drill's time, so one that
 * was put off, missed, or did not reach a phone comes on a later day, and never at another hour. Times are milliseconds
 * since 1970.
 *
 * @param isAnyRinging whether an alarm waits for its acknowledgement
 */
@Internal
public record DrillBook(Logbook logbook, Supplier<List<Phone>> phones, BooleanSupplier isAnyRinging) {
    static final String KIND = "drill";
    private static final String KEY = "schedule";
    /** Time enough to replace a host that has died just then. */
    private static final long LATE_MS = 10 * 60_000;

    /** @param since when it was set */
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
            return Optional.empty(); // of a later release, or with a zone that is newer than this Java: the hosts that know it serve it
        }
    }

    /** In which days are named: that of the schedule, or else this host's. */
    public ZoneId zone() {
        return plan().map(plan -> plan.schedule().days().zone()).orElse(ZoneId.systemDefault());
    }

    public List<Finding> findings(long now) {
        return Phone.findings(phones.get(), now, zone());
    }

    /** @throws IllegalArgumentException with one line */
    public Decision set(String typed, long now) {
        DrillSchedule schedule = DrillSchedule.parse(typed);
        Plan plan = plan().filter(old -> old.schedule().equals(schedule)).orElse(new Plan(schedule, now));
        String summary = "Set the drill to " + schedule.text();
        String next = "The next drill is on " + SummaryText.moment(next(plan, now), schedule.days().zone()) + ".";
        String warning = lastingObstacle().map(obstacle -> "\nWarning: drills are paused while " + obstacle + ".").orElse("");
        return new Decision(summary + ". " + next + warning, List.of(Edit.put(KIND, KEY,
                Map.of("schedule", schedule.text(), "since", Long.toString(plan.since()), Edit.SUMMARY, summary))));
    }

    public Decision off() {
        if (planEvent().isEmpty()) {
            return new Decision("No drill is scheduled.", List.of());
        }
        String summary = "Switched the drill off";
        return new Decision(summary + ".", List.of(Edit.remove(KIND, KEY, Map.of(Edit.SUMMARY, summary)), Drill.callOff()));
    }

    /** The phones that still have to get the last drill that was due. One that was added since has just had its test. */
    private List<Phone> outstanding(Plan plan, long now) {
        long dueAt = plan.schedule().last(now);
        if (dueAt <= plan.since()) {
            return List.of();
        }
        Optional<Drill> tried = Drill.newest(logbook).filter(drill -> isBetween(drill.at(), dueAt, now));
        return phones.get().stream().filter(phone -> tried.map(drill -> drill.phones().containsKey(phone.target())).orElse(true))
                .filter(phone -> phone.asked().filter(asked -> isBetween(asked.at(), dueAt, now)).isEmpty()).toList();
    }

    /** The clock of its host may be a little ahead of ours. If it is far ahead, it was wrong, and must not hold off later drills. */
    private static boolean isBetween(long drillAt, long from, long now) {
        return drillAt >= from && drillAt < now + 6 * LATE_MS;
    }

    long next(Plan plan, long now) {
        return outstanding(plan, now).isEmpty() ? plan.schedule().next(now) : plan.schedule().daily().next(now);
    }

    /** Whether the time of that day has only just come, and no host has acted on it. */
    boolean isOwed(Plan plan, LocalDate day, long now) {
        long time = plan.schedule().daily().dueAt(day);
        boolean isDecided = Drill.newest(logbook).filter(drill -> drill.key().equals(key(plan, day))).isPresent();
        return now - time < LATE_MS && !isDecided && !outstanding(plan, now).isEmpty();
    }

    /** Holds the drill of that day, or puts it off. */
    Edit begin(Plan plan, LocalDate day, long now) {
        String obstacle = lastingObstacle().orElse(isAnyRinging.getAsBoolean() ? "an alarm was not acknowledged" : "");
        Map<String, String> names = new HashMap<>();
        outstanding(plan, now).stream().limit(Drill.MAX_PHONES).forEach(phone -> names.putIfAbsent(phone.target(), phone.name()));
        return new Drill(key(plan, day), now, obstacle, names).edit();
    }

    private static String key(Plan plan, LocalDate day) {
        return Notice.digest("drill " + plan.schedule().text() + "\n" + day);
    }

    /** An older release would listen for the taps, and not understand them. */
    private Optional<String> lastingObstacle() {
        List<String> older = logbook.roster().withoutDrills();
        if (!older.isEmpty()) {
            return Optional.of(Notice.line("a release before 0.9.0 runs on " + String.join(", ", older), Edit.MAX_KEY));
        }
        return phones.get().isEmpty() ? Optional.of("no channel has buttons (ntfy with reply=yes)") : Optional.empty();
    }

    /** Why drills wait, or why the last one has not come; empty if neither is so. */
    String delay(Plan plan, long now) {
        Optional<String> obstacle = lastingObstacle();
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
        return drill.get().isPutOff() ? "The last drill was postponed because " + drill.get().obstacle() + "."
                : "The last drill has not reached " + String.join(", ", names) + ". A drill is sent only if the ntfy server is working"
                        + " and at least half of its daily message quota is left. The phones ring one at a time, a minute apart.";
    }
}
