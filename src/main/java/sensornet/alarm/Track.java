package sensornet.alarm;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sensornet.internal.quantity.ColumnMeaning;
import sensornet.internal.series.HeldState;
import sensornet.internal.series.Rhythm;
import sensornet.internal.series.SilenceLimit;

/** One watched column of one id. */
final class Track {
    /** Below it, readings with one timestamp are parts of one measurement. */
    private static final long LEAST_WAIT_MS = 250;
    /** The rows of one upload follow each other within this time. */
    private static final long UPLOAD_MS = 1_000;

    final WatchedId owner;
    /** The quantity of its rules, or one that stands in for it. */
    final String column;
    /** Only for the rules under which something is going on. */
    final List<Judge> judges = new ArrayList<>(0);
    final Doubts doubts = new Doubts();
    final Trend trend = new Trend();
    /** By the id of an acknowledged alarm. */
    final Map<String, Worsening> worsenings = new HashMap<>(0);
    RuleSet rules;
    /** Null until the sensor gives a value. */
    Sample newest;
    /** Until then: the first reading that is known to lack one, or null. */
    Sample lacking;
    /** Whether the newest value has the time of the one before it. */
    boolean repeatsTime;
    /** When the sensor last handed in a value, in steady time. The value may be much older. */
    long delivered = Now.LONG_AGO;
    /** Its next reading may end a silence, or outdate an acknowledgement. */
    boolean isAwaited;
    /** Its file has values, but none that was measured live. */
    boolean isImportedOnly;
    /** The last rows of an upload each pass for live, but lag. */
    private long uploadEnds = Now.LONG_AGO;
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
            rhythm.pause(waited / 2 > Math.max(step, LEAST_WAIT_MS) ? waited : step, sample.time()); // its clock may crawl
        }
        if (!sample.lags()) {
            uploadEnds = Now.LONG_AGO;
        } else if (newest == null || !newest.lags() || sample.arrived() - newest.arrived() > Sample.SETTLE_MS) {
            uploadEnds = sample.arrived() + UPLOAD_MS; // only once: a clock that is a little behind lags for ever
        }
        repeatsTime = newest != null && sample.time() == newest.time();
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
        return owner.silence(rhythm).under(rules.learning(owner.sensor.sets));
    }

    /** Its limit at present, which a rule {@code silent} may set. */
    SilenceLimit silence(Now now) {
        return owner.silence(rhythm).under(rules.terms(settingSets(), now.wall()));
    }

    /** A rule about the silence of the whole sensor does not excuse a single column that stops. */
    List<RuleSet> settingSets() {
        return isPartial() ? List.of(rules) : owner.sensor.sets;
    }

    /** For how long a value stands if no other comes. */
    long standsMs(Now now) {
        return owner.silence(rhythm).under(rules.terms(owner.sensor.sets, now.wall())).millis();
    }

    /** The steady time until which newer readings may be just behind the newest. */
    long settlesAt() {
        return Math.max(newest.countsFrom(), uploadEnds);
    }

    /** Whether the sensor has gone on without this column. */
    boolean isPartial() {
        return newest == null || owner.heard - newest.heard() >= silence().paceMs() / 2;
    }

    /** Null if nothing is going on under that rule. */
    Judge judge(Rule rule) {
        for (Judge judge : judges) {
            if (judge.rule.text().equals(rule.text())) {
                return judge;
            }
        }
        return null;
    }

    /** Whether that value begins something under that rule. */
    boolean needsJudge(Rule rule, double value) {
        return (!(rule.condition() instanceof Condition.Limits limits) || limits.isBad(value)) && judge(rule) == null;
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
