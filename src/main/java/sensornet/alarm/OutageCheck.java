package sensornet.alarm;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import sensornet.feed.CommittedReading;
import sensornet.internal.series.SilenceLimit;
import sensornet.internal.series.UsualInterval;
import sensornet.logbook.Edit;
import sensornet.logbook.Roster;

/**
 * Finds out after a start or a pause that no host was running before it. Each host writes into the logbook when it started and where its
 * own record ended then. The record itself cannot say it later, since devices with a buffer fill the gap.
 */
final class OutageCheck {
    /** The entries of the others come in this time; and in the longer one, the hosts that have not been met. */
    private static final long CATCH_UP_MS = 5_000;
    private static final long MEETING_MS = 25_000;
    /** The message waits so long for the sensors, so that it can say how they are. */
    private static final long SENSORS_MS = 20_000;
    /** A board without a clock learns the time only when the network is back. */
    private static final long CLOCK_SET_MS = Spans.HOUR;
    private static final int LAST_ROWS = 8;
    private static final Set<Alarm.Kind> NO_SILENCES = Set.of(Alarm.Kind.LIMIT, Alarm.Kind.UNCHANGED, Alarm.Kind.DISK);

    private final WatchList watched;
    private final HostPresence presence;
    private final AlarmBook book;
    private long started = Now.LONG_AGO;
    private long lastStep = Now.LONG_AGO;
    /** Where the record ended before that start. */
    private HostStart lastRow;
    private boolean isUnwritten;
    private long judgedWall;
    /** The members whose starts the verdict includes. */
    private List<String> judgedMembers = List.of();
    /** The latest downtime of each other such member. */
    private List<OutageHold.Downtime> otherDowntimes = List.of();
    /** The verdict of this start, or null if there is nothing to report. */
    private Outage unreported;
    private long tellBy;

    OutageCheck(WatchList watched, HostPresence presence, AlarmBook book) {
        this.watched = watched;
        this.presence = presence;
        this.book = book;
    }

    /** Call it at each step: the first must see the record as the last process left it. */
    void noteStart(Now now) {
        // A shorter pause is no outage. A slow host makes such pauses as it starts, and they must not take the place of that start.
        if (started != presence.started() && presence.started() - lastStep > RecordingCheck.LEAST_MS) {
            boolean interruptsStart = judgedWall == Now.LONG_AGO && lastStep - started < RecordingCheck.LEAST_MS;
            lastRow = interruptsStart ? lastRow : lastRow(now);
            started = presence.started();
            judgedWall = Now.LONG_AGO;
            judgedMembers = List.of();
            isUnwritten = true;
        }
    }

    /** Only a step notices a pause, so a request that is answered first must not count as one. */
    void noteStep(Now now) {
        lastStep = now.steady();
    }

    private HostStart lastRow(Now now) {
        // After a pause a new row may be there already. And a board without a clock starts a little before its last row.
        long latest = now.wall() + (started == Now.LONG_AGO ? CLOCK_SET_MS : -CATCH_UP_MS);
        List<String> ids = book.permanent.keys().isEmpty() ? List.of() : watched.record.ids(now);
        return ids.stream().flatMap(id -> rows(id, LAST_ROWS, now).stream())
                .map(row -> new HostStart(row.sensor(), row.millis(), 0)).filter(row -> row.time() < latest)
                .max(Comparator.comparingLong(HostStart::time)).orElse(new HostStart("", 0, 0));
    }

    private List<CommittedReading> rows(String id, int depth, Now now) {
        return watched.record.lately(id, depth, now).stream().filter(watched.record.lookback::isMeasured).toList();
    }

    /** This host's entry, once. */
    List<Edit> edits(String self, Now now) {
        HostStart own = isUnwritten ? lastRow : null;
        isUnwritten = false;
        return own == null ? List.of() : List.of(book.starts.put(self, Map.of("sensor", own.sensor(), "time", Long.toString(own.time()),
                "up", Long.toString(now.steady() - started))));
    }

