package sensornet.monitor.alarm;

import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import sensornet.base.text.DurationText;
import sensornet.domain.quantity.ColumnMeaning;
import sensornet.domain.quantity.TemperatureScale;
import sensornet.feed.CommittedReading;
import sensornet.monitor.alarm.rule.Condition;
import sensornet.monitor.alarm.rule.DailyWindow;
import sensornet.monitor.alarm.rule.Lookback;
import sensornet.monitor.alarm.rule.Now;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleParser;
import sensornet.monitor.alarm.rule.SensorNames;
import sensornet.monitor.alarm.rule.Sentences;
import sensornet.monitor.alarm.rule.Spans;

/** Builds warnings for a rule that protects less than it seems to. Each returned line starts with a line feed. */
record RuleAdvice(AlarmWatcher watcher, Lookback lookback, SensorNames names, Now now) {
    private static final long WEEK_MS = 7 * Spans.DAY;

    private record Probe(String sensor, String column) {
    }

    /** Describes which of the probes the rule monitors, with values that the user can compare with the sensor's own display. */
    String sensors(Rule rule, List<String> ids, TemperatureScale scale) {
        Map<Probe, CommittedReading> evaluated = new LinkedHashMap<>();
        Map<Probe, CommittedReading> others = new LinkedHashMap<>();
        boolean isOfTemperature = ColumnMeaning.of(rule.quantity()).isTemperature();
        Set<String> monitored = new LinkedHashSet<>();
        Set<String> lacking = new LinkedHashSet<>();
        Set<String> broken = new LinkedHashSet<>();
        DoubleSummaryStatistics values = new DoubleSummaryStatistics();
        for (String id : ids) {
            List<CommittedReading> rows = watcher.watched.reader.recentRows(id, Lookback.depth(ids.size()), now);
            Set<String> given = rows.stream().flatMap(row -> names.quantities(row).stream()).collect(Collectors.toSet());
            List<String> columns = lookback.monitoredColumns(id, rule.quantity(), given);
            List<String> recorded = columns.stream().map(column -> names.column(id, column)).toList();
            boolean isBroken = !WatchedId.hasMeasurements(given) && WatchedId.hasMeasurements(List.of(rule.quantity()));
            if (!columns.isEmpty()) {
                monitored.add(names.name(id));
            } else if (isBroken) {
                broken.add(names.name(id));
            } else {
                lacking.add(names.name(id));
            }
            columns.forEach(column -> rows.stream().mapToDouble(row -> lookback.value(row, rule.quantity(), column))
                    .filter(Double::isFinite).reduce((older, newer) -> newer).ifPresent(values));
            for (CommittedReading row : rows) {
                columns.stream().filter(column -> !column.isEmpty()).forEach(column -> keepNewest(evaluated, row, column));
                row.values().stream().map(CommittedReading.Value::quantity)
                        .filter(column -> isOfTemperature && !recorded.contains(column) && ColumnMeaning.of(column).isTemperature())
                        .forEach(column -> keepNewest(others, row, column));
            }
        }
        lacking.removeAll(monitored);
        broken.removeAll(monitored);
        return listed("\nThe pattern currently matches ", rule.subject().isPattern() ? monitored : Set.of(), ".")
                + listed("\nMonitoring ", shown(evaluated, scale), ".")
                + listed("\nThis rule does not monitor ", shown(others, scale), ".")
                + listed("\nWarning: this rule does not monitor ", lacking, ": no " + label(rule.quantity()) + " readings.")
                + listed("\nWarning: no " + label(rule.quantity()) + " readings from ", broken, ", which will be reported as silent.")
                + farLimitWarning(rule, values);
    }

    /**
     * Keeps the newest row per sensor name and column. A replaced probe shares its sensor name with its replacement, and its outdated value
     * must not be shown.
     */
    private void keepNewest(Map<Probe, CommittedReading> newest, CommittedReading row, String column) {
        if (Double.isFinite(names.value(row, column))) {
            newest.merge(new Probe(names.name(row.sensor()), column), row, (old, other) -> other.millis() < old.millis() ? old : other);
        }
    }

    private List<String> shown(Map<Probe, CommittedReading> newest, TemperatureScale scale) {
        return newest.entrySet().stream().map(each -> {
            Probe probe = each.getKey();
            ColumnMeaning meaning = ColumnMeaning.of(probe.column());
            double value = names.value(each.getValue(), probe.column());
            long age = each.getValue().millis() == CommittedReading.NO_TIME ? 0 : now.wall() - each.getValue().millis();
            String when = age < Spans.HOUR ? "now" : DurationText.words(age) + " ago";
            Optional<String> state = meaning.states().filter(words -> value == 0 || value == 1)
                    .map(words -> value == 0 ? words.zero() : words.one());
            String reading = state.orElseGet(() -> meaning.reading(value, scale));
            return "the " + label(probe.column()) + " of " + probe.sensor() + " (" + when + " " + reading + ")";
        }).toList();
    }

    /**
     * Returns the column's label for a message. A temperature other than the sensor's main one includes its column name, as in
     * {@code temperature 'probe_c'}, because the user must type that name in a rule.
     */
    private static String label(String column) {
        ColumnMeaning meaning = ColumnMeaning.of(column);
        boolean isExtra = meaning.isTemperature() && !meaning.topic().isEmpty();
        return isExtra ? "temperature '" + column + "'" : meaning.label();
    }

