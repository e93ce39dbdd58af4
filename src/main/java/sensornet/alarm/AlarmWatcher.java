package sensornet.alarm;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import sensornet.base.Internal;
import sensornet.feed.Arrival;
import sensornet.feed.CommittedReading;
import sensornet.internal.choice.GroupSetting;
import sensornet.internal.health.DegradedHosts;
import sensornet.internal.health.Finding;
import sensornet.internal.quantity.TemperatureScale;
import sensornet.logbook.Edit;
import sensornet.logbook.Logbook;
import sensornet.logbook.LogbookEvent;
import sensornet.logbook.Roster;

/**
 * The alarm logic, which runs on every member. All of them follow the readings and the logbook, and so find the same alarms. Only one, the
 * watcher of the view, writes them down; see {@link StandbyWatcher} for the others. A takeover therefore hands nothing over.
 *
 * <p>Not thread-safe, except where a method says so.
 */
public final class AlarmWatcher {
    /** A step that comes this much too late shows that the process was stopped. */
    private static final long PAUSE_MS = 5_000;
    /** While anything is watched, so that a wall clock that was set reaches the rules with hours. */
    private static final long LONGEST_REST_MS = Spans.MINUTE;

    final AlarmBook book = new AlarmBook();
    final HostPresence presence;
    final Logbook logbook;
    final Lookback lookback;
    final WatchList watched;
    final Supplier<Set<String>> channels;
    final OwnHost own;
    final ZoneId zone;

    private final OutageCheck outage;
    private final RecordingCheck recording;
    private final StandbyWatcher standby;
    private ToLongFunction<String> firstDelayMs = to -> 0;
    private Roster roster;
    private long expected = Now.NEVER;
    private volatile boolean isInformed;
    private volatile Set<String> snoozed = Set.of();
    private volatile Set<String> stillBad = Set.of();
    private volatile String recordTrouble;
    private volatile Map<String, Long> gapLimits = Map.of();
    private long limitsRenewed = Now.LONG_AGO;
    private Set<String> rulesOfLimits = Set.of();

    /**
     * @param channels the names of all channels in the group
     * @param zone for the times of day in messages
     */
    public AlarmWatcher(Logbook logbook, Lookback lookback, Supplier<Set<String>> channels, OwnHost own, ZoneId zone) {
        this.logbook = logbook;
        this.lookback = lookback;
        this.channels = channels;
        this.own = own;
        this.zone = zone;
        this.presence = new HostPresence(book, host -> logbook.get(AlarmBook.CHANNELS, host).isPresent());
        this.watched = new WatchList(lookback, book);
        this.outage = new OutageCheck(watched, presence, book);
        this.standby = new StandbyWatcher(new DegradedHosts(logbook));
        this.recording = new RecordingCheck(presence, lookback, watched);
    }

    /** Lets the answer to a new rule say if nobody would be told at once. Call it before any thread starts. */
    @Internal
    public void askForDelays(ToLongFunction<String> ofFirstChannel) {
        firstDelayMs = ofFirstChannel;
    }

    /** After how long the first channel of that rule is told. */
    long firstDelayMs(Rule rule) {
        return firstDelayMs.applyAsLong(String.join(",", rule.channels()));
    }

    /**
     * Takes the next committed reading.
     *
     * @return the steady time by which it needs a {@link #step}
     */
    public long onReading(CommittedReading reading, Arrival arrival, Now now) {
        if (arrival.kind() == Arrival.Kind.IMPORTED) {
            return Now.NEVER;
        }
        // By its own time, the first reading of a clock that is behind would have used up every timer.
        Arrival dated = arrival.kind() == Arrival.Kind.UNDATED ? new Arrival(Arrival.Kind.UNDATED, now.wall()) : arrival;
        boolean isAwaited = false;
        if (arrival.isPresent()) {
            isAwaited = recording.take(reading.sensor(), reading.sequence(), now.toSteady(dated.heard()));
        }
        long next = watched.take(reading, dated, presence.isCatchingUp(now), now);
        return isAwaited ? now.steady() : next;
    }