    /**
     * Returns the edits that report an outage, or that update its {@link OutageHold}. Every member that has just started runs this check,
     * and they find the same alarm. The watcher reports it first.
     *
     * @param report returns the edits that raise and clear an alarm
     */
    List<Edit> run(Assessment result, AllClear allClear, Roster roster, Function<Assessment.Late, List<Edit>> report) {
        judgeWhenInformed(result, roster);
        if (unreported != null && book.spent.has(unreported.id())) {
            unreported = null;
        }
        if (!presence.isRecording() || !judgedMembers.containsAll(roster.members())) {
            return List.of();
        }
        OutageHold hold = new OutageHold(presence, result, roster.self(), started, otherDowntimes);
        Outage next = hold.interrupted().orElse(unreported);
        if (next != null) {
            Assessment.Late message = message(next, result);
            long due = Math.max(hold.endsAt(next), sensorsAwaitedUntil(message.raised(), allClear, roster));
            if (result.isDue(due)) {
                return report.apply(message);
            }
            result.lookAgainAt(due);
        }
        return hold.edits(unreported);
    }

    private static Assessment.Late message(Outage outage, Assessment result) {
        String length = Spans.words(outage.lengthMs() / 1000 * 1000);
        String text = "The group recorded nothing from " + result.clock(result.now.toSteady(outage.since())) + " to "
                + result.clock(outage.end(result.now)) + " (" + length + "): no host was running, as in a power cut";
        List<String> unheard = outage.unheard();
        if (!unheard.isEmpty()) {
            String who = unheard.size() == 1 ? "Host " + unheard.get(0) + " was" : "Hosts " + Sentences.some(unheard) + " were";
            text += ". " + who + " not heard, and may have kept running";
        }
        Alarm.Source source = Alarm.Source.builtIn(Alarm.Kind.IDLE, RecordingCheck.RULE, "");
        Alarm alarm = new Alarm(outage.id(), source, outage.since(), outage.lengthMs(), Alarm.Evidence.NONE, text);
        return new Assessment.Late(alarm, alarm.withText(Wording.of("The group records again after " + length)), false);
    }

    private long sensorsAwaitedUntil(Alarm outage, AllClear allClear, Roster roster) {
        if (roster.isWatcher()) {
            if (allClear.hasHeardAllSensors(outage.source())) {
                return Now.LONG_AGO;
            }
            allClear.awaitSensors(outage.source());
        }
        return tellBy;
    }

    private void judgeWhenInformed(Assessment result, Roster roster) {
        Now now = result.now;
        boolean isJudged = Math.abs(now.toWall(started) - judgedWall) < Spans.MINUTE
                || (judgedWall != Now.LONG_AGO && now.steady() - started > CLOCK_SET_MS);
        long caughtUp = presence.viewChanged() + CATCH_UP_MS;
        if (!isJudged) {
            boolean hasMetAll = expectedHosts().allMatch(presence::hasSeen);
            result.whenDue(Math.max(caughtUp, hasMetAll ? started : started + MEETING_MS), () -> judge(result, roster));
        } else if (!judgedMembers.containsAll(roster.members())) {
            result.whenDue(caughtUp, () -> judgeAgain(result, roster));
        }
    }

    private Stream<String> expectedHosts() {
        return book.permanent.keys().stream().filter(host -> !book.retired.has(host));
    }

    private void judge(Assessment result, Roster roster) {
        judgedWall = result.now.toWall(started);
        Optional<Outage> found = find(result, roster.members());
        found.ifPresent(outage -> presence.hadOutage(outage.lengthMs()));
        // A board often gets the time and meets the other hosts at the same moment, so this check may be the one that refutes the outage.
        boolean hasNewWitness = unreported != null && unreported.unheard().stream().anyMatch(presence::isMember);
        unreported = found.orElse(hasNewWitness ? null : unreported);
        noteMembers(roster, result.now);
        awaitSensors(roster, result.now);
    }

    /** A host that has arrived confirms, shortens or refutes the outage. */
    private void judgeAgain(Assessment result, Roster roster) {
        if (unreported != null) {
            unreported = find(result, roster.members()).orElse(null);
        }
        noteMembers(roster, result.now);
        if (result.isDue(tellBy)) {
            awaitSensors(roster, result.now);
        }
    }

    private void noteMembers(Roster roster, Now now) {
        judgedMembers = roster.members();
        otherDowntimes = judgedMembers.stream()
                .filter(host -> !host.equals(roster.self()) && !presence.isOnlooker(host) && book.starts.has(host))
                .map(host -> new OutageHold.Downtime(host, lastRowAt(book.starts.get(host).value(), now), startOf(host, now)))
                .toList();
    }

