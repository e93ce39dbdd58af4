package sensornet.monitor.alarm;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import sensornet.domain.quantity.ColumnMeaning;
import sensornet.monitor.alarm.Coverage.Check;
import sensornet.monitor.alarm.Coverage.Host;
import sensornet.monitor.alarm.Coverage.Sensor;
import sensornet.monitor.alarm.Coverage.Snooze;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.Sentences;
import sensornet.monitor.alarm.rule.Spans;
import sensornet.monitor.query.NaturalOrder;

/** Describes the difference between two {@link Coverage} snapshots as warnings. Sensors or hosts with the same warning share a line. */
final class CoverageWarnings {
    private static final int MAX_LINES = 20;

    /** The effects of a change, the most serious first. Each format takes the affected names, and then a detail. */
    private enum Effect {
        UNMONITORED("no longer monitored: %s."),
        SNOOZED("snoozed and unmonitored %2$s: %1$s."),
        LIMIT_MOVED("the limit of %s moved to %s."),
        CHECK_LOST("now without %2$s: %1$s."),
        RULE_LOST("the rule '%2$s' no longer monitors %1$s."),
        STILL_SNOOZED("another snooze (%2$s) still applies to %1$s."),
        STOPPED("the rule '%2$s' will report %1$s as silent: remove the rule."),
        HIDDEN("the rule '%2$s' still monitors %1$s: remove the rule if you no longer need it.");

        private final String format;

        Effect(String format) {
            this.format = format;
        }
    }

    private record Line(Effect effect, String detail, boolean isAboutHosts) {
        static final Comparator<Line> ORDER = Comparator.comparing(Line::isAboutHosts).thenComparing(Line::effect)
                .thenComparing(Line::detail);
    }

    private final Coverage before;
    private final Coverage after;
    private final Set<String> silenced;
    private final Map<Line, Set<String>> lines = new TreeMap<>(Line.ORDER);

    CoverageWarnings(Coverage before, Coverage after, Set<String> silenced) {
        this.before = before;
        this.after = after;
        this.silenced = silenced;
    }

    String text() {
        before.sensors.forEach((id, was) -> successor(id, was).ifPresent(is -> compare(was, is)));
        after.sensors.forEach((id, is) -> {
            if (is.probes().contains(id)) {
                Sensor was = before.sensors.getOrDefault(id, Sensor.unmonitored(id));
                compareSnoozes(is.name(), false, was.snoozes(), is.snoozes());
            }
        });
        before.hosts.forEach((id, was) -> compare(id, was, after.hosts.getOrDefault(id, Host.UNKNOWN)));
        return section(false) + section(true);
    }

    /** Formats the warnings about either hosts or sensors. Each section has its own line limit, so sensors cannot crowd out hosts. */
    private String section(boolean isAboutHosts) {
        List<Line> all = lines.keySet().stream().filter(line -> line.isAboutHosts() == isAboutHosts).toList();
        String text = all.stream().limit(MAX_LINES).map(line -> "\nWarning: " + words(line)).collect(Collectors.joining());
        int more = all.size() - MAX_LINES;
        return more > 0 ? text + "\nWarning: this list of warnings omits " + more + " more: check the rules with peer alarm list." : text;
    }

    /**
     * Returns the sensor that the id belongs to after the change, which may have renamed it. Returns empty for a probe that was out of
     * service and has been renamed, because that needs no warning.
     */
    private Optional<Sensor> successor(String id, Sensor was) {
        String name = after.names.name(id);
        if (!was.probes().contains(id) && !name.equals(was.name())) {
            return Optional.empty();
        }
        boolean hasMonitoredProbe = after.names.ids(id).stream().anyMatch(after.sensors::containsKey);
        return Optional.of(after.sensors.getOrDefault(id, Sensor.unmonitored(hasMonitoredProbe ? name + " (" + id + ")" : name)));
    }

    private void compare(Sensor was, Sensor is) {
        List<String> newlyLimited = is.checks().stream().filter(Check::isTemperatureLimit)
                .filter(check -> !before.rules.contains(check.rule().text())).map(Check::column).toList();
        List<String> abandoned = new ArrayList<>();
        for (Check check : was.checks()) {
            String rule = check.rule().text();
            if (after.rules.contains(rule) && !is.rules().contains(rule)) {
                add(Effect.RULE_LOST, rule, is);
            } else if (is.checks().isEmpty()) {
                add(Effect.UNMONITORED, "", is);
            } else if (is.isStopped() && !was.isStopped()) {
                add(Effect.STOPPED, rule, is);
            } else if (is.isHidden() && !was.isHidden()) {
                add(Effect.HIDDEN, rule, is);
            } else if (hasMoved(check, is, newlyLimited)) {
                abandoned.add(check.column());
                // The limit has moved to another column. Warn if the new rule there lacks the old rule's upper or lower limit, or applies
                // during fewer hours.
                warnUnlessCovered(new Check(check.rule(), newlyLimited.get(0), check.aspect()), is);
            } else {
                warnUnlessCovered(check, is);
            }
        }
        if (!abandoned.isEmpty()) {
            add(Effect.LIMIT_MOVED, labels(newlyLimited) + ", and no longer monitors " + labels(abandoned), is);
        }
    }

