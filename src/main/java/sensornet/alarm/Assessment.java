package sensornet.alarm;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import sensornet.internal.quantity.TemperatureScale;
import sensornet.logbook.LogbookEvent;

/** What is wrong at one moment and what is well again, as the checks find it. It decides nothing: {@link Decisions} does. */
final class Assessment {
    /** Open alarms live in the logbook's memory. One rule must not use up the room of the others. */
    static final int MAX_OPEN = 2_000;
    static final int MAX_OPEN_PER_RULE = 1_000;

    /**
     * An alarm that takes the place of the open ones of its key.
     *
     * @param steps see {@link Worsening#steps}; 0 unless it is raised for being worse
     * @param unansweredMs see {@link Notice#unansweredMs}
     */
    record Renewal(Alarm alarm, long steps, long unansweredMs) {
    }

    /**
     * A trouble that was over when it was found.
     *
     * @param isFlapping it holds back the next message, as an all-clear does
     */
    record Late(Alarm raised, Alarm ending, boolean isFlapping) {
    }

    /**
     * An open alarm is over.
     *
     * @param isRecovery false if it is only not watched any more
     */
    record Ending(Alarm alarm, boolean isRecovery) {
    }

    final Now now;
    final AlarmBook book;
    final SensorNames names;
    final TemperatureScale scale;
    final ZoneId zone;
    final Map<AlarmKey, Alarm> findings = new LinkedHashMap<>();
    /** By id: the open alarms that have a newer value, but no finding. */
    final Map<String, Alarm> unsettled = new HashMap<>();
    final Map<AlarmKey, Renewal> reraising = new LinkedHashMap<>();
    /** By alarm id. */
    final Map<String, Ending> endings = new HashMap<>();
    /** The snoozes that have promised a message for an acknowledged alarm. */
    final Set<String> owedSnoozes = new HashSet<>();
    /** Those whose time is not over. */
    final List<Defrost> defrosts;
    /** Whether a sensor is waited for, so that the logbook has to count a {@link RestartWait}. */
    private boolean hasRestartWait;
    /** Both sides of a cut may have raised one. */
    private final Map<AlarmKey, List<LogbookEntry<Alarm>>> open = new HashMap<>();
    private final Map<AlarmKey, List<LogbookEntry<Alarm>>> cleared = new HashMap<>();
    private final Map<String, Integer> perRule = new HashMap<>();
    private int total;
    private int withoutRoom;
    private long wake = Now.NEVER;

    Assessment(AlarmBook book, SensorNames names, ZoneId zone, TemperatureScale scale, Now now) {
        this.scale = scale;
        this.book = book;
        this.names = names;
        this.zone = zone;
        this.now = now;
        defrosts = Defrost.all(book).stream().filter(defrost -> defrost.isRunning(now)).toList();
        for (LogbookEntry<Alarm> alarm : book.raised.all()) {
            AlarmKey key = key(alarm.value());
            open.computeIfAbsent(key, t -> new ArrayList<>(1)).add(alarm);
            count(key);
        }
        book.cleared.all().forEach(alarm -> cleared.computeIfAbsent(key(alarm.value()), t -> new ArrayList<>(1)).add(alarm));
    }

    AlarmKey key(Alarm alarm) {
        return key(alarm.source());
    }

    /** A pair has one alarm for a thaw, but each of its probes has its own for silence, so that the second death rings too. */
    AlarmKey key(Alarm.Source source) {
        AlarmKey key = AlarmKey.of(source, names);
        LogbookEntry<SensorMetadata> metadata = book.metadata.get(source.sensor());
        boolean isOfOneProbe = source.isSilence() && metadata != null && metadata.value().pairing().isMember();
        return isOfOneProbe ? new AlarmKey(key.kind(), key.rule(), key.sensor(), source.sensor()) : key;
    }

    List<LogbookEntry<Alarm>> open(AlarmKey key) {
        return open.getOrDefault(key, List.of());
    }

    List<LogbookEntry<Alarm>> open(Alarm.Kind kind) {
        return book.raised.all().stream().filter(alarm -> alarm.value().source().kind() == kind).toList();
    }

