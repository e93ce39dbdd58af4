package sensornet.alarm;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What is wrong at one moment and what is well again, as the checks find it. It decides nothing: {@link Decisions} does. */
final class Assessment {
    /** Open alarms live in the logbook's memory. One rule must not use up the room of the others. */
    static final int MAX_OPEN = 2_000;
    static final int MAX_OPEN_PER_RULE = 1_000;
    static final long FLAPPING_MS = 10 * Spans.MINUTE;

    /**
     * Something is wrong.
     *
     * @param isInForce false outside the hours of its rule
     */
    record Finding(Alarm alarm, boolean isInForce) {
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
    final Map<Topic, Finding> findings = new LinkedHashMap<>();
    /** By alarm id. */
    final Map<String, Ending> endings = new HashMap<>();
    private final ZoneId zone;
    /** Both sides of a cut may have raised one. */
    private final Map<Topic, List<Stamped<Alarm>>> open = new HashMap<>();
    private final Map<Topic, Stamped<Alarm>> cleared = new HashMap<>();
    private final Map<String, Integer> perRule = new HashMap<>();
    private int total;
    private int withoutRoom;
    private long wake = Long.MAX_VALUE;

    Assessment(AlarmBook book, SensorNames names, ZoneId zone, Now now) {
        this.book = book;
        this.names = names;
        this.zone = zone;
        this.now = now;
        for (Stamped<Alarm> alarm : book.raised.all()) {
            Topic topic = topic(alarm.value());
            open.computeIfAbsent(topic, t -> new ArrayList<>(1)).add(alarm);
            count(topic);
        }
        book.cleared.all().forEach(alarm -> cleared.put(topic(alarm.value()), alarm));
    }

    Topic topic(Alarm alarm) {
        return Topic.of(alarm.source(), names);
    }

    List<Stamped<Alarm>> open(Topic topic) {
        return open.getOrDefault(topic, List.of());
    }

    List<Stamped<Alarm>> open(Alarm.Kind kind) {
        return book.raised.all().stream().filter(alarm -> alarm.value().source().kind() == kind).toList();
    }

    /** Whether that steady time has come. If not, the next assessment is made then. */
    boolean isDue(long time) {
        if (time > now.steady()) {
            lookAgainAt(time);
        }
        return time <= now.steady();
    }

    void lookAgainAt(long time) {
        wake = Math.min(wake, time);
    }

    long wake() {
        return wake;
    }

    /** Call it before {@link #found}, so that no sentence is made for an alarm that cannot be raised. */
    boolean admits(Topic topic) {
        if (open.containsKey(topic) || findings.containsKey(topic)) {
            return true;
        }
        if (!topic.sensor().isEmpty() && (total >= MAX_OPEN || perRule.getOrDefault(topic.rule(), 0) >= MAX_OPEN_PER_RULE)) {
            withoutRoom++;
            return false;
        }
        count(topic);
        return true;
    }

    private void count(Topic topic) {
        total++;
        perRule.merge(topic.rule(), 1, Integer::sum);
    }

    int withoutRoom() {
        return withoutRoom;
    }

    /** Whether the topic's last all-clear already took that reading into account. */
    boolean isOutdated(Topic topic, Sample sample) {
        Stamped<Alarm> last = cleared.get(topic);
        return last != null && last.compare(sample, last.value().evidence().newest()) < 0;
    }

    /**
     * @param cause what began it, in words that are the same on every member
     * @param since in steady time
     */
    Alarm alarm(Alarm.Source source, String cause, long since, Alarm.Evidence evidence, String text) {
        Topic topic = Topic.of(source, names);
        String id = Notice.digest(String.join("\n", source.kind().word(), topic.rule(), source.sensor(), source.host(), cause));
        while (book.cleared.has(id) || book.spent.has(id)) { // ended by hand, and now wanted again: an id has one life
            id = Notice.digest(id);
        }
        return new Alarm(id, source, wall(since, evidence), now.steady() - since, evidence, text);
    }

    /** A sensor whose clock is right is quoted exactly. */
    private long wall(long since, Alarm.Evidence evidence) {
        return Math.abs(now.toWall(since) - evidence.from()) < 1_000 ? evidence.from() : now.toWall(since);
    }

    void found(Alarm alarm, boolean isInForce) {
        if (!hasLeftItsRule(alarm.source())) { // else it would be raised and ended in turn, without a pause
            findings.putIfAbsent(topic(alarm), new Finding(alarm, isInForce));
        }
    }

    /** Whether its rule does not name its sensor any more. */
    boolean hasLeftItsRule(Alarm.Source source) {
        Stamped<Rule> rule = book.rules.get(source.rule());
        return source.kind().hasRule() && rule != null && !source.sensor().isEmpty()
                && !names.selects(rule.value().subject(), source.sensor());
    }

    /** When an open alarm began, in steady time. */
    long since(Stamped<Alarm> alarm) {
        return alarm.at(now) - alarm.value().lastedMs();
    }

    /** How long an open alarm has lasted up to that steady time, in words. */
    String lasted(Stamped<Alarm> alarm, long until) {
        return Spans.words(Math.round(Math.max(0, until - since(alarm)) / 1000.0) * 1000);
    }

    /** @param at the steady time from which all was well */
    void recovered(Stamped<Alarm> alarm, long at, Alarm.Evidence evidence, String text) {
        end(alarm, at, evidence, text, true);
    }

    void unwatched(Stamped<Alarm> alarm, String why) {
        Alarm.Source source = alarm.value().source();
        String subject = source.sensor().isEmpty() ? "host " + source.host() : names.name(source.sensor());
        end(alarm, now.steady(), alarm.value().evidence(), "The alarm for " + subject + " has ended after " + lasted(alarm, now.steady())
                + " without an all-clear: " + why, false);
    }

    private void end(Stamped<Alarm> open, long at, Alarm.Evidence evidence, String text, boolean isRecovery) {
        Alarm alarm = open.value();
        endings.put(alarm.id(), new Ending(new Alarm(alarm.id(), alarm.source(), alarm.since(), Math.max(0, at - since(open)), evidence,
                text),
                isRecovery));
    }

    /** The steady time before which no new alarm of that source is announced: it is snoozed, or has only just had one. */
    long heldUntil(Alarm.Source source) {
        Stamped<Alarm> last = cleared.get(Topic.of(source, names));
        long flapping = last == null || !last.event().field("recovered").equals("true") ? Now.LONG_AGO
                : last.at(now) - Alarm.whole(last.event(), "open") + FLAPPING_MS;
        return Math.max(flapping, book.snoozedUntil(source, names, now));
    }

    /** The steady time before which the topic gets no further all-clear. */
    long allClearHeldUntil(Topic topic) {
        Stamped<Alarm> last = cleared.get(topic);
        return last == null || !last.event().field("recovered").equals("true") ? Now.LONG_AGO : last.at(now) + FLAPPING_MS;
    }

    /** The steady time from which the rule has applied without a break, as seen at {@code time}; or when it next applies. */
    long inForceFrom(Rule rule, long time) {
        DailyWindow during = rule.during();
        if (during == null) {
            return Now.LONG_AGO;
        }
        long wall = now.toWall(time);
        return now.toSteady(during.contains(wall) ? during.opening(wall) : during.nextOpening(wall));
    }

    /** The time of day for a steady time. */
    String clock(long time) {
        return Sentences.clock(now.toWall(time), now.wall(), zone);
    }
}
