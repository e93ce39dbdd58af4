package sensornet.alarm;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import sensornet.feed.Arrival;
import sensornet.feed.CommittedReading;
import sensornet.logbook.Edit;
import sensornet.logbook.Logbook;
import sensornet.logbook.Roster;

/**
 * The alarm logic of one member. Every member follows the readings and the logbook, and so reaches the same findings; only the view's
 * watcher writes them down. A takeover therefore hands nothing over. Not thread-safe, except where a method says so.
 */
public final class AlarmWatcher {
    /** A step that comes this much too late shows that the process was stopped. */
    private static final long PAUSE_MS = 5_000;
    /** While anything is watched, so that a wall clock that was set reaches the rules with hours. */
    private static final long LONGEST_REST_MS = Spans.MINUTE;

    final AlarmBook book = new AlarmBook();
    final Presence presence = new Presence(book);
    final Logbook logbook;
    final Lookback lookback;
    final Supplier<Set<String>> channels;
    private final OwnHost own;
    private final ZoneId zone;
    private final Tracker tracker;
    private final RecordingCheck recording;
    private Roster roster;
    private long expected = Long.MAX_VALUE;
    private volatile boolean isInformed;
    private volatile Set<String> snoozed = Set.of();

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
        this.tracker = new Tracker(lookback);
        this.recording = new RecordingCheck(presence, lookback);
    }

    /**
     * Takes the next committed reading.
     *
     * @return the steady time by which it needs a {@link #step}
     */
    public long onReading(CommittedReading reading, Arrival arrival, Now now) {
        if (!arrival.isPresent()) {
            return Long.MAX_VALUE;
        }
        // By its own time, the first reading of a clock that is behind would have used up every timer.
        Arrival dated = arrival.kind() == Arrival.Kind.UNDATED ? new Arrival(Arrival.Kind.UNDATED, now.wall()) : arrival;
        boolean isAwaited = recording.take(reading.sensor(), reading.sequence(), now.toSteady(dated.heard()));
        long next = tracker.take(reading, dated, now);
        return isAwaited ? now.steady() : next;
    }

    /** A merge has replaced the record after that number. */
    public void onRewound(long sequence) {
        tracker.rewoundTo(sequence);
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
        expected = Long.MAX_VALUE;
        Checked checked = check(now);
        Assessment result = checked.result();
        List<Edit> edits = new ArrayList<>();
        if (roster.caughtUp() && !logbook.all(AlarmBook.CHANNELS).isEmpty()) {
            edits.addAll(own.edits(roster.self(), book, now));
            result.lookAgainAt(own.nextLook(now));
        }
        if (result.isDue(presence.informedFrom()) && roster.isWatcher()) {
            edits.addAll(new Decisions(result).make(presence, checked.missed()));
        }
        if (!edits.isEmpty()) {
            logbook.append("", edits, outcome -> { });
            return now.steady();
        }
        expected = book.rules.keys().isEmpty() ? result.wake() : Math.min(result.wake(), now.steady() + LONGEST_REST_MS);
        return expected;
    }

    private record Checked(Assessment result, List<String> missed) {
    }

    /** Brings the rules and the hosts up to date. */
    void refresh(Now now) {
        Roster before = roster;
        roster = logbook.roster();
        book.read(logbook, now, roster.caughtUp() && roster.equals(before));
        presence.see(roster, now);
        isInformed = presence.informedFrom() <= now.steady();
        tracker.watch(book.ruleList(), now);
    }

    private Checked check(Now now) {
        refresh(now);
        boolean hasChannel = !channels.get().isEmpty();
        Assessment result = new Assessment(book, lookback.names(), zone, now);
        new ValueCheck(tracker, result).run();
        SilenceCheck silence = new SilenceCheck(tracker, presence, result);
        silence.run();
        HostCheck hosts = new HostCheck(presence, result, hasChannel);
        hosts.run(silence.stranded());
        recording.run(result, hasChannel, hosts.missed().stream().filter(host -> !book.retired.has(host))
                .mapToLong(host -> presence.went(host, now)).reduce(silence.lastHeard(), Math::max));
        Set<String> hushed = new HashSet<>();
        for (Stamped<Alarm> open : book.raised.all()) {
            endIfUnwatched(open, result);
            if (!result.isDue(book.snoozedUntil(open.value().source(), lookback.names(), now))) {
                hushed.add(open.value().id());
            }
        }
        snoozed = hushed;
        return new Checked(result, hosts.missed());
    }

    /** A rule that only a later release can read is not a removed one. */
    private void endIfUnwatched(Stamped<Alarm> open, Assessment result) {
        Alarm.Source source = open.value().source();
        if (source.kind().hasRule() && logbook.get(AlarmBook.RULE, source.rule()).isEmpty()) {
            result.unwatched(open, "its rule was removed");
        } else if (result.hasLeftItsRule(source)) {
            result.unwatched(open, "its rule does not name it any more");
        }
    }

    /** Whether the alarm is acknowledged or snoozed. An acknowledgement counts as soon as this member's logbook has it. Any thread. */
    public boolean isHushed(String alarm) {
        return snoozed.contains(alarm) || logbook.get(AlarmBook.ACK, alarm).isPresent();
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

    /** Whether events of that kind can change what it decides. */
    public static boolean dependsOn(String kind) {
        return kind.startsWith("alarm.") || kind.startsWith("host.")
                || List.of(AlarmBook.RULE, AlarmBook.RETIRED, AlarmBook.CHANNELS).contains(kind);
    }

    /** The present state. It has alarms whose message is held back, and lacks those whose all-clear is. */
    public AlarmBoard board(Now now) {
        Assessment result = check(now).result();
        List<AlarmBoard.Open> alarms = new ArrayList<>();
        for (Stamped<Alarm> open : book.raised.all()) {
            Alarm alarm = open.value();
            if (!result.endings.containsKey(alarm.id()) && !book.cleared.has(alarm.id())) {
                Assessment.Finding finding = result.findings.get(result.topic(alarm));
                Alarm newest = finding == null ? alarm : finding.alarm();
                alarms.add(listed(new Alarm(alarm.id(), alarm.source(), alarm.since(), now.steady() - result.since(open), newest.evidence(),
                        newest.text()), result, Now.LONG_AGO));
            }
        }
        result.findings.forEach((topic, finding) -> {
            long held = result.heldUntil(finding.alarm().source());
            if (result.open(topic).isEmpty() && held > now.steady()) {
                alarms.add(listed(finding.alarm(), result, held));
            }
        });
        alarms.sort(Comparator.comparingLong(open -> open.alarm().since()));
        return new AlarmBoard(rules(), alarms, snoozes(now), SilenceCheck.quiet(tracker, now),
                new TreeSet<>(book.retired.keys()), troubles(result));
    }

    private List<AlarmBoard.Listed> rules() {
        Map<String, Integer> counts = tracker.counts();
        return book.rules.all().stream().map(rule -> new AlarmBoard.Listed(rule.value(), rule.event().author(), rule.event().timeMs(),
                rule.value().isAboutHosts() ? -1 : counts.getOrDefault(rule.value().text(), 0), presentName(rule.value()))).toList();
    }

    private String presentName(Rule rule) {
        Selector subject = rule.subject();
        SensorNames names = lookback.names();
        return subject.bearer().isEmpty() ? subject.text() : names.name(names.isName(subject.text()) ? subject.text() : subject.bearer());
    }

    private AlarmBoard.Open listed(Alarm alarm, Assessment result, long flapping) {
        Stamped<String> ack = book.acks.get(alarm.id());
        long now = result.now.steady();
        long snooze = book.snoozedUntil(alarm.source(), lookback.names(), result.now);
        long held = Math.max(flapping, snooze);
        return new AlarmBoard.Open(alarm, result.topic(alarm).sensor(),
                ack == null ? null : new AlarmBoard.Acknowledgement(ack.event().author(), ack.event().timeMs(), ack.value()),
                snooze > now, held > now ? result.now.toWall(held) : 0);
    }

    private List<AlarmBoard.Snooze> snoozes(Now now) {
        return book.snoozes.all().stream().map(s -> new AlarmBoard.Snooze(s.event().key(), now.toWall(s.at(now) + s.value()),
                s.event().author(), lookback.names().name(s.event().key())))
                .filter(snooze -> snooze.until() > now.wall()).toList();
    }

    private List<String> troubles(Assessment result) {
        List<String> troubles = new ArrayList<>();
        if (result.withoutRoom() > 0 || tracker.isFull()) {
            troubles.add("more is wrong than can be raised, which is " + Assessment.MAX_OPEN_PER_RULE + " alarms for a rule and "
                    + Assessment.MAX_OPEN + " in all: narrow the rules");
        }
        if (tracker.trouble(result.now) != null) {
            troubles.add("on " + roster.self() + ", " + tracker.trouble(result.now));
        }
        Set<String> names = channels.get();
        book.ruleList().stream().filter(rule -> rule.channel() != null && !names.contains(rule.channel())).forEach(rule -> troubles
                .add("no host has the channel of the rule '" + rule.text() + "': start a peer with --notify " + rule.channel() + "=URL"));
        return troubles;
    }
}
