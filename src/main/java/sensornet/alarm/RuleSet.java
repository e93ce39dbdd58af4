package sensornet.alarm;

import java.util.List;
import java.util.stream.Stream;
import sensornet.internal.series.SilenceLimit;

/**
 * The rules for one quantity of a sensor. Sensors with the same rules share one set, and the usual reading is compared with two numbers,
 * however many rules there are.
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
        return new RuleSet(rules.get(0).quantity(), rules.stream().filter(r -> !(r.condition() instanceof Condition.Silent)).toList(),
                rules.stream().filter(r -> r.condition() instanceof Condition.Silent).toList(), low, high, silence,
                rules.stream().filter(r -> r.condition() instanceof Condition.Limits).mapToLong(Rule::forMs).min().orElse(0));
    }

    Stream<Rule> all() {
        return Stream.concat(onValues.stream(), onSilence.stream());
    }

    boolean isCalm(double value) {
        return value >= calmLow && value <= calmHigh;
    }
}
