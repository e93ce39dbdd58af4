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
 * Detects, after startup or a process pause, that no host was running beforehand. Each host writes to the logbook when it started and where
 * its own history ended. The history alone cannot show the outage later, because buffering devices fill the gap.
 */
final class OutageCheck {
    /** How long to wait for other members' logbook entries. {@link #RECONNECT_MS} is the wait for hosts that have not joined yet. */
    private static final long CATCH_UP_MS = 5_000;
    private static final long RECONNECT_MS = 25_000;
    /** How long the outage message waits for new readings, so that it can include the state of the sensors. */
    private static final long SENSOR_WAIT_MS = 20_000;
    /** How long after startup a clock correction is expected. A board without a real-time clock needs the network to get the time. */
    private static final long CLOCK_SET_MS = Spans.HOUR;
    private static final int LAST_ROWS = 8;
    private static final Set<Alarm.Kind> NON_SILENCE_KINDS = Set.of(Alarm.Kind.LIMIT, Alarm.Kind.UNCHANGED, Alarm.Kind.DISK);

    private final WatchList watched;
    private final HostPresence presence;
    private final AlarmBook book;
    private long started = Now.LONG_AGO;
    private long lastStep = Now.LONG_AGO;
    /** The newest row in the history before {@link #started}. */
    private HostStart lastRow;
    private boolean isUnwritten;
    private long checkedStartWall;
    /** The members whose {@link HostStart} entries the last check took into account. */
    private List<String> checkedMembers = List.of();
    /** The latest downtime of the other hosts in {@link #checkedMembers}, except observers. */
    private List<OutageHold.Downtime> otherDowntimes = List.of();
    /** The outage that preceded this startup, or null if there is nothing to report. */
    private Outage unreported;
    private long reportBy;

    OutageCheck(WatchList watched, HostPresence presence, AlarmBook book) {
        this.watched = watched;
        this.presence = presence;
        this.book = book;
    }

    /**
     * Detects a startup or a long process pause, and remembers the last row before it. Call this in every alarm step, and for the first
     * time before this process stores any new rows.
     */
    void noteStart(Now now) {
        // Ignore short process pauses. A slow host stalls while it boots, and that must not be recorded as a second startup.
        if (started != presence.started() && presence.started() - lastStep > RecordingCheck.MIN_OUTAGE_MS) {
            boolean interruptsStart = checkedStartWall == Now.LONG_AGO && lastStep - started < RecordingCheck.MIN_OUTAGE_MS;
            lastRow = interruptsStart ? lastRow : lastRow(now);
            started = presence.started();
            checkedStartWall = Now.LONG_AGO;
            checkedMembers = List.of();
            isUnwritten = true;
        }
    }

    /**
     * Records the time of an alarm step, from which {@link #noteStart} measures the length of a process pause. Do not call this for user
     * requests: a request that ran just after a pause would hide the pause.
     */
    void noteStep(Now now) {
        lastStep = now.steady();
    }

    private HostStart lastRow(Now now) {
        // After a pause, skip rows that have just arrived. At startup, allow future rows: a board without a real-time clock boots with a
        // time slightly before its last row.
        long latest = now.wall() + (started == Now.LONG_AGO ? CLOCK_SET_MS : -CATCH_UP_MS);
        List<String> ids = book.permanent.keys().isEmpty() ? List.of() : watched.reader.ids(now);
        return ids.stream().flatMap(id -> rows(id, LAST_ROWS, now).stream())
                .map(row -> new HostStart(row.sensor(), row.millis(), 0)).filter(row -> row.time() < latest)
                .max(Comparator.comparingLong(HostStart::time)).orElse(new HostStart("", 0, 0));
    }

    private List<CommittedReading> rows(String id, int depth, Now now) {
        return watched.reader.recentRows(id, depth, now).stream().filter(watched.reader.lookback::isMeasured).toList();
    }