    /** A merge has replaced the record after that number. */
    public void onRewound(long sequence) {
        watched.ids().forEach(id -> id.rewindTo(sequence));
    }

    /**
     * Decides. Call it after each change of the logbook or the roster, and when the time has come that it or {@link #onReading} returned.
     *
     * @return the steady time of the next step
     * @throws sensornet.logbook.LogbookFullException nothing was decided
     */
    public long step(Now now) {
        if (expected < now.steady() - PAUSE_MS) {
            presence.restart(now);
        }
        expected = Now.NEVER;
        Checked checked = check(now);
        Assessment result = checked.result();
        outage.noteStep(now);
        renewGapLimits(result);
        List<Edit> edits = new ArrayList<>();
        if (roster.caughtUp() && !logbook.all(AlarmBook.CHANNELS).isEmpty()) {
            edits.addAll(own.edits(roster.self(), book, now));
            edits.addAll(outage.edits(roster.self(), now));
            result.lookAgainAt(own.nextLook(now));
        }
        AllClear allClear = new AllClear(watched, presence, result);
        if (roster.caughtUp()) {
            edits.addAll(new PartitionRecovery(allClear).report(roster.self()));
        }
        standby.see(roster);
        boolean decides = standby.takesPart(roster);
        result.lookAgainAt(presence.informedFrom());
        if (result.isDue(presence.informedFrom()) && roster.caughtUp()) {
            List<Edit> outageEdits = channels.get().isEmpty() ? List.of()
                    : outage.run(result, allClear, roster, gap -> new Decisions(result, allClear).make(List.of(gap)));
            edits.addAll(outageEdits.isEmpty() && decides ? decide(checked, allClear) : outageEdits);
        }
        if (!decides && roster.caughtUp()) {
            watched.series().forEach(series -> series.spans.expire(now.steady()));
        }
        if (!edits.isEmpty()) {
            logbook.append("", edits, outcome -> { });
            return now.steady();
        }
        expected = book.rules.keys().isEmpty() ? result.wake() : Math.min(result.wake(), now.steady() + LONGEST_REST_MS);
        return expected;
    }

    private void renewGapLimits(Assessment result) {
        long now = result.now.steady();
        if (limitsRenewed <= now - LONGEST_REST_MS || !rulesOfLimits.equals(book.rules.keys())) {
            gapLimits = new BoardBuilder(watched, result).gapLimits();
            limitsRenewed = watched.record.isLearning() ? Now.LONG_AGO : now;
            rulesOfLimits = Set.copyOf(book.rules.keys());
        }
    }

    /** Each stage builds on what the one before has written, so a step makes only the first that has anything to say. */
    private List<Edit> decide(Checked checked, AllClear allClear) {
        Assessment result = checked.result();
        List<Edit> pairings = roster.isWatcher() ? new PairChanges(checked.silence(), result).edits(watched) : List.of();
        if (!pairings.isEmpty()) {
            return pairings;
        }
        long settled = presence.isAway() ? Now.NEVER : presence.settledFrom();
        result.lookAgainAt(settled);
        if (!result.isDue(settled)) {
            result.findings.values().removeIf(alarm -> !isOfThisView(alarm.source()));
        }
        standby.yieldSilences(watched, result);
        List<Edit> edits = RuleEdit.carryOver(watched, result);
        if (edits.isEmpty()) {
            edits = new Decisions(result, allClear).make(presence, checked.missed());
        }
        boolean isWatcher = roster.isWatcher();
        long writesFrom = isWatcher ? Now.LONG_AGO : standby.noteOwed(edits, result);
        result.lookAgainAt(writesFrom);
        if (!result.isDue(writesFrom)) {
            if (edits.stream().anyMatch(StandbyWatcher::matters)) {
                return List.of();
            }
            edits = List.of();
        }
        if (edits.isEmpty()) {
            edits = new Decisions(result, allClear).make(new LateCheck(watched, logbook, result)
                    .run((series, untold) -> standby.leaveToWatcher(series, untold, result.now)));
        }
        if (!isWatcher) {
            return standby.signed(edits);
        }
        return edits.isEmpty() ? watched.metadataEdits(presence::isMember, result.now) : edits;
    }

