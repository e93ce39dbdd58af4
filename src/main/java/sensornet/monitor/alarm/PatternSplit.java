package sensornet.monitor.alarm;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import sensornet.domain.quantity.TemperatureScale;
import sensornet.monitor.alarm.AlarmDesk.Accepted;
import sensornet.monitor.alarm.notice.AlarmBoard;
import sensornet.monitor.alarm.rule.Condition;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.alarm.rule.Sentences;
import sensornet.replication.logbook.Edit;

/**
 * Changes the limit of one sensor under a pattern rule such as {@code Freezer*}. Every rule raises its own alarms, so a stricter limit is
 * just an additional rule. A wider limit takes effect only without the pattern, which is therefore split into one rule for each sensor.
 */
record PatternSplit(RuleChanges changes, AlarmWatcher watcher) {
    PatternSplit(RuleChanges changes) {
        this(changes, changes.watcher());
    }

    /** Changes a pattern rule for only one of its sensors. Implements {@link AlarmDesk#putForOne}. */
    Accepted changeOne(String which, String text, String sensor, TemperatureScale seen) throws RuleException {
        Rule pattern = changes.find(which).get(0);
        String name = watcher.lookback.names().name(sensor);
        Map<String, String> others = sensorsUnder(pattern);
        if (!pattern.subject().isPattern() || !others.containsKey(name)) {
            throw new RuleException("'" + pattern.text() + "' is not a pattern rule that monitors " + AlarmDesk.selector(name)
                    + ": see peer alarm list");
        }
        others.remove(name);
        Rule own = changes.read(text, seen).forSensor(name);
        if (own.means(pattern.forSensor(name))) {
            return new Accepted(List.of(), name + " has this limit already.");
        }
        if (isStricter(own, pattern)) {
            return changes.put(null, own.text(), seen);
        }
        requireNoOtherAlarm(pattern, name);
        return split(pattern, others, replace(pattern, own, seen));
    }

    /** Returns an id of each sensor that the rule monitors, by the sensor's name. */
    private Map<String, String> sensorsUnder(Rule rule) {
        Map<String, String> sensors = new TreeMap<>();
        watcher.watched.activeSeries().stream().filter(series -> series.exists() && series.rules().all().anyMatch(rule::equals))
                .forEach(series -> sensors.put(series.owner.sensor().name, series.owner.id));
        return sensors;
    }

    /** Returns whether the sensor's own rule raises an alarm whenever the pattern does. */
    private static boolean isStricter(Rule own, Rule pattern) {
        if (!(own.condition() instanceof Condition.Limits inner) || !(pattern.condition() instanceof Condition.Limits outer)) {
            return false;
        }
        boolean hasSameScope = own.quantity().equals(pattern.quantity()) && Objects.equals(own.during(), pattern.during())
                && own.channels().equals(pattern.channels());
        return hasSameScope && own.forMs() <= pattern.forMs() && inner.liesWithin(outer);
    }

    /** Refuses to split the pattern rule while it has an open alarm for any sensor but the named one. The split would end that alarm. */
    private void requireNoOtherAlarm(Rule pattern, String name) throws RuleException {
        List<String> others = watcher.board(changes.now()).alarms().stream()
                .filter(open -> open.alarm().source().rule().equals(pattern.text()))
                .map(AlarmBoard.Open::name).filter(other -> !other.equals(name)).distinct().toList();
        if (!others.isEmpty()) {
            throw new RuleException("the rule for " + pattern.subject() + " has an open alarm for " + Sentences.many(others)
                    + ", which would end if the rule were split: wait for the all-clear, or change the limit for all its sensors");
        }
    }

    /**
     * Replaces the pattern rule with the sensor's own rule, which inherits the sensor's open alarm. If an equivalent rule already exists,
     * that rule keeps its own alarms, and the pattern rule is simply removed.
     */
    private Accepted replace(Rule pattern, Rule own, TemperatureScale seen) throws RuleException {
        if (changes.sameAs(own) == null) {
            return changes.put(pattern.text(), own.text(), seen);
        }
        Accepted kept = changes.put(null, own.text(), seen);
        List<Edit> edits = new ArrayList<>(kept.edits());
        edits.add(watcher.book.rules.remove(pattern.text(), "Removed the rule " + changes.quoted(pattern)));
        return new Accepted(edits, kept.text());
    }

    /** The other sensors get their rules before the pattern is replaced, so that a crash in between leaves no sensor unmonitored. */
    private Accepted split(Rule pattern, Map<String, String> others, Accepted replacement) throws RuleException {
        List<Rule> existing = watcher.book.ruleList();
        List<Edit> edits = new ArrayList<>();
        for (Map.Entry<String, String> other : others.entrySet()) {
            Rule copy = pattern.forSensor(other.getKey());
            if (existing.stream().noneMatch(copy::means)) {
                edits.addAll(changes.edits(null, copy, other.getValue()));
            }
        }
        edits.addAll(replacement.edits());
        int added = edits.stream().mapToInt(edit -> edit.action() == Edit.Action.PUT ? 1 : -1).sum();
        if (existing.size() + added > AlarmDesk.MAX_RULES) {
            throw new RuleException("one rule for each sensor would exceed the limit of " + AlarmDesk.MAX_RULES
                    + " rules: rename this sensor so that " + pattern.subject() + " does not match it, and add a rule for it");
        }
        String kept = others.isEmpty() ? "" : "\nThe previous limit still applies to " + Sentences.many(others.keySet()) + ".";
        return new Accepted(edits, replacement.text() + kept + "\nWarning: the rule for " + pattern.subject()
                + " was split into one rule for each sensor. Sensors that you add or bring back later will not get this limit.");
    }
}
