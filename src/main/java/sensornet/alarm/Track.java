package sensornet.alarm;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import sensornet.internal.quantity.ColumnMeaning;
import sensornet.internal.series.HeldState;
import sensornet.internal.series.Rhythm;
import sensornet.internal.series.SilenceLimit;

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
    final HeldState state;
    Rhythm rhythm = new Rhythm();

    Track(WatchedId owner, String column, RuleSet rules) {
        this.owner = owner;
        this.column = column;
        this.rules = rules;
        state = new HeldState(ColumnMeaning.of(column));
    }

    /** Makes it the newest. A value of NaN stands for a reading without this column. */
    void note(Sample sample) {
        if (Double.isNaN(sample.value())) {
            if (newest == null) {
                lacking = lacking == null || state.isHeld() ? sample : lacking;
                rhythm.take(sample.time());
            }
            return;
        }
        if (newest == null) {
            rhythm = new Rhythm();
        } else {
            long step = sample.time() - newest.time();
            long waited = newest.isLive() && sample.isLive() ? sample.heard() - newest.heard() : 0;
            rhythm.pause(waited / 2 > Math.max(step, LEAST_WAIT_MS) ? waited : step); // its clock may stand still or crawl
        }
        newest = sample;
        trend.take(sample);
        worsenings.forEach((alarm, course) -> course.take(sample));
    }

    /** From when its silence counts; null if no value is expected of it. */
    Sample lastSign() {
        return newest != null || !owner.owes(this) ? newest : lacking;
    }

    /** What it has learned, and what the {@code for} of its rules adds. */
    SilenceLimit silence() {
        return owner.silence(rhythm).under(new SilenceLimit.Terms(0, rules.shortestForMs()));
    }

    /** Its limit at present, which a rule {@code silent} may set. */
    SilenceLimit silence(Now now) {
        SilenceLimit learned = silence();
        long set = settingRules(now).mapToLong(rule -> rule.forMs() > 0 ? rule.forMs() : learned.millis()).min().orElse(0);
        return learned.under(new SilenceLimit.Terms(set, rules.shortestForMs()));
    }

    /** The rules by which the owner has set the limit. One about the whole sensor does not excuse a single column that stops. */
    Stream<Rule> settingRules(Now now) {
        boolean isWhole = !isPartial();
        return owner.sensor.sets.stream().filter(set -> set == rules || isWhole && set.quantity().equals(Rule.ANY))
                .flatMap(set -> set.onSilence().stream()).filter(rule -> rule.setsSilenceLimit(rules.onValues(), now.wall()));
    }

    /** Whether the sensor has gone on without this column. */
    boolean isPartial() {
        return newest == null || owner.heard - newest.heard() >= silence().paceMs() / 2;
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
