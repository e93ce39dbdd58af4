package sensornet.alarm;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import sensornet.feed.CommittedReading;
import sensornet.internal.quantity.TemperatureScale;
import sensornet.internal.rules.RuleSuggestion;
import sensornet.internal.series.Rhythm;

/**
 * Says when a rule would have rung in the record, by the sensors' own clocks. Imported rows count, so a logger's old files can tune a
 * rule. Any thread.
 */
public final class RuleTrial {
    public static final int MAX_LISTED = 1_000;
    /** For an alarm that has not cleared. */
    public static final long OPEN = Long.MAX_VALUE;

    /**
     * One alarm. Times are milliseconds since 1970.
     *
     * @param until when all was well again, or {@link #OPEN}
     * @param worst NaN for a silence
     */
    public record Ring(String sensor, long since, long rang, long until, double worst) {
    }

    /** @param rings the first {@link #MAX_LISTED} of {@code count}, by time */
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
     * @param from milliseconds since 1970
     * @throws java.io.UncheckedIOException the record cannot be read
     */
    public static Result run(Rule typed, long from, Lookback lookback, Now now) throws RuleException {
        RuleSubjects subjects = new RuleSubjects(lookback);
        Rule rule = subjects.withWholeName(typed);
        if (rule.isAboutHosts()) {
            throw new RuleException("the record holds readings, not which hosts were there: try a rule about a sensor");
        }
        RuleTrial trial = new RuleTrial(rule, lookback);
        Map<String, List<String>> sensors = subjects.of(rule, now).stream()
                .collect(Collectors.groupingBy(lookback.names()::name, TreeMap::new, Collectors.toCollection(ArrayList::new)));
        sensors.forEach((name, ids) -> {
            List<SensorTrial> probes = new ArrayList<>();
            for (String id : ids) {
                List<String> columns = subjects.columns(rule, id, sensors.size(), now);
                for (String column : columns.isEmpty() ? List.of(rule.quantity()) : columns) {
                    SensorTrial probe = trial.new SensorTrial(name, column);
                    lookback.inTimeOrder(id, from, now.wall() + Spans.DAY, probe);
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
     * For each sensor, the tightest round limit and delay that would have stayed quiet.
     *
     * @param sensor an id, a name or a pattern
     * @throws java.io.UncheckedIOException the record cannot be read
     */
    public static List<RuleSuggestion> suggest(String sensor, TemperatureScale scale, Lookback lookback, Now now) throws RuleException {
        Selector selector = AlarmDesk.selector(sensor);
        Map<String, List<String>> sensors = new RuleSubjects(lookback).of(RuleParser.parse(selector + " silent"), now).stream()
                .collect(Collectors.groupingBy(lookback.names()::name, TreeMap::new, Collectors.toList()));
        if (sensors.size() > MAX_LISTED) {
            throw new RuleException(selector + " matches " + sensors.size() + " sensors: choose " + MAX_LISTED + " at most, by a pattern");
        }
        return sensors.values().stream().map(ids -> new LimitSearch(ids, scale, lookback, now).suggest()).toList();
    }

    private void trim() {
        rings.sort(Comparator.comparingLong(Ring::rang));
        rings.subList(Math.min(MAX_LISTED, rings.size()), rings.size()).clear();
    }

    private final class SensorTrial implements Predicate<CommittedReading> {
        private final String name;
        private final Streak streak = new Streak(rule);
        private final Rhythm interval = new Rhythm();
        private final String column;
        private long first = OPEN;
        private long last = Long.MIN_VALUE;
        private Ring open;

        SensorTrial(String name, String column) {
            this.column = column;
            this.name = name;
        }

        @Override
        public boolean test(CommittedReading reading) {
            long time = reading.millis();
            double value = lookback.value(reading, rule.quantity(), column);
            if (time < last || Double.isNaN(value)) {
                return true;
            }
            readings++;
            first = Math.min(first, time);
            pass(time, time);
            last = time;
            interval.take(time);
            if (!(rule.condition() instanceof Condition.Silent)) {
                streak.take(new Sample(reading.sequence(), time, value, time, time, false));
                if (open != null && rule.condition() instanceof Condition.Unchanged && streak.present() == null) {
                    close(time);
                }
            }
            return true;
        }

        /** Lets the timers run up to that time. */
        private void pass(long time, long silenceEnd) {
            if (rule.condition() instanceof Condition.Silent) {
                long rang = last == Long.MIN_VALUE ? OPEN
                        : rule.due(last, rule.forMs() > 0 ? rule.forMs() : interval.limit().millis());
                if (rang < time) {
                    add(new Ring(name, last, rang, silenceEnd, Double.NaN));
                }
                return;
            }
            Excursion present = streak.present();
            long due = present == null ? OPEN : rule.due(present.since(), present.neededMs());
            if (open == null && due <= time) {
                open = new Ring(name, present.since(), due, OPEN, present.last().value());
                streak.hasAlarm(true);
            }
            if (open != null && rule.condition() instanceof Condition.Limits && present == null && streak.firstGood() != null
                    && streak.goodSince() + streak.clearingMs() <= time) {
                close(streak.goodSince());
            }
        }

        private void close(long until) {
            add(new Ring(name, open.since(), open.rang(), until,
                    Double.isNaN(streak.worstOfAlarm()) ? open.worst() : streak.worstOfAlarm()));
            open = null;
            streak.hasAlarm(false);
        }

        private void add(Ring ring) {
            count++;
            rings.add(ring);
            if (rings.size() > 2 * MAX_LISTED) {
                trim();
            }
        }

        /** @param replaced when another id took its place, or {@link #OPEN} */
        void finish(long now, long replaced) {
            pass(replaced == OPEN ? Math.max(now, last) : replaced, replaced);
            if (open != null) {
                close(replaced);
            }
        }
    }
}
