package sensornet.monitor.alarm;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.domain.quantity.ColumnMeaning;
import sensornet.domain.quantity.TemperatureScale;
import sensornet.domain.series.Episode;
import sensornet.domain.series.HeldState;
import sensornet.domain.series.IntervalEstimator;
import sensornet.domain.series.SeriesJudge;
import sensornet.domain.series.SilenceLimit;
import sensornet.domain.series.Stint;
import sensornet.feed.CommittedReading;
import sensornet.monitor.alarm.judge.PastJudge;
import sensornet.monitor.alarm.rule.Condition;
import sensornet.monitor.alarm.rule.Lookback;
import sensornet.monitor.alarm.rule.Now;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.alarm.rule.RuleParser;
import sensornet.monitor.alarm.rule.RuleSet;
import sensornet.monitor.alarm.rule.RuleSuggestion;
import sensornet.monitor.alarm.rule.Selector;
import sensornet.monitor.alarm.rule.Spans;

/**
 * Tests a rule against the history to find when it would have raised alarms, by the sensors' own clocks. Imported rows count, so a logger's
 * old files can be used to tune a rule. The static methods may be called on any thread.
 */
public final class RuleTrial {
    public static final int MAX_LISTED = 1_000;
    /** The end time of an alarm that has not cleared. */
    public static final long OPEN = Long.MAX_VALUE;

    /**
     * An alarm that the rule would have raised. Times are milliseconds since 1970.
     *
     * @param until when the sensor was back to normal, or {@link #OPEN}
     * @param worst the worst value, or NaN for a silence alarm
     */
    public record Ring(String sensor, long since, long rang, long until, double worst) {
    }

    /** The outcome of a test. Of {@code count} alarms in total, {@code rings} lists the earliest {@link #MAX_LISTED}. */
    public record Result(List<Ring> rings, long count, long readings, int sensors) {
    }

    private final Rule rule;
    private final Lookback lookback;
    private final List<Ring> rings = new ArrayList<>();
    private long count;
    private long readings;

    private RuleTrial(Rule rule, Lookback lookback) {
        this.rule = rule;
        this.lookback = lookback;
    }

    /**
     * Tests the rule against the readings since {@code from}, in milliseconds since 1970. The group's other rules are needed because they
     * affect each sensor's silence limit.
     *
     * @throws java.io.UncheckedIOException if the history cannot be read
     */
    public static Result run(Rule typed, List<Rule> others, long from, Lookback lookback, Now now) throws RuleException {
        RuleSubjects subjects = new RuleSubjects(lookback);
        Rule rule = subjects.withWholeName(typed);
        if (rule.isAboutHosts()) {
            throw new RuleException("a host rule cannot be tested, because the history holds only readings: try a rule about a sensor");
        }
        RuleTrial trial = new RuleTrial(rule, lookback);
        Map<String, List<String>> sensors = subjects.of(rule, now).stream()
                .collect(Collectors.groupingBy(lookback.names()::name, TreeMap::new, Collectors.toCollection(ArrayList::new)));
        sensors.forEach((name, ids) -> {
            List<Rule> own = Stream.concat(Stream.of(rule), others.stream()
                    .filter(other -> !other.isAboutHosts() && lookback.names().selects(other.subject(), ids.get(0)))).toList();
            List<SensorTrial> probes = new ArrayList<>();
            for (Stint stint : lookback.names().stints(ids.get(0))) {
                List<String> columns = subjects.columns(rule, stint.id(), sensors.size(), now);
                for (String column : columns.isEmpty() ? List.of(rule.quantity()) : columns) {
                    SensorTrial probe = trial.new SensorTrial(name, column, own, from, stint.to());
                    lookback.inTimeOrder(stint.id(), Math.max(stint.from(), from - IntervalEstimator.MEMORY_MS),
                            Math.min(stint.to(), now.wall() + Spans.DAY), probe);
                    probes.add(probe);
                }
            }
            probes.forEach(probe -> probe.finish(now.wall(),
                    probes.stream().mapToLong(next -> next.first).filter(first -> first > probe.last).min().orElse(OPEN)));
            trial.trim();
        });
        return new Result(List.copyOf(trial.rings), trial.count, trial.readings, sensors.size());
    }