    /** Whether that steady time has come. Whoever waits for it also has to call {@link #lookAgainAt}. */
    boolean isDue(long time) {
        return time <= now.steady();
    }

    /** Asks for another assessment at that steady time, unless it has come already. */
    void lookAgainAt(long time) {
        if (!isDue(time)) {
            wake = Math.min(wake, time);
        }
    }

    void lookAgainAtOnce() {
        wake = now.steady();
    }

    /** Runs the action now if that steady time has come. Otherwise it only asks for another assessment at that time. */
    void whenDue(long time, Runnable action) {
        if (isDue(time)) {
            action.run();
        } else {
            lookAgainAt(time);
        }
    }

    long wake() {
        return wake;
    }

    /**
     * Call it before {@link #found}, so that no sentence is made for an alarm that cannot be raised.
     *
     * @return false if too many alarms are open
     */
    boolean reserveRoom(AlarmKey key) {
        if (open.containsKey(key) || findings.containsKey(key)) {
            return true;
        }
        if (!key.sensor().isEmpty() && (total >= MAX_OPEN || perRule.getOrDefault(key.rule(), 0) >= MAX_OPEN_PER_RULE)) {
            withoutRoom++;
            return false;
        }
        count(key);
        return true;
    }

    private void count(AlarmKey key) {
        total++;
        perRule.merge(key.rule(), 1, Integer::sum);
    }

    int withoutRoom() {
        return withoutRoom;
    }

    void noteRestartWait() {
        hasRestartWait = true;
    }

    boolean hasRestartWait() {
        return hasRestartWait;
    }

    /** Whether the trouble of that alarm is there now. */
    boolean isFound(Alarm alarm) {
        return findings.containsKey(key(alarm));
    }

    /** Returns the ids of the open, unacknowledged alarms whose trouble is there now, within the hours of their rules. */
    Set<String> stillBad() {
        Set<String> ids = new HashSet<>();
        for (LogbookEntry<Alarm> entry : book.raised.all()) {
            Alarm alarm = entry.value();
            if (isFound(alarm) && !isEnding(alarm) && isInForce(alarm) && acknowledgement(key(alarm)) == null) {
                ids.add(alarm.id());
                lookAgainAt(now.steady() + Spans.MINUTE - Math.floorMod(now.wall(), Spans.MINUTE)); // A rule's hours end at a full minute.
            }
        }
        return ids;
    }

    boolean isEnding(Alarm alarm) {
        return endings.containsKey(alarm.id());
    }

    boolean isSnoozed(Alarm alarm) {
        return !isDue(snoozedUntil(alarm));
    }

    /** What it has held back and still has to recover, unless the rule has gone or the probe has left the sensor. */
    Stream<LogbookEntry<Alarm>> heldBy(Defrost defrost) {
        return defrost.held().stream().filter(held -> book.ruleOf(held.value().source()).isPresent())
                .filter(held -> !hasLeftItsRule(held.value().source()) && defrost.concerns(held.value().source(), names));
    }

    /** Those of that sensor that have held nothing back yet. */
    Stream<Defrost> coldDefrosts(Alarm.Source source) {
        return defrosts.stream().filter(defrost -> defrost.held().isEmpty() && defrost.concerns(source, names));
    }

    /** Whether an ending of the key already took that reading of that id into account. */
    boolean isOutdated(AlarmKey key, String id, Sample sample) {
        return cleared(key).anyMatch(last -> last.value().source().sensor().equals(id)
                && last.compare(sample, last.value().evidence().newest()) < 0);
    }

    /** Its alarms that have ended in the last minutes. */
    Stream<LogbookEntry<Alarm>> cleared(AlarmKey key) {
        return cleared.getOrDefault(key, List.of()).stream();
    }

    /** What the person saw who acknowledged an open alarm of the key; null if nobody has. */
    LogbookEntry<Alarm> acknowledgement(AlarmKey key) {
        return open(key).stream().map(twin -> book.acks.get(twin.value().id())).filter(Objects::nonNull)
                .max(Comparator.comparing(LogbookEntry::event, LogbookEvent.ORDER)).orElse(null);
    }