    /** Returns the edit that writes this host's {@link HostStart}, once after each startup or long pause. */
    List<Edit> edits(String self, Now now) {
        HostStart own = isUnwritten ? lastRow : null;
        isUnwritten = false;
        return own == null ? List.of() : List.of(book.starts.put(self, Map.of("sensor", own.sensor(), "time", Long.toString(own.time()),
                "up", Long.toString(now.steady() - started))));
    }

    /**
     * Returns the edits that report an outage, or that update its {@link OutageHold}. Every member that has just started runs this check
     * and computes the same alarm id. The watcher gets a head start, so the other members report only as a fallback.
     *
     * @param report returns the edits that raise and clear an alarm
     */
    List<Edit> run(Assessment result, AllClear allClear, Roster roster, Function<Assessment.Late, List<Edit>> report) {
        checkWhenCaughtUp(result, roster);
        if (unreported != null && book.usedIds.has(unreported.id())) {
            unreported = null;
        }
        if (!presence.isRecording() || !checkedMembers.containsAll(roster.members())) {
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
        return reportBy;
    }

    private void checkWhenCaughtUp(Assessment result, Roster roster) {
        Now now = result.now;
        boolean isChecked = Math.abs(now.toWall(started) - checkedStartWall) < Spans.MINUTE
                || (checkedStartWall != Now.LONG_AGO && now.steady() - started > CLOCK_SET_MS);
        long caughtUp = presence.viewChanged() + CATCH_UP_MS;
        if (!isChecked) {
            boolean hasSeenAll = expectedHosts().allMatch(presence::hasSeen);
            result.whenDue(Math.max(caughtUp, hasSeenAll ? started : started + RECONNECT_MS), () -> check(result, roster));
        } else if (!checkedMembers.containsAll(roster.members())) {
            result.whenDue(caughtUp, () -> recheck(result, roster));
        }
    }

    private Stream<String> expectedHosts() {
        return book.permanent.keys().stream().filter(host -> !book.retired.has(host));
    }

    private void check(Assessment result, Roster roster) {
        checkedStartWall = result.now.toWall(started);
        Optional<Outage> found = find(result, roster.members());
        found.ifPresent(outage -> presence.addOutage(outage.lengthMs()));
        // This check runs again after a clock correction, which often coincides with reconnecting to other hosts. If it finds no outage
        // this time, drop the earlier result only if a previously absent host has joined.
        boolean hasNewWitness = unreported != null && unreported.unheard().stream().anyMatch(presence::isMember);
        unreported = found.orElse(hasNewWitness ? null : unreported);
        noteMembers(roster, result.now);
        awaitSensors(roster, result.now);
    }

    /** Repeats the check after another host has joined, which confirms, shortens or refutes the outage. */
    private void recheck(Assessment result, Roster roster) {
        if (unreported != null) {
            unreported = find(result, roster.members()).orElse(null);
        }
        noteMembers(roster, result.now);
        if (result.isDue(reportBy)) {
            awaitSensors(roster, result.now);
        }
    }

    private void noteMembers(Roster roster, Now now) {
        checkedMembers = roster.members();
        otherDowntimes = checkedMembers.stream()
                .filter(host -> !host.equals(roster.self()) && !presence.isObserver(host) && book.starts.has(host))
                .map(host -> new OutageHold.Downtime(host, lastRowAt(book.starts.get(host).value(), now), startOf(host, now)))
                .toList();
    }

    private void awaitSensors(Roster roster, Now now) {
        reportBy = now.steady() + SENSOR_WAIT_MS + (roster.isWatcher() ? 0 : CATCH_UP_MS);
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
            return Optional.empty(); // An absent host, or one with an older release, may have been running all the time.
        }
        // An observer (a retired host without channels) that kept running does not shorten the outage, because it could notify nobody.
        boolean areAllObservers = members.stream().allMatch(presence::isObserver);
        HostStart last = members.stream().map(book.starts::get).map(LogbookEntry::value)
                .max(Comparator.comparingLong(HostStart::time)).orElseThrow();
        long from = lastRowAt(last, now);
        long to = members.stream().filter(host -> areAllObservers || !presence.isObserver(host))
                .mapToLong(host -> startOf(host, now)).min().orElseThrow();
        if (to - from <= RecordingCheck.MIN_OUTAGE_MS || to < earliestEnd() || endedAnAlarmJustBefore(to, now)
                || !hasMissedReadings(witnesses(from, to, result), last.time(), to - from, now)) {
            return Optional.empty();
        }
        List<String> unheard = expectedHosts().filter(host -> !members.contains(host)).sorted().toList();
        return Optional.of(new Outage(Notice.digest("outage " + last.time()), now.toWall(from), to - from, unheard));
    }