    /**
     * Suggests a round limit and a delay for each matching sensor, based on its usual temperatures in the last month.
     *
     * @param sensor an id, a name or a pattern
     * @throws java.io.UncheckedIOException if the history cannot be read
     */
    public static List<RuleSuggestion> suggest(String sensor, TemperatureScale scale, Lookback lookback, Now now) throws RuleException {
        Selector selector = AlarmDesk.selector(sensor);
        Map<String, List<String>> sensors = new RuleSubjects(lookback).of(RuleParser.parse(selector + " silent"), now).stream()
                .collect(Collectors.groupingBy(lookback.names()::name, TreeMap::new, Collectors.toList()));
        if (sensors.size() > MAX_LISTED) {
            throw new RuleException(selector + " matches " + sensors.size() + " sensors: use a pattern that matches at most " + MAX_LISTED);
        }
        return sensors.values().stream().map(ids -> new LimitSearch(ids, scale, lookback, now).suggest()).toList();
    }

    private void trim() {
        rings.sort(Comparator.comparingLong(Ring::rang));
        rings.subList(Math.min(MAX_LISTED, rings.size()), rings.size()).clear();
    }

    /** Returns a judge that evaluates the rule on past readings with the same logic as live alarms. */
    public static SeriesJudge judge(Rule rule, LongFunction<SilenceLimit.Terms> terms, Consumer<Episode> found) {
        return new PastJudge(rule, terms, found);
    }

    /** Returns how a sensor's rules affect the silence limit of one quantity, as a function of wall time. */
    public static LongFunction<SilenceLimit.Terms> terms(List<Rule> rules, String quantity) {
        List<RuleSet> sets = RuleSet.byQuantity(rules.stream());
        RuleSet own = sets.stream().filter(set -> set.quantity().equals(quantity) || set.quantity().equals(Rule.ANY))
                .max(Comparator.comparing(RuleSet::quantity)).orElse(null);
        SilenceLimit.Terms always = own == null ? SilenceLimit.Terms.NONE : own.terms(sets, 0);
        return own != null && rules.stream().anyMatch(rule -> rule.during() != null) ? time -> own.terms(sets, time) : time -> always;
    }

    /** Tests the rule on one column of one probe. Rows before the test period are used only to learn the silence limit. */
    private final class SensorTrial implements Predicate<CommittedReading> {
        private final SeriesJudge judge;
        private final HeldState state;
        private final String column;
        private final long from;
        private final long to;
        private long first = OPEN;
        private long last = Long.MIN_VALUE;

        /** @param rules all rules of the sensor, including the rule under test */
        SensorTrial(String name, String column, List<Rule> rules, long from, long to) {
            this.column = column;
            this.from = from;
            this.to = to;
            state = new HeldState(ColumnMeaning.of(column));
            // A "silent" rule is tested with its own "for" delay as the silence limit, ignoring the sensor's other "silent" rules. Without
            // a "for" delay, the limit learned from the readings applies.
            SilenceLimit.Terms own = new SilenceLimit.Terms(rule.forMs(), terms(rules, rule.quantity()).apply(0).forMs());
            judge = judge(rule, rule.condition() instanceof Condition.Silent ? time -> own : terms(rules, rule.quantity()),
                    episode -> add(name, episode));
        }

        @Override
        public boolean test(CommittedReading reading) {
            long time = reading.millis();
            double value = time < last ? Double.NaN : state.next(time, lookback.value(reading, rule.quantity(), column));
            if (Double.isNaN(value)) {
                return true;
            }
            last = time;
            if (time < from) {
                judge.learn(time);
            } else {
                readings++;
                first = Math.min(first, time);
                judge.take(time, value);
            }
            return true;
        }

        /** @param replaced the time at which another probe replaced this probe, or {@link #OPEN} */
        void finish(long now, long replaced) {
            long end = Math.min(replaced, to);
            judge.finish(end == OPEN ? now : end, end);
        }
    }

    private void add(String sensor, Episode episode) {
        if (episode.kind() == Episode.Kind.UNKNOWN == rule.condition() instanceof Condition.Silent) {
            count++;
            rings.add(new Ring(sensor, episode.since(), episode.due(), episode.until(), episode.worst()));
            if (rings.size() > 2 * MAX_LISTED) {
                trim();
            }
        }
    }
}