    private boolean isOfThisView(Alarm.Source source) {
        return source.sensor().isEmpty() ? presence.isMember(source.host())
                : watched.series(source.sensor()).stream().anyMatch(series -> presence.isMember(series.owner.host()));
    }

    private record Checked(Assessment result, SilenceCheck silence, List<String> missed) {
    }

    /** Brings the rules and the hosts up to date. */
    void refresh(Now now) {
        Roster before = roster;
        roster = logbook.roster();
        book.read(logbook, now, roster.caughtUp() && roster.equals(before));
        presence.see(roster, now);
        isInformed = presence.informedFrom() <= now.steady();
        outage.noteStart(now);
        watched.refresh(now);
    }

    /** In which people see temperatures. Any thread. */
    public TemperatureScale scale() {
        return GroupSetting.scale(logbook);
    }

    private Checked check(Now now) {
        refresh(now);
        boolean hasChannel = !channels.get().isEmpty();
        Assessment result = new Assessment(book, lookback.names(), zone, scale(), now);
        new ValueCheck(watched, result, now).run();
        if (watched.record.isLearning()) {
            result.lookAgainAt(now.steady() + LateCheck.REST_MS);
        }
        result.lookAgainAt(watched.record.retryAt());
        SilenceCheck silence = new SilenceCheck(watched, presence, result);
        silence.run();
        List<String> missed = new HostCheck(presence, book, result, hasChannel).run(silence);
        recording.run(result, hasChannel, missed.stream().filter(host -> !book.retired.has(host))
                .mapToLong(host -> presence.went(host, now)).reduce(silence.lastHeard(), Math::max));
        Set<String> hushed = new HashSet<>();
        for (LogbookEntry<Alarm> open : book.raised.all()) {
            endIfUnwatched(open, result);
            // What a snooze or the hours of a rule hold back is decided when they allow it.
            result.lookAgainAt(result.snoozedUntil(open.value()));
            result.lookAgainAt(result.inForceFrom(open.value()));
            if (result.isSnoozed(open.value())) {
                hushed.add(open.value().id());
            } else {
                renewAfterSnooze(open.value(), result);
            }
            // Each side of a network partition may have raised this alarm, and a button acknowledges only the copy in its message.
            if (open.value().source().isSilence() && result.acknowledgement(result.key(open.value())) != null) {
                hushed.add(open.value().id());
            }
        }
        snoozed = hushed;
        stillBad = result.stillBad();
        recordTrouble = watched.record.trouble(now);
        return new Checked(result, silence, missed);
    }

    /** A snooze promises a message at its end. An acknowledged alarm gets no reminder, so a new alarm takes its place. */
    private void renewAfterSnooze(Alarm alarm, Assessment result) {
        AlarmKey key = result.key(alarm);
        LogbookEntry<Alarm> ack = result.acknowledgement(key);
        List<String> later = ack == null ? List.of() : book.snoozes(alarm, result.names).map(LogbookEntry::event)
                .filter(snooze -> snooze.clock() > ack.event().clock()).map(LogbookEvent::key).toList();
        result.owedSnoozes.addAll(later);
        if (!later.isEmpty() && result.isFound(alarm) && !result.isEnding(alarm) && result.isInForce(alarm)) {
            result.renew(result.findings.get(key), "its snooze is over", 0);
        }
    }