    /**
     * @param cause what began it, in words that are the same on every member
     * @param since in steady time
     */
    Alarm alarm(Alarm.Source source, String cause, long since, Alarm.Evidence evidence, Wording text) {
        AlarmKey key = AlarmKey.of(source, names);
        String id = Notice.digest(String.join("\n", source.kind().word(), key.rule(), source.sensor(), source.host(), cause));
        return new Alarm(unused(id), source, wall(since, evidence), now.steady() - since, evidence, text);
    }

    /** An alarm may have been ended by hand, and be wanted again. But an id has one life. */
    String unused(String wanted) {
        String id = wanted;
        while (book.cleared.has(id) || book.spent.has(id) || book.raised.has(id)) {
            id = Notice.digest(id);
        }
        return id;
    }

    /** A sensor whose clock is right is quoted exactly. */
    private long wall(long since, Alarm.Evidence evidence) {
        return Math.abs(now.toWall(since) - evidence.from()) < 1_000 ? evidence.from() : now.toWall(since);
    }

    void found(Alarm alarm) {
        if (!hasLeftItsRule(alarm.source())) { // else it would be raised and ended in turn, without a pause
            findings.putIfAbsent(key(alarm), alarm);
        }
    }

    /** Whether its rule does not name its sensor any more. */
    boolean hasLeftItsRule(Alarm.Source source) {
        return !source.sensor().isEmpty()
                && book.ruleOf(source).filter(rule -> !names.selects(rule.subject(), source.sensor())).isPresent();
    }

    /** An open alarm with its newest value and sentence. */
    Alarm present(LogbookEntry<Alarm> open) {
        Alarm alarm = open.value();
        Alarm newest = findings.getOrDefault(key(alarm), unsettled.get(alarm.id()));
        return new Alarm(alarm.id(), alarm.source(), alarm.since(), now.steady() - since(open),
                (newest == null ? alarm : newest).evidence(), newest == null ? alarm.sentence().outdated() : newest.sentence());
    }

    /** When an open alarm began, in steady time. */
    long since(LogbookEntry<Alarm> alarm) {
        return alarm.at(now) - alarm.value().lastedMs();
    }

    /** How long an open alarm has lasted up to that steady time, in words. */
    String lasted(LogbookEntry<Alarm> alarm, long until) {
        return Spans.words(Math.round(Math.max(0, until - since(alarm)) / 1000.0) * 1000);
    }

    /** @param at the steady time from which all was well */
    void recovered(LogbookEntry<Alarm> alarm, long at, Alarm.Evidence evidence, Wording text) {
        end(alarm, at, evidence, text, true);
    }

    void unwatched(LogbookEntry<Alarm> alarm, String why) {
        endWithoutAllClear(alarm, alarm.value().evidence(), Wording.of(why));
        reraising.remove(key(alarm.value()));
    }

    /** Ends an alarm whose rules no longer select its probe. */
    void unselected(LogbookEntry<Alarm> alarm, String whyIfVisible) {
        String probe = alarm.value().source().sensor();
        if (names.ids(probe).stream().allMatch(names::isHidden)) {
            unwatched(alarm, "it was hidden");
        } else {
            unwatched(alarm, names.isRetired(probe) ? "its probe " + probe + " is retired" : whyIfVisible);
        }
    }

    /** Ends the open alarms of its key, with their acknowledgement, and raises this one at once. */
    void renew(Alarm next, String why, long steps) {
        AlarmKey key = key(next);
        long unansweredMs = acknowledgement(key) != null ? 0 : open(key).stream()
                .mapToLong(old -> now.steady() - old.at(now) + Alarm.whole(old.event(), Notice.UNANSWERED)).max().orElse(0);
        if (reraising.putIfAbsent(key, new Renewal(next, steps, unansweredMs)) == null) {
            open(key).forEach(old -> endWithoutAllClear(old, new Alarm.Evidence(next.evidence().value(), old.value().evidence().worst(),
                    old.value().evidence().from(), next.evidence().newest()), Wording.of(why + ", so a new alarm follows")));
        }
    }

