package sensornet.report;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongFunction;
import sensornet.alarm.Rule;
import sensornet.alarm.RuleTrial;
import sensornet.internal.quantity.ColumnMeaning;
import sensornet.internal.series.Episode;
import sensornet.internal.series.HeldState;
import sensornet.internal.series.SeriesJudge;
import sensornet.internal.series.SilenceLimit;

/** Asks the judge of the alarms when one quantity broke a rule in a period. A door that is open for a minute does not. */
final class Breaches {
    /** A rule, and the time in which it judges the quantity, or a part of that in which it was broken. The end is exclusive. */
    record InForce(Rule rule, long from, long to) {
    }

    private final List<InForce> rules;
    private final LongFunction<SilenceLimit.Terms> terms;
    private final ReportPeriod period;
    /** By id, so that a cold probe cannot cancel a warm one. */
    private final Map<String, List<SeriesJudge>> judges = new HashMap<>();
    private final Map<String, HeldState> states = new HashMap<>();
    private final ColumnMeaning meaning;
    private final Set<InForce> found = new HashSet<>();

    Breaches(ColumnMeaning meaning, List<InForce> rules, LongFunction<SilenceLimit.Terms> terms, ReportPeriod period) {
        this.rules = rules.stream().filter(each -> each.from < period.to() && each.to > period.from()).toList();
        this.meaning = meaning;
        this.terms = terms;
        this.period = period;
    }

    /** @param given NaN for a reading that lacks the quantity, and may confirm a state */
    void add(String id, long time, double given, boolean isExcluded) {
        double value = rules.isEmpty() ? Double.NaN : states.computeIfAbsent(id, any -> new HeldState(meaning)).next(time, given);
        if (Double.isNaN(value)) {
            return;
        }
        for (SeriesJudge judge : judges.computeIfAbsent(id, any -> rules.stream().map(this::judge).toList())) {
            if (isExcluded) {
                judge.finish(time, time);
                judge.learn(time);
            } else {
                judge.take(time, value);
            }
        }
    }

    private SeriesJudge judge(InForce each) {
        return RuleTrial.judge(each.rule, terms, episode -> {
            InForce breach = new InForce(each.rule, Math.max(episode.since(), each.from), Math.min(episode.until(), each.to));
            boolean isInPeriod = breach.from < period.to() && breach.to > Math.max(each.from, period.from());
            if (episode.kind() == Episode.Kind.BAD && episode.due() < each.to && isInPeriod) {
                // One breach for the rule's whole time bounds the memory, and covers all further ones.
                found.add(found.size() < Excursions.MOST_JUDGED ? breach : new InForce(each.rule, each.from, each.to));
            }
        });
    }

    /** Returns the time of each alarm that would have rung, if the last values stand up to that time. */
    List<InForce> finish(long time) {
        judges.values().forEach(own -> own.forEach(judge -> judge.finish(time, Long.MAX_VALUE)));
        judges.clear();
        List<InForce> all = List.copyOf(found);
        found.clear();
        return all;
    }
}
