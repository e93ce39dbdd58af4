package sensornet.alarm;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.internal.health.Finding;
import sensornet.internal.quantity.ColumnMeaning;

/** Makes the {@link AlarmBoard} of an assessment. */
final class BoardBuilder {
    private final Tracker tracker;
    private final Assessment result;
    private final AlarmBook book;
    private final SensorNames names;
    private final Now now;

    BoardBuilder(Tracker tracker, Assessment result) {
        this.tracker = tracker;
        this.result = result;
        this.book = result.book;
        this.names = result.names;
        this.now = result.now;
    }

    AlarmBoard build(String self, Set<String> channels) {
        List<AlarmBoard.Open> alarms = alarms();
        Set<String> alarmed = alarms.stream().map(AlarmBoard.Open::name).collect(Collectors.toSet());
        List<AlarmBoard.QuietSensor> quiet = new ArrayList<>();
        Map<RuleSet, Integer> users = new IdentityHashMap<>();
        Set<String> watched = new HashSet<>();
        int withinLimits = 0;
        for (WatchedSensor sensor : tracker.sensors()) {
            List<Track> tracks = shown(sensor);
            sensor.sets.stream().filter(set -> tracks.stream().anyMatch(track -> track.rules == set))
                    .forEach(set -> users.merge(set, 1, Integer::sum));
            Optional<Track> missed = tracks.stream().filter(track -> SilenceCheck.isQuiet(track, now)).findFirst();
            missed.ifPresent(track -> quiet.add(new AlarmBoard.QuietSensor(track.owner.id, sensor.name,
                    now.toWall(track.lastSign().heard()))));
            if (!tracks.isEmpty()) {
                watched.add(sensor.name);
            }
            withinLimits += sensor.hasLimits() && !alarmed.contains(sensor.name) && tracks.stream()
                    .allMatch(track -> SilenceCheck.isAlive(track, now) && track.brokenLimit(now).isEmpty()) ? 1 : 0;
        }
        Map<String, String> unwatched = new LinkedHashMap<>();
        List<String> recorded = tracker.recorded(now);
        Map<String, String> given = new LinkedHashMap<>();
        recorded.stream().filter(id -> !names.name(id).equals(id)).forEach(id -> given.put(id, names.name(id)));
        recorded.stream().filter(id -> !watched.contains(names.name(id)) && !names.isHidden(id)).forEach(id -> unwatched
                .merge(names.name(id), id, (a, b) -> names.ids(id).indexOf(a) > names.ids(id).indexOf(b) ? a : b));
        return new AlarmBoard(rules(users), alarms, snoozes(), quiet, new TreeSet<>(book.retired.keys()), troubles(self, channels),
                List.copyOf(unwatched.values()), withinLimits, silenceLimits(), given);
    }

    /** By id. */
    Map<String, Long> silenceLimits() {
        Map<String, Long> limits = new LinkedHashMap<>();
        tracker.sensors().forEach(sensor -> shown(sensor).forEach(track -> limits.merge(track.owner.id, ringsAfter(track), Math::min)));
        return limits;
    }

    private static List<Track> shown(WatchedSensor sensor) {
        return sensor.tracks().stream().filter(track -> track.lastSign() != null || track.isImportedOnly).toList();
    }

    /** Without rules about its values it rings only by its rules {@code silent}, be that in other hours. */
    private long ringsAfter(Track track) {
        return !track.rules.onValues().isEmpty() ? track.silence(now).millis() : track.rules.onSilence().stream()
                .mapToLong(rule -> rule.forMs() > 0 ? rule.forMs() : track.silence().millis()).min().orElseThrow();
    }