    /**
     * A rule that only a later release can read is not a removed one. A rule that went during this step counts as removed only in the next
     * step, which also knows its successor.
     */
    private void endIfUnwatched(LogbookEntry<Alarm> open, Assessment result) {
        Alarm.Source source = open.value().source();
        if (source.kind().hasRule() && !book.rules.has(source.rule()) && logbook.get(AlarmBook.RULE, source.rule()).isEmpty()) {
            result.unwatched(open, RuleEdit.successor(book, open).isPresent() ? "its rule was changed" : "its rule was removed");
        } else if (result.hasLeftItsRule(source)) {
            result.unselected(open, "its rule does not name it any more");
        }
    }

    /** Whether the alarm is acknowledged or snoozed. An acknowledgement counts as soon as this member's logbook has it. Any thread. */
    public boolean isHushed(String alarm) {
        return snoozed.contains(alarm) || logbook.get(AlarmBook.ACK, alarm).isPresent();
    }

    /** Returns whether the alarm is still bad, within its rule's hours, and neither acknowledged nor snoozed. Any thread. */
    @Internal
    public boolean needsAnswer(String alarm) {
        return stillBad.contains(alarm) && !isHushed(alarm);
    }

    /**
     * False for some seconds after a start, while hosts that may know more have not been met. No message should go out then. Any thread.
     */
    public boolean isInformed() {
        return isInformed;
    }

    /** False if no sensor has reported for much longer than usual. */
    public boolean hearsSensors(Now now) {
        return !recording.isIdle(now);
    }

    /** For each watched id, its rules: one for each column that it really watches, with that column as its quantity. */
    public Map<String, List<Rule>> watched(Now now) {
        refresh(now);
        Map<String, List<Rule>> rules = new LinkedHashMap<>();
        watched.ids().forEach(id -> rules.put(id.id,
                id.series().stream().flatMap(series -> series.rules().all().map(rule -> rule.onColumn(series.column))).toList()));
        return rules;
    }

    /** Whether events of that kind can change what it decides. */
    public static boolean dependsOn(String kind) {
        return kind.startsWith("alarm.") || kind.startsWith("host.")
                || List.of(AlarmBook.RULE, AlarmBook.RETIRED, AlarmBook.CHANNELS).contains(kind);
    }

    /** Null, or why this host could not read its record lately. Any thread. */
    public String recordTrouble() {
        return recordTrouble;
    }

    /** The same state as findings of the group. */
    public List<Finding> groupFindings(Predicate<String> isThermometer, Now now) {
        Checked checked = check(now);
        BoardBuilder builder = new BoardBuilder(watched, checked.result());
        List<Finding> found = builder.troubles(channels.get());
        checked.missed().forEach(host -> found.add(Finding.hostMissing(host)));
        AlarmBoard board = builder.build(roster.self(), channels.get());
        found.addAll(new AlarmFindings(watched, presence, checked.result(), board).all(isThermometer));
        return found;
    }

    /** The present state. It has alarms whose message is held back, and lacks those whose all-clear is. */
    public AlarmBoard board(Now now) {
        Assessment result = check(now).result();
        return new BoardBuilder(watched, result).build(roster.self(), channels.get());
    }

    /** By name, of the watched sensors. */
    @Internal
    public Map<String, PresentState> states(Now now) {
        return new BoardBuilder(watched, check(now).result()).states();
    }

    /** By id, of the probes that give a watched quantity. */
    @Internal
    public Map<String, ProbeRole> roles(Now now) {
        refresh(now);
        return watched.ids().stream().filter(id -> id.series().stream().anyMatch(series -> series.lastSign() != null))
                .collect(Collectors.toMap(id -> id.id, id -> id.role(now)));
    }

    /** After how long a pause is a gap, as of a minute or two ago at most; 0 for an id that is not watched. Any thread. */
    public long silenceLimit(String id) {
        return gapLimits.getOrDefault(id, 0L);
    }
}