    /**
     * Returns the earliest end of an outage that this host may report. A host that has lost its history cannot show that it was running
     * while another host restarted, so it considers only hosts that started at about the same time.
     */
    private long earliestEnd() {
        return started - (lastRow.time() == 0 ? RecordingCheck.MIN_OUTAGE_MS : CLOCK_SET_MS);
    }

    private boolean endedAnAlarmJustBefore(long time, Now now) {
        return book.cleared.all().stream().anyMatch(over -> over.at(now) > time - RecordingCheck.MIN_OUTAGE_MS && over.at(now) <= time);
    }

    /**
     * Returns the probes whose missing readings can prove that no host ran between {@code from} and {@code to}. Normally any probe can. But
     * if a silence or missing-host alarm was raised in that period, a host was still running, and the sensors may simply have failed. Then
     * a probe counts only if its silence should have raised an alarm too, and did not.
     */
    private List<String> witnesses(long from, long to, Assessment result) {
        Now now = result.now;
        if (book.raised.all().stream().noneMatch(open -> !NON_SILENCE_KINDS.contains(open.value().source().kind())
                && open.at(now) > from + SilenceLimit.MIN_MS / 2 && open.at(now) < to)) {
            return watched.reader.ids(now);
        }
        List<Alarm.Source> reported = Stream.concat(book.raised.all().stream(),
                book.cleared.all().stream().filter(over -> over.at(now) > from))
                .map(alarm -> alarm.value().source()).filter(source -> !NON_SILENCE_KINDS.contains(source.kind())).toList();
        return watched.ids().stream().filter(id -> wouldRaiseAlarm(id, result)
                && reported.stream().noneMatch(source -> source.sensor().isEmpty()
                ? source.host().isEmpty() || source.host().equals(id.host()) : result.names.ids(source.sensor()).contains(id.id)))
                .map(id -> id.id).toList();
    }

    private boolean wouldRaiseAlarm(WatchedId id, Assessment result) {
        return !book.retired.has(id.host()) && id.series().stream().filter(series -> series.newest() != null)
                .flatMap(series -> series.rules().onValues().stream())
                .anyMatch(rule -> book.snoozedUntil(rule.source(id.id, ""), result.names, result.now) <= result.now.steady());
    }

    /**
     * Returns whether the gap in the history exceeds the silence limit of a sensor that was reporting before it. A long gap alone proves
     * nothing: with hourly readings, the last row may be an hour old even after a quick reboot.
     */
    private boolean hasMissedReadings(List<String> ids, long last, long gapMs, Now now) {
        return last != 0 && ids.stream().anyMatch(id -> {
            List<CommittedReading> rows = rows(id, Lookback.depth(ids.size()), now);
            // Estimate the usual interval from earlier rows, so that the gap itself does not inflate it.
            List<CommittedReading> before = rows.stream().filter(row -> row.millis() <= last).toList();
            long allowed = watched.allowedSilenceMs(id, before.size() > 1 ? before : rows);
            // Add the time that this sensor was already silent before the gap. Cap it at one interval, since its clock may be behind.
            long waited = before.isEmpty() ? 0 : Math.min(allowed / UsualInterval.MISSED, last - before.get(before.size() - 1).millis());
            return !rows.isEmpty() && waited + gapMs > allowed && rows.get(rows.size() - 1).millis() >= last - allowed;
        });
    }
}
