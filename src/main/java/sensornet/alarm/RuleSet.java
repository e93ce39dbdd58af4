package sensornet.alarm;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.internal.series.SilenceLimit;

/**
 * The rules for one quantity of a sensor. Sensors with the same rules share one set. Most readings break no rule, and for speed they are
 * compared only with the tightest lower and upper limit of all rules.
 *
 * @param onValues those with limits, and {@code unchanged}
 * @param calmLow from here to {@code calmHigh} no rule needs to see a value
 * @param leastSilenceMs no silence that is shorter can be an alarm
 * @param shortestForMs of its limits; 0 if it has none
 */
record RuleSet(String quantity, List<Rule> onValues, List<Rule> onSilence, double calmLow, double calmHigh, long leastSilenceMs,
               long shortestForMs) {
    /** @param rules all for the same quantity; at least one */
    static RuleSet of(List<Rule> rules) {
        double low = Double.NEGATIVE_INFINITY;
        double high = Double.POSITIVE_INFINITY;
        long silence = SilenceLimit.LEAST_MS;
        for (Rule rule : rules) {
            if (rule.condition() instanceof Condition.Limits limits) {
                low = Math.max(low, limits.low());
                high = Math.min(high, limits.high());
            } else if (rule.condition() instanceof Condition.Unchanged) {
                low = Double.POSITIVE_INFINITY;
            } else if (rule.forMs() > 0) {
                silence = Math.min(silence, rule.forMs());
            }
        }
        return new RuleSet(rules.get(0).quantity(), rules.stream().filter(Rule::isAboutValues).toList(),
                rules.stream().filter(r -> r.condition() instanceof Condition.Silent).toList(), low, high, silence,
                rules.stream().filter(r -> r.condition() instanceof Condition.Limits).mapToLong(Rule::forMs).min().orElse(0));
    }

    /** The rules of one sensor, a set for each quantity. */
    static List<RuleSet> byQuantity(Stream<Rule> rules) {
        return rules.collect(Collectors.groupingBy(Rule::quantity, LinkedHashMap::new, Collectors.toList())).values().stream()
                .map(RuleSet::of).toList();
    }

    /** Of these sets of its sensor, the rules by which the owner has set the silence limit of its quantity at that wall time. */
    Stream<Rule> settingRules(List<RuleSet> sets, long time) {
        return sets.stream().filter(set -> set.quantity.equals(quantity) || set.quantity.equals(Rule.ANY))
                .flatMap(set -> set.onSilence.stream()).filter(rule -> rule.setsSilenceLimit(onValues, time));
    }

    SilenceLimit.Terms terms(List<RuleSet> sets, long time) {
        return new SilenceLimit.Terms(settingRules(sets, time).mapToLong(Rule::forMs).min().orElse(0), learning(sets).forMs());
    }

    /** The terms without any rule {@code silent}. The silence of a whole sensor goes by the limits of all its quantities. */
    SilenceLimit.Terms learning(List<RuleSet> sets) {
        return new SilenceLimit.Terms(0, !quantity.equals(Rule.ANY) ? shortestForMs
                : sets.stream().filter(set -> !set.onValues.isEmpty()).mapToLong(RuleSet::shortestForMs).min().orElse(0));
    }

    Stream<Rule> all() {
        return Stream.concat(onValues.stream(), onSilence.stream());
    }

    List<Rule> limits() {
        return onValues.stream().filter(rule -> rule.kind() == Alarm.Kind.LIMIT).toList();
    }

    boolean isCalm(double value) {
        return value >= calmLow && value <= calmHigh;
    }
}
