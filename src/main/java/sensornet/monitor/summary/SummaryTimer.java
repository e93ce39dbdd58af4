package sensornet.monitor.summary;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import sensornet.monitor.alarm.notice.Memo;
import sensornet.monitor.alarm.rule.Now;
import sensornet.monitor.summary.SummaryBook.Scheduled;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.logbook.Roster;

/**
 * Decides when this member writes a summary or starts a drill. Does no I/O of its own. Not thread-safe.
 *
 * <p>Each member records its wall clock in the logbook when it passes a due time. The median of these clocks determines which period is
 * due, so one wrong clock among three has no effect. Members that agree with the median write the summary after staggered delays, unless
 * another member has already written it. Nobody waits for a member that has recorded no clock.
 */
final class SummaryTimer {
    private static final String CLOCK = "summary.clock";
    /** How long to wait for the other members to record their clocks, after a view change or a new schedule. */
    private static final long SETTLE_MS = 5_000;
    private static final long STAGGER_MS = 5_000;
    /** The interval for polling the wall clock, since the program is not notified when the clock is set. */
    private static final long POLL_MS = 10_000;
    /** Members record their clocks at least this often. An older entry is from a stalled member, and is ignored. */
    private static final long RENEW_MS = Duration.ofHours(26).toMillis();
    /** A clock that shows an earlier time than this was never set, and is ignored. */
    private static final long EARLIEST = Instant.parse("2020-01-01T00:00:00Z").toEpochMilli();
    /**
     * After startup or a clock jump, a summary is skipped as outdated if one dated up to this many days later was already sent. A sent
     * summary that is dated even later is assumed to come from a wrong clock.
     */
    private static final int OUTDATED_DAYS = 7;

    /** Composes the summary that is due on a given day. This may be slow. */
    @FunctionalInterface
    interface Composer {
        SummaryText compose(SummarySchedule schedule, LocalDate day);
    }

    /** @param seenAt when this host first saw the member's recorded time, on this host's steady clock */
    private record NotedClock(long wall, long seenAt) {
    }

    /**
     * The latest due period according to this host's clock.
     *
     * @param isConsecutive whether this host advanced to it from the previous period, rather than by a clock jump or at startup
     */
    private record OwnPeriod(LocalDate day, boolean isConsecutive) {
    }

    /** A scheduled task, either a summary or a drill, that one member performs for the whole group. */
    private record Duty(SummarySchedule schedule, Predicate<OwnPeriod> isDue, Consumer<OwnPeriod> action) {
    }

    private final Logbook logbook;
    private final DrillBook drills;
    private final SummaryBook book;
    private final Composer composer;
    private Map<String, NotedClock> clocks = Map.of();
    private Map<SummarySchedule, OwnPeriod> periods = Map.of();
    /** When this host first found each schedule's pending task to be due, on the steady clock. */
    private Map<SummarySchedule, Long> dueSince = Map.of();
    private List<String> members = List.of();
    private long settledAt = Long.MIN_VALUE;
    private Optional<LogbookEvent> drillEvent = Optional.empty();
    private List<LogbookEvent> summaryEvents = List.of();
    private Optional<DrillBook.Plan> drillPlan = Optional.empty();
    private List<Scheduled> schedules = List.of();

    SummaryTimer(Logbook logbook, DrillBook drills, Composer composer) {
        this.logbook = logbook;
        this.drills = drills;
        this.composer = composer;
        book = new SummaryBook(logbook);
    }

    /** Returns whether a logbook event of this kind requires a call of {@link #step}. A roster change always requires one. */
    static boolean dependsOn(String kind) {
        return kind.equals(SummaryBook.SCHEDULE) || kind.equals(DrillBook.KIND) || kind.equals(CLOCK);
    }

    /**
     * Runs the tasks that are due. Returns the milliseconds until the next step, or {@link Long#MAX_VALUE} if none is scheduled.
     *
     * @throws sensornet.replication.logbook.LogbookFullException if the logbook is full; the next step retries
     */
    long step(Now now) {
        List<Duty> duties = duties(now.wall());
        Roster roster = logbook.roster();
        boolean hasNewSchedule = updatePeriods(duties, now.wall());
        boolean isNew = hasNewSchedule || !roster.members().equals(members);
        if (isNew || !roster.caughtUp()) {
            members = roster.members();
            settledAt = now.steady() + SETTLE_MS;
        }
        if (duties.isEmpty() || !roster.caughtUp()) {
            return Long.MAX_VALUE;
        }
        readClocks(now);
        NotedClock own = clocks.get(roster.self());
        if (own == null || now.steady() - own.seenAt() > RENEW_MS
                || periods.keySet().stream().anyMatch(schedule -> !agrees(schedule, own.wall()))) {
            logbook.append("", Edit.put(CLOCK, roster.self(), Map.of("time", Long.toString(now.wall()))));
            readClocks(now);
        }
        Map<SummarySchedule, Long> before = dueSince;
        dueSince = new HashMap<>();
        return now.steady() < settledAt ? settledAt - now.steady() : runDueDuties(duties, before, now);
    }

