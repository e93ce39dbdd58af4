package sensornet.monitor.alarm.rule;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.domain.series.SilenceLimit;

/**
 * The rules for one quantity of a sensor. Sensors with the same rules share one set. Most readings break no rule, and for speed they are
 * compared only with the tightest lower and upper limit of all rules.
 *
 * @param onValues the limit rules and {@code unchanged} rules
 * @param calmLow values from {@code calmLow} to {@code calmHigh}, inclusive, cannot begin an excursion under any rule
 * @param minSilenceMs the shortest silence that can raise an alarm
 * @param shortestForMs the shortest delay of the limit rules, or 0 if there are none
 */
public record RuleSet(String quantity, List<Rule> onValues, List<Rule> onSilence, double calmLow, double calmHigh, long minSilenceMs,
               boolean hasLimits, long shortestForMs) {
    /** @param rules one or more rules, all for the same quantity */
    static RuleSet of(List<Rule> rules) {
        double low = Double.NEGATIVE_INFINITY;
        double high = Double.POSITIVE_INFINITY;
        long silence = SilenceLimit.MIN_MS;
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
        OptionalLong shortestFor = rules.stream().filter(r -> r.condition() instanceof Condition.Limits).mapToLong(Rule::forMs).min();
        return new RuleSet(rules.get(0).quantity(), rules.stream().filter(Rule::isAboutValues).toList(),
                rules.stream().filter(r -> r.condition() instanceof Condition.Silent).toList(), low, high, silence,
                shortestFor.isPresent(), shortestFor.orElse(0));
    }

    public static List<RuleSet> byQuantity(Stream<Rule> rules) {
        return rules.collect(Collectors.groupingBy(Rule::quantity, LinkedHashMap::new, Collectors.toList())).values().stream()
                .map(RuleSet::of).toList();
    }

    /**
     * Returns the {@code silent} rules that determine how long this quantity may go unreported at the given wall time.
     *
     * @param sets all rule sets of the sensor
     */
    public Stream<Rule> silenceLimitRules(List<RuleSet> sets, long time) {
        return sets.stream().filter(set -> set.quantity.equals(quantity) || set.quantity.equals(Rule.ANY))
                .flatMap(set -> set.onSilence.stream()).filter(rule -> rule.setsSilenceLimit(onValues, time));
    }

    public SilenceLimit.Terms terms(List<RuleSet> sets, long time) {
        return new SilenceLimit.Terms(silenceLimitRules(sets, time).mapToLong(Rule::forMs).min().orElse(0), defaultTerms(sets).forMs());
    }

    /**
     * Returns the settings for the silence limit that applies without a {@code silent} rule. They hold the shortest "for" delay of this
     * set's limit rules. If this set is for the whole sensor ({@link Rule#ANY}), or its value rules are all {@code unchanged} rules, they
     * hold the shortest delay of the limit rules in {@code sets} instead.
     */
    public SilenceLimit.Terms defaultTerms(List<RuleSet> sets) {
        boolean usesOtherSets = quantity.equals(Rule.ANY) || (!onValues.isEmpty() && !hasLimits);
        return new SilenceLimit.Terms(0,
                usesOtherSets ? sets.stream().filter(RuleSet::hasLimits).mapToLong(RuleSet::shortestForMs).min().orElse(0) : shortestForMs);
    }

    public Stream<Rule> all() {
        return Stream.concat(onValues.stream(), onSilence.stream());
    }

    public List<Rule> limits() {
        return onValues.stream().filter(rule -> rule.kind() == Alarm.Kind.LIMIT).toList();
    }

    public boolean isCalm(double value) {
        return value >= calmLow && value <= calmHigh;
    }
}