    private void awaitSensors(Roster roster, Now now) {
        tellBy = now.steady() + SENSORS_MS + (roster.isWatcher() ? 0 : CATCH_UP_MS);
    }

    private long lastRowAt(HostStart start, Now now) {
        return now.toSteady(watched.arrivals(start.sensor()).toWall(start.time()));
    }

    private long startOf(String host, Now now) {
        LogbookEntry<HostStart> start = book.starts.get(host);
        return start.at(now) - start.value().upMs();
    }

    private Optional<Outage> find(Assessment result, List<String> members) {
        Now now = result.now;
        if (members.isEmpty() || presence.isAway() || !book.starts.keys().containsAll(members)) {
            return Optional.empty(); // an absent host, or one of an older release, may have run all the time
        }
        // An onlooker that ran on has told nothing.
        boolean areAllOnlookers = members.stream().allMatch(presence::isOnlooker);
        HostStart last = members.stream().map(book.starts::get).map(LogbookEntry::value)
                .max(Comparator.comparingLong(HostStart::time)).orElseThrow();
        long from = lastRowAt(last, now);
        long to = members.stream().filter(host -> areAllOnlookers || !presence.isOnlooker(host))
                .mapToLong(host -> startOf(host, now)).min().orElseThrow();
        if (to - from <= RecordingCheck.LEAST_MS || to < started - CLOCK_SET_MS || endedAnAlarmJustBefore(to, now)
                || !hasCostReadings(witnesses(from, to, result), last.time(), to - from, now)) {
            return Optional.empty();
        }
        List<String> unheard = expectedHosts().filter(host -> !members.contains(host)).sorted().toList();
        return Optional.of(new Outage(Notice.digest("outage " + last.time()), now.toWall(from), to - from, unheard));
    }

    private boolean endedAnAlarmJustBefore(long time, Now now) {
        return book.cleared.all().stream().anyMatch(over -> over.at(now) > time - RecordingCheck.LEAST_MS && over.at(now) <= time);
    }

    /** The ids that can show an outage. If a silence rang in the gap, hosts ran then: only one that failed to ring shows their end. */
    private List<String> witnesses(long from, long to, Assessment result) {
        Now now = result.now;
        if (book.raised.all().stream().noneMatch(open -> !NO_SILENCES.contains(open.value().source().kind())
                && open.at(now) > from + SilenceLimit.LEAST_MS / 2 && open.at(now) < to)) {
            return watched.record.ids(now);
        }
        List<Alarm.Source> told = Stream.concat(book.raised.all().stream(), book.cleared.all().stream().filter(over -> over.at(now) > from))
                .map(alarm -> alarm.value().source()).filter(source -> !NO_SILENCES.contains(source.kind())).toList();
        return watched.ids().stream().filter(id -> wouldRing(id, result) && told.stream().noneMatch(source -> source.sensor().isEmpty()
                ? source.host().isEmpty() || source.host().equals(id.host()) : result.names.ids(source.sensor()).contains(id.id)))
                .map(id -> id.id).toList();
    }

    private boolean wouldRing(WatchedId id, Assessment result) {
        return !book.retired.has(id.host()) && id.series().stream().filter(series -> series.newest() != null)
                .flatMap(series -> series.rules().onValues().stream())
                .anyMatch(rule -> book.snoozedUntil(rule.source(id.id, ""), result.names, result.now) <= result.now.steady());
    }

    /** Whether a sensor that was alive would have rung. Between two readings of slow sensors, a reboot looks like a long gap. */
    private boolean hasCostReadings(List<String> ids, long last, long gapMs, Now now) {
        return last != 0 && ids.stream().anyMatch(id -> {
            List<CommittedReading> rows = rows(id, Lookback.depth(ids.size()), now);
            // The gap itself must not teach what is usual.
            List<CommittedReading> before = rows.stream().filter(row -> row.millis() <= last).toList();
            long allowed = watched.allowedSilenceMs(id, before.size() > 1 ? before : rows);
            // It was due before the others. More than one interval may be a clock that is behind.
            long waited = before.isEmpty() ? 0 : Math.min(allowed / UsualInterval.MISSED, last - before.get(before.size() - 1).millis());
            return !rows.isEmpty() && waited + gapMs > allowed && rows.get(rows.size() - 1).millis() >= last - allowed;
        });
    }
}
