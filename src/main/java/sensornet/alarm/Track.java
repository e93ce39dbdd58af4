package sensornet.alarm;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sensornet.internal.series.UsualInterval;

/** One watched column of one id. */
final class Track {
    /** Below it, readings with one timestamp are parts of one measurement. */
    private static final long LEAST_WAIT_MS = 250;

    final WatchedId owner;
    /** The quantity of its rules, or one that stands in for it. */
    final String column;
    /** Only for the rules under which something is going on. */
    final List<Streak> streaks = new ArrayList<>(0);
    final Doubts doubts = new Doubts();
    final Rush rush = new Rush();
    final Trend trend = new Trend();
    /** By the id of an acknowledged alarm. */
    final Map<String, Worsening> worsenings = new HashMap<>(0);
    RuleSet rules;
    /** Null until the sensor gives a value. */
    Sample newest;
    /** Until then: the first reading that is known to lack one, or null. */
    Sample lacking;
    /** When the sensor last handed in a value, in steady time. The value may be much older. */
    long delivered = Now.LONG_AGO;
    /** Its next reading may end a silence, or outdate an acknowledgement. */
    boolean isAwaited;
    /** Its file has values, but none that was measured live. */
    boolean isImportedOnly;
    private UsualInterval interval = new UsualInterval();

    Track(WatchedId owner, String column, RuleSet rules) {
        this.owner = owner;
        this.column = column;
        this.rules = rules;
    }

    /** Makes it the newest. A value of NaN stands for a reading without this column. */
    void note(Sample sample) {
        if (Double.isNaN(sample.value())) {
            if (newest == null) {
                lacking = lacking == null ? sample : lacking;
                interval.take(sample.time());
            }
            return;
        }
        if (newest == null) {
            interval = new UsualInterval();
        } else {
            long step = sample.time() - newest.time();
            long waited = newest.isLive() && sample.isLive() ? sample.heard() - newest.heard() : 0;
            interval.pause(waited / 2 > Math.max(step, LEAST_WAIT_MS) ? waited : step); // its clock may stand still or crawl
        }
        newest = sample;
        trend.take(sample);
        worsenings.forEach((alarm, course) -> course.take(sample));
    }

    /** From when its silence counts; null if no value is expected of it. */
    Sample lastSign() {
        return newest != null || !owner.owes(this) ? newest : lacking;
    }

    SilenceLimit silence() {
        return owner.silence(interval);
    }

    /** Null if nothing is going on under that rule. */
    Streak streak(Rule rule) {
        for (Streak streak : streaks) {
            if (streak.rule.text().equals(rule.text())) {
                return streak;
            }
        }
        return null;
    }

    /** Whether that value begins something under that rule. */
    boolean needsStreak(Rule rule, double value) {
        return (!(rule.condition() instanceof Condition.Limits limits) || limits.isBad(value)) && streak(rule) == null;
    }

    /** Its sensor's name, and what tells it from that sensor's other probes. */
    String subject() {
        return Sentences.subject(owner.name(), rules.quantity().equals(Rule.TEMPERATURE) ? column : rules.quantity());
    }

    /** A rule that applies now, and whose limit the newest value has passed. */
    Optional<Rule> brokenLimit(Now now) {
        return newest == null || rules.isCalm(newest.value()) ? Optional.empty() : rules.onValues().stream()
                .filter(rule -> rule.condition() instanceof Condition.Limits limits && limits.isBad(newest.value()))
                .filter(rule -> rule.during() == null || rule.during().contains(now.wall())).findFirst();
    }
}