    private static String listed(String before, Collection<String> some, String after) {
        return some.isEmpty() ? "" : before + Sentences.some(List.copyOf(some)) + after;
    }

    private String farLimitWarning(Rule rule, DoubleSummaryStatistics values) {
        ColumnMeaning meaning = ColumnMeaning.of(rule.quantity());
        if (!(rule.condition() instanceof Condition.Limits limits) || values.getCount() == 0) {
            return "";
        }
        if (limits.allowEveryPercent(rule.quantity())) {
            return "\nWarning: this rule is unlikely to raise an alarm, because every value from 0 to 100 % is within its limits.";
        }
        double nearest = limits.worse(values.getMin(), values.getMax());
        if (!meaning.isCelsius()) {
            return "";
        }
        String warning = "\nWarning: this rule is unlikely to raise an alarm, because its limit is far from the current value of ";
        TemperatureScale scale = watcher.scale();
        if (limits.lackMinus(values.getMin()) && limits.isBad(values.getMin())) {
            return "\nWarning: the current value of " + meaning.amount(values.getMin(), scale)
                    + " is already below this limit. Check the sign and the unit.";
        }
        if (limits.lackMinus(values.getMin())) {
            return warning + meaning.amount(values.getMin(), scale) + ". Did you mean " + meaning.amount(-limits.high(), scale) + "?";
        }
        return limits.areFarFrom(nearest) ? warning + meaning.amount(nearest, scale) + ". Check the sign and the unit." : "";
    }

    /** Returns warnings that apply whatever the sensor, such as a rule that notifies nobody. */
    String general(Rule rule) {
        boolean hasChannel = !watcher.channels.get().isEmpty();
        // Another host can keep its data without being permanent, so this host cannot tell whether one does.
        String who = watcher.logbook.roster().members().size() < 2 ? "no host has --keep-data, so" : "unless another host keeps its data,";
        return (rule.isAboutHosts() && rule.forMs() > RuleParser.MISSING_MS
                        ? "\nThe host's monitored sensors still raise their own alarms once they exceed their silence limit."
                                + " To change that limit, add a \"silent for\" rule." : "")
                + (hasChannel ? "" : "\nWarning: no host has --notify, so alarms appear only on the dashboard and in peer status.")
                + delay(rule)
                + (watcher.own.keepsData || !watcher.book.permanent.keys().isEmpty() ? ""
                        : "\nWarning: " + who + " a power failure erases this rule.");
    }

    private String delay(Rule rule) {
        long ms = watcher.firstDelayMs(rule);
        return ms == 0 ? "" : "\nWarning: nobody is notified immediately, because a channel's after= delay still applies."
                + " An alarm that ends within "
                + DurationText.words(ms) + " reaches nobody.";
    }

    /**
     * Returns a warning if "during" clauses leave one of the changed rule's sensors without a limit for part of the week, or else "". Only
     * rules that limit the same quantity on the same side (upper or lower) as the changed rule count.
     *
     * @param all the group's rules after the change
     */
    String hours(Rule changed, List<Rule> all) {
        List<Rule> alike = all.stream().filter(rule -> rule.quantity().equals(changed.quantity()) && limitSameSide(rule, changed)).toList();
        if (alike.stream().allMatch(rule -> rule.during() == null)) {
            return "";
        }
        Map<List<Rule>, Set<String>> byRules = new LinkedHashMap<>();
        lookback.sensors().stream().filter(id -> names.selects(changed.subject(), id)).forEach(id -> byRules.computeIfAbsent(
                alike.stream().filter(rule -> names.selects(rule.subject(), id)).toList(), own -> new TreeSet<>()).add(names.name(id)));
        byRules.keySet().removeIf(rules -> rules.isEmpty() || rules.stream().anyMatch(rule -> rule.during() == null));
        return byRules.entrySet().stream().map(each -> gaps(each.getValue(), each.getKey().stream().map(Rule::during).toList()))
                .filter(text -> !text.isEmpty()).findFirst().orElse("");
    }

    /** Returns whether both rules have an upper limit, or both have a lower limit. */
    private static boolean limitSameSide(Rule one, Rule other) {
        if (!(one.condition() instanceof Condition.Limits first) || !(other.condition() instanceof Condition.Limits second)) {
            return false;
        }
        return (Double.isFinite(first.high()) && Double.isFinite(second.high()))
                || (Double.isFinite(first.low()) && Double.isFinite(second.low()));
    }

    private String gaps(Set<String> sensors, List<DailyWindow> windows) {
        DateTimeFormatter form = DateTimeFormatter.ofPattern("EEE HH:mm", Locale.ENGLISH).withZone(windows.get(0).zone());
        List<String> gaps = new ArrayList<>();
        long start = windows.get(0).nextOpening(now.wall());
        for (long time = start; time < start + WEEK_MS; ) {
            long from = time;
            OptionalLong covered = windows.stream().filter(each -> each.contains(from)).mapToLong(each -> each.closing(from)).max();
            time = covered.orElseGet(() -> windows.stream().mapToLong(each -> each.nextOpening(from)).min().orElseThrow());
            if (covered.isEmpty()) {
                gaps.add(form.format(Instant.ofEpochMilli(from)) + " to " + form.format(Instant.ofEpochMilli(time)));
            }
        }
        return listed("\nWarning: nobody is notified about " + Sentences.some(List.copyOf(sensors)) + " from ", gaps, ".");
    }
}