    void endWithoutAllClear(LogbookEntry<Alarm> alarm, Alarm.Evidence evidence, Wording why) {
        end(alarm, now.steady(), evidence, Wording.of("The alarm for " + subject(alarm.value().source()) + " has ended after "
                + lasted(alarm, now.steady()) + " without an all-clear: ").then(why), false);
    }

    private String subject(Alarm.Source source) {
        if (!source.sensor().isEmpty()) {
            return names.name(source.sensor());
        }
        return source.host().isEmpty() ? "the group" : "host " + source.host();
    }

    private void end(LogbookEntry<Alarm> open, long at, Alarm.Evidence evidence, Wording text, boolean isRecovery) {
        Alarm alarm = open.value();
        endings.put(alarm.id(), new Ending(new Alarm(alarm.id(), alarm.source(), alarm.since(), Math.max(0, at - since(open)), evidence,
                text), isRecovery));
    }

    /** The steady time at which the last snooze of that alarm, or of its sensor or host, ends; it may have passed. */
    long snoozedUntil(Alarm alarm) {
        return book.snoozes(alarm, names).mapToLong(snooze -> snooze.at(now) + snooze.value()).max().orElse(Now.LONG_AGO);
    }

    /** The steady time before which a new alarm is not announced: it is snoozed, or its sensor has only just had one like it. */
    long heldUntil(Alarm alarm) {
        return recoveries(key(alarm)).filter(last -> !isMuchWorse(alarm.evidence(), last.value()))
                .mapToLong(last -> last.at(now) - Alarm.whole(last.event(), "open") + Alarm.FLAPPING_MS)
                .reduce(snoozedUntil(alarm), Math::max);
    }

    /** The same for an excursion that is over. Only one that was measured soon after the last is flapping. */
    long lateHeldUntil(Alarm.Source source, Alarm.Evidence evidence) {
        return recoveries(AlarmKey.of(source, names)).filter(last -> isSoonAfter(evidence.from(), last.value().evidence().newest().time())
                && !isMuchWorse(evidence, last.value())).mapToLong(last -> last.at(now) + Alarm.FLAPPING_MS).max().orElse(Now.LONG_AGO);
    }

    static boolean isSoonAfter(long time, long before) {
        return time >= before && time - before <= Alarm.FLAPPING_MS;
    }

    private boolean isMuchWorse(Alarm.Evidence evidence, Alarm before) {
        return book.ruleOf(before.source()).filter(rule -> rule.isWorseBy(1, evidence.worst(), before.evidence().worst())).isPresent();
    }

    /** The steady time before which the key gets no further all-clear. */
    long allClearHeldUntil(AlarmKey key) {
        return recoveries(key).mapToLong(last -> last.at(now) + Alarm.FLAPPING_MS).max().orElse(Now.LONG_AGO);
    }

    private Stream<LogbookEntry<Alarm>> recoveries(AlarmKey key) {
        return cleared(key).filter(last -> last.event().field("recovered").equals("true"));
    }

    /** The steady time from which the rule has applied without a break, or when it next applies. */
    long inForceFrom(Rule rule) {
        DailyWindow during = rule.during();
        if (during == null) {
            return Now.LONG_AGO;
        }
        long wall = now.wall();
        return now.toSteady(during.contains(wall) ? during.opening(wall) : during.nextOpening(wall));
    }

    /** The same for the rule of that alarm. A built-in alarm is always in force. */
    long inForceFrom(Alarm alarm) {
        return book.ruleOf(alarm.source()).map(this::inForceFrom).orElse(Now.LONG_AGO);
    }

    /** False outside the hours of its rule. */
    boolean isInForce(Alarm alarm) {
        return isDue(inForceFrom(alarm));
    }

    /** The time of day for a steady time. */
    String clock(long time) {
        return Sentences.clock(now.toWall(time), now.wall(), zone);
    }
}
