package sensornet.monitor.alarm;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sensornet.domain.choice.GroupSetting;
import sensornet.monitor.alarm.book.AlarmBook;
import sensornet.monitor.alarm.book.AlarmRecords;
import sensornet.monitor.alarm.rule.Alarm;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.alarm.rule.RuleParser;
import sensornet.monitor.alarm.rule.SensorNames;
import sensornet.monitor.alarm.rule.Sentences;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;

/**
 * Decides what happens to the rules of probes that get another name. A rule follows its probe without any edit, so it would become a
 * second limit of a sensor that the probe joins. Such a rule is removed, and restored when the probe leaves again.
 */
public final class RuleTransfer {
    /** The field of a name entry that lists the rules which the naming removed, one per line. */
    public static final String REMOVED = "rules";
    /** The field of a rule entry that is "true" if a naming wrote the rule, rather than a user. */
    public static final String BY_NAMING = "by-naming";

    private final Logbook logbook;
    private final SensorNames before;
    private final SensorNames after;
    private final String probe;
    /** The rules of the sensor that the probe joins, and the probe's other rules. */
    private final List<Rule> targetRules;
    private final List<Rule> ownRules;
    /** The target's rules that did not apply to the probe before. A pattern that matches both sensors is no limit of the target's own. */
    private final List<Rule> gainedRules;
    private final List<Edit> edits = new ArrayList<>();
    private final List<String> removed = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();
    private boolean isRestoring;

    /**
     * @param probe one of the probes that get the name, all of which belong to one sensor
     * @param target the probes that have the name already
     */
    public RuleTransfer(Logbook logbook, SensorNames before, SensorNames after, String probe, List<String> target) {
        this.logbook = logbook;
        this.before = before;
        this.after = after;
        this.probe = probe;
        List<Rule> rules = AlarmRecords.rules(logbook).stream().filter(rule -> !rule.isAboutHosts()).toList();
        targetRules = rules.stream().filter(rule -> target.stream().anyMatch(id -> before.selects(rule.subject(), id))).toList();
        ownRules = rules.stream().filter(rule -> before.selects(rule.subject(), probe) && !targetRules.contains(rule)).toList();
        gainedRules = targetRules.stream().filter(rule -> !before.selects(rule.subject(), probe)).toList();
    }

    /** Returns whether a rule monitors the probe as a sensor of its own, rather than along with the sensor that it joins. */
    public boolean isMonitoredApart() {
        return !ownRules.isEmpty();
    }

    /**
     * Removes the probe's limits that would compete with those of its new sensor.
     *
     * @param leavesRetiredProbes whether retired probes keep the old name. A rule with that name would stay with them, so it is rewritten
     * @param listsRules whether the response lists the rules that follow the probe
     */
    public void moveRules(boolean leavesRetiredProbes, boolean listsRules) {
        for (Rule rule : ownRules) {
            boolean isPattern = rule.subject().isPattern();
            boolean matches = after.selectsEvenIfRetired(rule.subject(), probe);
            boolean follows = matches || (leavesRetiredProbes && !isPattern);
            if (follows && !isPattern && competes(rule, gainedRules)) {
                remove(rule);
                continue;
            }
            if (follows && !matches) {
                rewrite(rule);
            }
            if (follows && listsRules) {
                lines.add("The probe keeps the rule " + quoted(rule) + ".");
            }
        }
    }

    /** Restores the rules that an earlier naming removed from this probe, except those that would compete again. */
    public void restoreRules() {
        isRestoring = true;
        for (String text : removedEarlier(probe).lines().toList()) {
            parsed(text).ifPresent(rule -> restore(rule.withBearer(probe)));
        }
    }

    private String removedEarlier(String id) {
        return logbook.get(AlarmBook.NAME, id).map(entry -> entry.field(REMOVED)).orElse("");
    }

    private boolean competes(Rule rule, List<Rule> rivals) {
        return rule.kind() == Alarm.Kind.LIMIT
                && rivals.stream().anyMatch(other -> other.kind() == Alarm.Kind.LIMIT && column(other).equals(column(rule)));
    }

    /** A rule can call a column by a device's own name for it, such as {@code freezer_temp} for {@code temperature_c}. */
    private String column(Rule rule) {
        return after.ids(probe).stream().map(id -> before.column(id, rule.quantity())).filter(column -> !column.equals(rule.quantity()))
                .findAny().orElse(rule.quantity());
    }

    private void remove(Rule rule) {
        String summary = "Removed the rule " + Sentences.quoted(rule, before.name(probe), GroupSetting.scale(logbook));
        removed.add(rule.text());
        edits.add(Edit.remove(AlarmBook.RULE, rule.text(), Map.of(Edit.SUMMARY, summary)));
        lines.add(summary + ", because " + after.name(probe) + " has its own limit.");
    }

    private void rewrite(Rule rule) {
        Map<String, String> fields = Map.of(Edit.SUMMARY, "Kept the rule " + quoted(rule), "bearer", probe, BY_NAMING, "true");
        logbook.get(AlarmBook.RULE, rule.text())
                .ifPresent(entry -> edits.addAll(RuleEdit.edits(entry, rule.textFor(after.name(probe)), fields)));
    }

    private void restore(Rule rule) {
        List<Rule> following = ownRules.stream()
                .filter(own -> !own.subject().isPattern() && after.selects(own.subject(), probe)).toList();
        if (competes(rule, targetRules) || competes(rule, following)) {
            removed.add(rule.text());
            return;
        }
        // Another sensor may have taken the name in the rule, or a rule with the same text.
        boolean fits = logbook.get(AlarmBook.RULE, rule.text()).isEmpty() && after.selectsEvenIfRetired(rule.subject(), probe);
        String summary = "Restored the rule " + quoted(rule);
        edits.add(Edit.put(AlarmBook.RULE, fits ? rule.text() : rule.textFor(after.name(probe)),
                Map.of(Edit.SUMMARY, summary, "bearer", probe, BY_NAMING, "true")));
        lines.add(summary + ".");
    }

    private static Optional<Rule> parsed(String text) {
        try {
            return Optional.of(RuleParser.parse(text));
        } catch (RuleException e) {
            return Optional.empty(); // A later release wrote this rule, in a syntax unknown here.
        }
    }

    private String quoted(Rule rule) {
        return Sentences.quoted(rule, rule.subject().isPattern() ? rule.subject().text() : after.name(probe), GroupSetting.scale(logbook));
    }

    public List<Edit> edits() {
        return edits;
    }

    /** Returns the value of {@link #REMOVED} for a probe's new name entry. A mere rename keeps the value of the previous entry. */
    public String removed(String id) {
        return removed.isEmpty() && !isRestoring ? removedEarlier(id) : String.join("\n", removed);
    }

    /** Returns the lines to append to the response. */
    public List<String> lines() {
        return lines;
    }
}