    /** Returns whether a temperature column has lost this limit, while a new rule limits another temperature column of the sensor. */
    private static boolean hasMoved(Check check, Sensor is, List<String> newlyLimited) {
        boolean isLost = check.isTemperatureLimit() && is.checks().stream().noneMatch(other -> other.covers(check));
        return isLost && !newlyLimited.isEmpty() && !newlyLimited.contains(check.column());
    }

    private static String labels(List<String> columns) {
        return listed(columns.stream().map(column -> "'" + ColumnMeaning.of(column).label() + "'").toList());
    }

    private void warnUnlessCovered(Check check, Sensor is) {
        List<Rule> covering = is.checks().stream().filter(other -> other.covers(check)).map(Check::rule).toList();
        if (covering.stream().anyMatch(rule -> rule.during() == null) || coverAllHours(covering, check.rule())) {
            return;
        }
        String quantity = check.column().equals(Rule.ANY) ? "" : " (" + ColumnMeaning.of(check.column()).label() + ")";
        if (covering.isEmpty()) {
            add(Effect.CHECK_LOST, check.aspect().words + quantity, is);
        } else {
            List<String> hours = covering.stream().map(rule -> rule.during().toString()).distinct().toList();
            add(Effect.CHECK_LOST, check.aspect().words + quantity + " except during " + Sentences.some(hours), is);
        }
    }

    /** Returns whether the daily windows of {@code rules} together cover every time in the next week at which {@code old} would apply. */
    private boolean coverAllHours(List<Rule> rules, Rule old) {
        long time = after.takenAt;
        while (time < after.takenAt + 7 * Spans.DAY) {
            long needed = old.appliesAt(time) ? time : old.during().nextOpening(time);
            Optional<Rule> covering = rules.stream().filter(rule -> rule.appliesAt(needed)).findAny();
            if (covering.isEmpty()) {
                return false;
            }
            time = covering.get().during().closing(needed);
        }
        return true;
    }

    private void compare(String host, Host was, Host is) {
        if (is.isMonitored()) {
            compareSnoozes(host, true, was.isMonitored() ? was.snoozes() : List.of(), is.snoozes());
        } else if (was.isMonitored()) {
            add(new Line(Effect.UNMONITORED, "", true), host);
        }
    }

    private void compareSnoozes(String name, boolean isHost, List<Snooze> was, List<Snooze> is) {
        List<String> keys = is.stream().map(snooze -> snooze.event().key()).toList();
        boolean hasEndedOne = was.stream().anyMatch(old -> !keys.contains(old.event().key()));
        for (Snooze snooze : is) {
            if (snooze.isAmong(was) && hasEndedOne) {
                add(new Line(Effect.STILL_SNOOZED, snooze.words(), isHost), name);
            } else if (!snooze.isAmong(was) && !snooze.isOfOneAlarm()) {
                add(new Line(Effect.SNOOZED, "until " + snooze.until(), isHost), name);
            }
        }
    }

    private void add(Effect effect, String detail, Sensor sensor) {
        add(new Line(effect, detail, false), sensor.name());
    }

    private void add(Line line, String name) {
        if (line.isAboutHosts() || !silenced.contains(name)) {
            lines.computeIfAbsent(line, first -> new TreeSet<>()).add(name);
        }
    }

    private String words(Line line) {
        Set<String> names = lines.get(line);
        if (!line.isAboutHosts()) {
            return line.effect().format.formatted(listed(names), line.detail());
        }
        String text = line.effect().format.formatted(listed(names.stream().map(host -> "host " + host).toList()), line.detail());
        List<String> sensors = names.stream().flatMap(host -> after.hosts.getOrDefault(host, Host.UNKNOWN).sensors().stream()).toList();
        return sensors.isEmpty() ? text : text + " If the host fails, " + listed(sensors) + " may stop reporting without an alarm.";
    }

    private static String listed(Collection<String> names) {
        return Sentences.many(names.stream().distinct().sorted(NaturalOrder::compare).toList());
    }
}