    private List<AlarmBoard.Open> alarms() {
        List<AlarmBoard.Open> alarms = new ArrayList<>();
        for (Stamped<Alarm> open : book.raised.all()) {
            Alarm alarm = open.value();
            if (!result.endings.containsKey(alarm.id()) && !book.cleared.has(alarm.id())) {
                alarms.add(listed(result.present(open), Now.LONG_AGO));
            }
        }
        result.renewals.values().forEach(renewal -> alarms.add(listed(renewal.alarm(), Now.LONG_AGO)));
        result.findings.forEach((topic, alarm) -> {
            long held = result.heldUntil(alarm);
            if (result.open(topic).isEmpty() && held > now.steady()) {
                alarms.add(listed(alarm, held));
            }
        });
        alarms.sort(Comparator.comparing((AlarmBoard.Open open) -> open.acknowledgement() != null || open.isSnoozed())
                .thenComparingDouble(open -> -weight(open.alarm())).thenComparingLong(open -> open.alarm().since()));
        return alarms;
    }

    /** Temperatures by how far out they are; then other limits, what has stopped, and at last batteries and disks. */
    private double weight(Alarm alarm) {
        Stamped<Rule> rule = book.rules.get(alarm.source().rule());
        if (alarm.source().kind() == Alarm.Kind.DISK || ColumnMeaning.of(alarm.source().quantity()).isHousekeeping()) {
            return -3;
        }
        if (rule != null && rule.value().condition() instanceof Condition.Limits limits) {
            return rule.value().isAboutTemperature() ? Math.max(0, limits.excess(alarm.evidence().value())) : -1;
        }
        return -2;
    }

    private AlarmBoard.Open listed(Alarm alarm, long flapping) {
        Stamped<Alarm> ack = book.acks.get(alarm.id());
        long snooze = result.snoozedUntil(alarm);
        long held = Math.max(flapping, snooze);
        return new AlarmBoard.Open(alarm, result.topic(alarm).sensor(), ack == null ? null
                : new AlarmBoard.Acknowledgement(ack.event().author(), ack.event().timeMs(), ack.event().field("comment")),
                snooze > now.steady(), held > now.steady() ? now.toWall(held) : 0);
    }

    private List<AlarmBoard.Listed> rules(Map<RuleSet, Integer> users) {
        Map<String, Integer> counts = new HashMap<>();
        users.forEach((set, n) -> set.all().forEach(rule -> counts.merge(rule.text(), n, Integer::sum)));
        return book.rulesInOrder().map(rule -> new AlarmBoard.Listed(rule.value(), rule.event().author(), rule.event().timeMs(),
                rule.value().isAboutHosts() ? -1 : counts.getOrDefault(rule.value().text(), 0), presentName(rule.value()))).toList();
    }

    private String presentName(Rule rule) {
        Selector subject = rule.subject();
        return subject.bearer().isEmpty() ? subject.text() : names.name(names.isName(subject.text()) ? subject.text() : subject.bearer());
    }

    private List<AlarmBoard.Snooze> snoozes() {
        return book.snoozes.all().stream().map(s -> new AlarmBoard.Snooze(s.event().key(), now.toWall(s.at(now) + s.value()),
                s.event().author(), AlarmBook.snoozed(s.event(), names))).filter(snooze -> snooze.until() > now.wall()).toList();
    }

    private List<String> troubles(String self, Set<String> channels) {
        return Stream.concat(troubles(channels).stream().map(Finding::line),
                Stream.ofNullable(tracker.trouble(now)).map(trouble -> "on " + self + ", " + trouble)).toList();
    }

    /** Those of the whole group. */
    List<Finding> troubles(Set<String> channels) {
        List<Finding> troubles = new ArrayList<>();
        if (result.withoutRoom() > 0 || tracker.isFull()) {
            troubles.add(Finding.trouble("too_many_alarms", "", "more is wrong than can be raised, which is "
                    + Assessment.MAX_OPEN_PER_RULE + " alarms for a rule and " + Assessment.MAX_OPEN + " in all", "narrow the rules"));
        }
        book.ruleList().forEach(rule -> rule.channels().stream().filter(name -> !channels.contains(name)).forEach(name -> troubles
                .add(Finding.trouble("rule_without_channel", rule.text(), "no host has the channel of the rule '" + rule.text() + "'",
                        "add the channel " + name + "=URL with peer setup, or correct the rule"))));
        return troubles;
    }
}