    /** Returns the scheduled tasks. A drill rings phones, so only a host that was already running at the due time may start it. */
    private List<Duty> duties(long wall) {
        readSchedules();
        Stream<Duty> drill = drillPlan.stream().map(plan -> new Duty(plan.schedule().daily(),
                period -> period.isConsecutive() && drills.isDue(plan, period.day(), wall),
                period -> logbook.append("", drills.begin(plan, period.day(), wall))));
        Stream<Duty> summaries = schedules.stream()
                .map(each -> new Duty(each.schedule(), period -> isDue(each, period), period -> write(each, period)));
        return Stream.concat(drill, summaries).toList();
    }

    /** Parses the schedules only after a change, because even an idle host checks them every ten seconds. */
    private void readSchedules() {
        Optional<LogbookEvent> drill = drills.planEvent();
        List<LogbookEvent> summaries = logbook.all(SummaryBook.SCHEDULE);
        if (!drill.equals(drillEvent) || !summaries.equals(summaryEvents)) {
            drillPlan = drill.flatMap(DrillBook::parse);
            schedules = SummaryBook.parse(summaries);
            drillEvent = drill;
            summaryEvents = summaries;
        }
    }

    private long runDueDuties(List<Duty> duties, Map<SummarySchedule, Long> dueBefore, Now now) {
        Map<String, NotedClock> usable = new LinkedHashMap<>(clocks);
        usable.values().removeIf(clock -> clock.wall() < EARLIEST || now.steady() - clock.seenAt() > RENEW_MS + 2 * POLL_MS);
        int rank = List.copyOf(usable.keySet()).indexOf(logbook.roster().self());
        // With an even number of clocks, take the later of the middle two, since a clock without a battery falls behind.
        long median = usable.values().stream().map(NotedClock::wall).sorted().skip(usable.size() / 2).findFirst().orElse(0L);
        long wait = POLL_MS;
        for (Duty each : duties) {
            SummarySchedule schedule = each.schedule();
            wait = Math.min(wait, schedule.next(now.wall()) - now.wall());
            if (rank >= 0 && agrees(schedule, median) && each.isDue().test(periods.get(schedule))) {
                long since = dueBefore.getOrDefault(schedule, now.steady());
                long left = since + rank * STAGGER_MS - now.steady();
                if (left > 0) {
                    dueSince.put(schedule, since);
                    wait = Math.min(wait, left);
                } else {
                    each.action().accept(periods.get(schedule));
                }
            }
        }
        return wait;
    }

    /** Updates each schedule's current period from the wall clock, and returns whether any schedule is new. */
    private boolean updatePeriods(List<Duty> duties, long wall) {
        Map<SummarySchedule, OwnPeriod> before = periods;
        periods = new HashMap<>();
        for (Duty each : duties) {
            LocalDate day = each.schedule().lastDay(wall);
            OwnPeriod last = before.getOrDefault(each.schedule(), new OwnPeriod(day, false));
            periods.put(each.schedule(),
                    last.day().equals(day) ? last : new OwnPeriod(day, each.schedule().following(last.day()).equals(day)));
        }
        return !before.keySet().containsAll(periods.keySet());
    }

    private void readClocks(Now now) {
        Map<String, NotedClock> before = clocks;
        clocks = new LinkedHashMap<>();
        for (String host : members) {
            logbook.get(CLOCK, host).map(event -> Long.valueOf(event.field("time"))).ifPresent(wall -> clocks.put(host,
                    before.containsKey(host) && before.get(host).wall() == wall ? before.get(host) : new NotedClock(wall, now.steady())));
        }
    }

    private boolean agrees(SummarySchedule schedule, long wall) {
        return schedule.lastDay(wall).equals(periods.get(schedule).day());
    }

    /** Returns whether the period still needs its summary. Only the newest is checked, so downtime causes no backlog of summaries. */
    private boolean isDue(Scheduled each, OwnPeriod period) {
        List<LocalDate> sent = book.sent(each.schedule());
        List<Long> daysAhead = Stream.concat(sent.stream(), Stream.of(each.after()))
                .map(done -> ChronoUnit.DAYS.between(period.day(), done)).toList();
        return !sent.contains(period.day()) && (period.isConsecutive() || (daysAhead.stream().anyMatch(days -> days < 0)
                && daysAhead.stream().noneMatch(days -> days >= 0 && days <= OUTDATED_DAYS)));
    }

    /** Writes the summary to the logbook, then marks it as sent. After a crash in between, it is rewritten under the same key. */
    private void write(Scheduled each, OwnPeriod period) {
        SummarySchedule schedule = each.schedule();
        LocalDate day = period.day();
        SummaryText text = composer.compose(schedule, day);
        if (!isDue(each, period) || logbook.get(SummaryBook.SCHEDULE, schedule.text()).isEmpty()) {
            return; // While the history was being read, another host wrote the summary or the schedule was removed.
        }
        String report = schedule.frequency() == SummarySchedule.Frequency.MONTHLY
                ? YearMonth.from(day).minusMonths(1) + " " + schedule.zone().getId() : "";
        List<Edit> edits = new ArrayList<>(List.of(new Memo(SummaryBook.key(schedule, day), schedule.text(), text.title(), text.text(),
                String.join(",", schedule.channels()), true, report, text.alarmSubjects()).edit(), book.markSent(schedule, day)));
        logbook.all(CLOCK).stream().filter(clock -> !members.contains(clock.key()))
                .forEach(gone -> edits.add(Edit.remove(CLOCK, gone.key())));
        logbook.append("", edits, outcome -> { });
    }
}
