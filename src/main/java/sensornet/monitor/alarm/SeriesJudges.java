package sensornet.monitor.alarm;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import sensornet.monitor.alarm.judge.Excursion;
import sensornet.monitor.alarm.judge.Judge;
import sensornet.monitor.alarm.judge.Sample;
import sensornet.monitor.alarm.rule.Now;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleSet;

/**
 * Holds the {@link Judge} objects of one series, each of which evaluates one rule. To save memory, a limit rule gets a judge only when a
 * value is out of range, and the judge is removed once it is idle again.
 */
final class SeriesJudges {
    /** Counts the judges of all series, to bound memory when many sensors break many rules. */
    static final class Count {
        private static final int MAX_JUDGES = 50_000;
        private int judges;

        boolean isFull() {
            return judges >= MAX_JUDGES;
        }

        void recount(Stream<SeriesJudges> all) {
            judges = all.mapToInt(own -> own.judges.size()).sum();
        }
    }

    private final List<Judge> judges = new ArrayList<>(0);
    private final Count total;

    SeriesJudges(Count total) {
        this.total = total;
    }

    List<Judge> all() {
        return List.copyOf(judges);
    }

    boolean isEmpty() {
        return judges.isEmpty();
    }

    /** Returns the rule's judge, or null if the rule currently has none. */
    Judge of(Rule rule) {
        for (Judge judge : judges) {
            if (judge.rule.text().equals(rule.text())) {
                return judge;
            }
        }
        return null;
    }

    /** Adds and returns the judge, replacing any judge for the same rule. */
    Judge put(Judge judge) {
        total.judges += judges.remove(of(judge.rule)) ? 0 : 1;
        judges.add(judge);
        return judge;
    }

    void removeIf(Predicate<Judge> isNeedless) {
        total.judges -= judges.size();
        judges.removeIf(isNeedless);
        total.judges += judges.size();
    }

    /** Evaluates the newest sample, and returns the earliest steady time at which an alarm may be raised or cleared. */
    long take(Sample sample, RuleSet rules, long validForMs, SpansToRecheck spans, Now now) {
        if (!rules.isCalm(sample.value())) {
            rules.onValues().stream().filter(rule -> !total.isFull() && rule.needsJudge(sample.value()) && of(rule) == null)
                    .forEach(rule -> put(new Judge(rule, now)));
        }
        long next = Now.NEVER;
        for (Judge judge : judges) {
            Excursion ended = judge.take(sample, validForMs);
            // Schedule a recheck of an excursion that has ended. It may still be unreported: it was brief, its alarm was held back, or the
            // host that raises alarms has just failed.
            if (ended != null) {
                spans.add(Math.min(ended.first().time(), sample.time()), sample.time(), sample.arrived(),
                        sample.isLive() ? 0 : Sample.SETTLE_MS);
            }
            next = Math.min(next, judge.nextDecision());
        }
        removeIf(Judge::isIdle);
        return next;
    }
}
