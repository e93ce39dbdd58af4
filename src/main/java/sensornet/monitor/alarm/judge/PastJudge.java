package sensornet.monitor.alarm.judge;

import java.util.function.Consumer;
import java.util.function.LongFunction;
import sensornet.domain.series.Episode;
import sensornet.domain.series.IntervalEstimator;
import sensornet.domain.series.SeriesJudge;
import sensornet.domain.series.SilenceLimit;
import sensornet.monitor.alarm.rule.Now;
import sensornet.monitor.alarm.rule.Rule;

/**
 * A {@link Judge} for historical rows. A live judge is given the silence limit, the longest pause before a sensor counts as silent. This
 * class estimates the limit from the rows that it has seen so far.
 */
public final class PastJudge implements SeriesJudge {
    private final Rule rule;
    private final LongFunction<SilenceLimit.Terms> terms;
    private final Consumer<Episode> found;
    private final IntervalEstimator estimator = new IntervalEstimator();
    private Judge judge;
    private long last;

    public PastJudge(Rule rule, LongFunction<SilenceLimit.Terms> terms, Consumer<Episode> found) {
        this.rule = rule;
        this.terms = terms;
        this.found = found;
        judge = new Judge(rule, Now.SAME, found);
    }

    @Override
    public void learn(long time) {
        estimator.take(time);
        last = time;
    }

    @Override
    public void take(long time, double value) {
        judge.take(Sample.at(time, value), limitMs());
        learn(time);
    }

    @Override
    public void finish(long time, long until) {
        judge.finish(time, limitMs(), until);
        judge = new Judge(rule, Now.SAME, found);
    }

    private long limitMs() {
        return estimator.limit().under(terms.apply(last)).millis();
    }
}
