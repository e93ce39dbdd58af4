package sensornet.alarm;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The judges of one series, one for each rule at most. To save memory, a rule about limits has one only from a bad value on, until that is
 * over and forgotten.
 */
final class SeriesJudges {
    /** The judges of all series together. It bounds memory when many rules meet many bad sensors. */
    static final class Count {
        private static final int MOST = 50_000;
        private int judges;

        boolean isFull() {
            return judges >= MOST;
        }

        void recount(Stream<SeriesJudges> all) {
            judges = all.mapToInt(own -> own.judges.size()).sum();
        }
    }

    private final List<Judge> judges = new ArrayList<>(0);
    private final Count ofAllSeries;

    SeriesJudges(Count ofAllSeries) {
        this.ofAllSeries = ofAllSeries;
    }

    List<Judge> all() {
        return List.copyOf(judges);
    }

    boolean isEmpty() {
        return judges.isEmpty();
    }

    /** Null if nothing is going on under that rule. */
    Judge of(Rule rule) {
        for (Judge judge : judges) {
            if (judge.rule.text().equals(rule.text())) {
                return judge;
            }
        }
        return null;
    }

    /** In place of the one for the same rule. */
    Judge put(Judge judge) {
        ofAllSeries.judges += judges.remove(of(judge.rule)) ? 0 : 1;
        judges.add(judge);
        return judge;
    }

    void removeIf(Predicate<Judge> isNeedless) {
        ofAllSeries.judges -= judges.size();
        judges.removeIf(isNeedless);
        ofAllSeries.judges += judges.size();
    }

    /** Takes the newest value, and returns the earliest steady time at which that can raise or clear an alarm. */
    long take(Sample sample, RuleSet rules, long standsMs, SpansToRecheck spans, Now now) {
        if (!rules.isCalm(sample.value())) {
            rules.onValues().stream().filter(rule -> !ofAllSeries.isFull() && rule.needsJudge(sample.value()) && of(rule) == null)
                    .forEach(rule -> put(new Judge(rule, now)));
        }
        long next = Now.NEVER;
        for (Judge judge : judges) {
            Excursion ended = judge.take(sample, standsMs);
            if (ended != null) { // it may have been too brief for a step, or held back, or the watcher may have just died
                spans.add(Math.min(ended.first().time(), sample.time()), sample.time(), sample.arrived(),
                        sample.isLive() ? 0 : Sample.SETTLE_MS);
            }
            next = Math.min(next, judge.nextDecision());
        }
        removeIf(Judge::isIdle);
        return next;
    }
}
