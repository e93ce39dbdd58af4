package sensornet.alarm;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import sensornet.internal.quantity.ColumnMeaning;
import sensornet.internal.series.HeldState;
import sensornet.internal.series.IntervalEstimator;
import sensornet.internal.series.SilenceLimit;

/** One watched column of one probe: its newest value, how often it reports, and the excursions that are under way. */
final class WatchedSeries {
    /** Below it, readings with one timestamp are parts of one measurement. */
    private static final long LEAST_WAIT_MS = 250;
    /** The rows of one upload follow each other within this time. */
    private static final long UPLOAD_MS = 1_000;
    /** How far back rows are looked for that the feed has skipped, if their times are not known. */
    private static final long SKIPPED_MS = 31 * Spans.DAY;

    final WatchedId owner;
    /** The quantity of its rules, or one that stands in for it. */
    final String column;
    /** The column of the record that had these values when the series began. It differs if {@link #column} is only another name. */
    final String recordedIn;
    final SeriesJudges judges;
    final SpansToRecheck spans = new SpansToRecheck();
    private final Trend trend = new Trend();
    private final HeldState state;
    /** By the id of an open alarm. */
    private final Map<String, Worsening> worsenings = new HashMap<>(0);
    /** This is null except during a defrost. */
    private RangeHistory rangeHistory;
    private RuleSet rules;
    private IntervalEstimator estimator = new IntervalEstimator();
    private Sample newest;
    /** Until there is a value: the first reading that is known to lack one, or null. */
    private Sample lacking;
    /** Whether the newest value has the time of the one before it. */
    private boolean repeatsTime;
    /** When the sensor last handed in a value, in steady time. The value may be much older. */
    private long delivered = Now.LONG_AGO;
    private long resumed = Now.LONG_AGO;
    private boolean isAwaited;
    /** Its file has values, but none that was measured live. */
    private boolean isImportedOnly;
    /** The last rows of an upload each pass for live, but lag. */
    private long uploadEnds = Now.LONG_AGO;

    WatchedSeries(WatchedId owner, String column, String recordedIn, SeriesJudges judges) {
        this.owner = owner;
        this.column = column;
        this.recordedIn = recordedIn;
        this.judges = judges;
        state = new HeldState(ColumnMeaning.of(column));
    }

    void putUnder(RuleSet next) {
        rules = next;
    }

    RuleSet rules() {
        return rules;
    }

    /** Null until the sensor gives a value. */
    Sample newest() {
        return newest;
    }

    /** Returns the time of day at which the newest value was measured. */
    long measuredAt() {
        return owner.arrivals.toWall(newest().time());
    }

    boolean isUnder(Rule rule) {
        return newest != null && rules.onValues().contains(rule);
    }

    /** The value with which a probe was given up does not count again when its host returns. */
    boolean hasValueToJudge() {
        return newest != null && !owner.isExpectedAgain(this);
    }

    /** The time on the sensor's clock at that steady time. It needs a value, as does {@link #toSteady}. */
    long toSensorTime(long steady) {
        return steady + newest.time() - newest.heard();
    }

    long toSteady(long sensorTime) {
        return sensorTime - newest.time() + newest.heard();
    }

    /** Takes a row from the files. All hosts may have died before they had judged it, so a bad one is checked again. */
    void recall(Sample row, Now now) {
        Sample sample = row.withValue(state.next(row.time(), row.value()));
        note(sample);
        if (sample.hasValue() && !rules.isCalm(sample.value())) {
            spans.add(sample.time(), sample.time(), now.steady(), Sample.SETTLE_MS);
        }
    }

    void noteImportedOnly() {
        isImportedOnly = true;
    }

    void learn(IntervalEstimator fromRecord) {
        estimator = fromRecord;
    }

    /**
     * Takes a reading from the feed.
     *
     * @param isPresent false if the sensor has a newer one, perhaps of another quantity
     * @param followsSkip whether the feed has left out rows before it
     * @param mayHaveWaited on another host, so that its arrival is no sign of life
     * @return the earliest steady time at which it can lead to a decision
     */
    long take(Sample reading, boolean isPresent, boolean followsSkip, boolean mayHaveWaited, Now now) {
        Sample sample = isPresent ? reading.withValue(state.next(reading.time(), reading.value())) : reading;
        recheckIfLate(sample, followsSkip);
        // A device may report its battery now, and then hand in the temperatures of the last hour.
        boolean isNewest = isPresent || (newest == null ? owner.heard() - sample.heard() < Spans.DAY : sample.time() > newest.time());
        if (rangeHistory != null && (followsSkip || !isNewest)) {
            rangeHistory.noteMissedRows();
        }
        return Math.min(isNewest ? advance(sample, mayHaveWaited, now) : Now.NEVER, spans.due());
    }

    /** A row in order only extends what the judges have found. After any other, they read the record again once all have come. */
    private void recheckIfLate(Sample sample, boolean followsSkip) {
        long known = newest == null ? sample.time() : newest.time();
        if (followsSkip && !rules.onValues().isEmpty()) {
            // A flood skips rows all the time, and must not have each open alarm read from its beginning for that.
            judges.all().stream().filter(judge -> !judge.hasAlarm()).forEach(Judge::doubt);
            spans.add(newest != null && known <= sample.time() ? known : sample.time() - SKIPPED_MS, Math.max(known, sample.time()),
                    sample.arrived(), 2 * Sample.SETTLE_MS);
        } else if (sample.hasValue() && (sample.time() < known || !sample.isLive()) && mayChangeAVerdict(sample)) {
            judges.all().stream().filter(judge -> sample.time() < known).forEach(Judge::doubt);
            spans.add(sample.time(), sample.time(), sample.arrived(), Sample.SETTLE_MS);
        }
    }

    /** A late row that is good, in a time in which all was good, tells nothing new. But an older rule may have called it bad. */
    private boolean mayChangeAVerdict(Sample late) {
        return !rules.isCalm(late.value()) || !judges.isEmpty() || !spans.isEmpty() || late.heard() < owner.sensor().rulesSince;
    }

    private long advance(Sample sample, boolean mayHaveWaited, Now now) {
        long standsMs = judges.isEmpty() ? Long.MAX_VALUE : standsMs(now);
        boolean resumes = owner.pairing().isMember() && sample.hasValue() && !isReporting(now);
        resumed = resumes ? now.steady() : resumed;
        note(sample);
        if (!sample.hasValue()) {
            return sample.arrived() + rules.leastSilenceMs();
        }
        delivered = mayHaveWaited ? delivered : sample.arrived();
        if (rangeHistory != null) {
            isAwaited |= rangeHistory.take(sample, standsMs(now), now);
        }
        long next = isAwaited ? sample.arrived() : sample.heard() + rules.leastSilenceMs();
        isAwaited = false;
        for (Worsening course : worsenings.values()) {
            next = Math.min(next, course.due());
        }
        return Math.min(next, judges.take(sample, rules, standsMs, spans, now));
    }

    /** Makes it the newest, if it has a value. */
    private void note(Sample sample) {
        if (!sample.hasValue()) {
            if (newest == null) {
                lacking = lacking == null || state.isHeld() ? sample : lacking;
                estimator.take(sample.time());
            }
            return;
        }
        if (newest == null) {
            estimator = new IntervalEstimator();
        } else {
            long step = sample.time() - newest.time();
            long waited = newest.isLive() && sample.isLive() ? sample.heard() - newest.heard() : 0;
            estimator.pause(waited / 2 > Math.max(step, LEAST_WAIT_MS) ? waited : step, sample.time()); // its clock may crawl
        }
        if (!sample.lags()) {
            uploadEnds = Now.LONG_AGO;
        } else if (newest == null || !newest.lags() || sample.arrived() - newest.arrived() > Sample.SETTLE_MS) {
            uploadEnds = sample.arrived() + UPLOAD_MS; // only once: a clock that is a little behind lags for ever
        }
        repeatsTime = newest != null && sample.time() == newest.time();
        newest = sample;
        trend.take(sample);
        worsenings.values().forEach(course -> course.take(sample));
    }

    /** Its next value leads to a step at once, since it may end a silence or be news. */
    void awaitNextValue() {
        isAwaited = true;
    }

    /** How that alarm has gone on since. The series feeds it from now on. */
    Worsening worsening(LogbookEntry<Alarm> seen, Rule rule, Supplier<Worsening> fromRecord) {
        return worsenings.compute(seen.value().id(), (id, known) -> known != null && known.isOf(seen, rule) ? known : fromRecord.get());
    }

    void keepWorseningsOf(Set<String> alarms) {
        worsenings.keySet().retainAll(alarms);
    }

    /** Returns the history since that steady time, which new readings extend until {@link #dropRangeHistory}. */
    RangeHistory rangeHistory(long since, SeriesReader record, Now now) {
        if (rangeHistory == null || rangeHistory.needsRebuild(this, since, now)) {
            rangeHistory = new RangeHistory(this, since, record, now);
        }
        return rangeHistory;
    }

    void dropRangeHistory() {
        rangeHistory = null;
    }

    double changePerHour() {
        return trend.perHour(newest);
    }

    /** From when its silence counts; null if no value is expected of it. */
    Sample lastSign() {
        return newest != null || !owner.owes(column) ? newest : lacking;
    }

    /** Whether it gives readings, but this column is none of its kind. */
    boolean measuresSomethingElse() {
        return lastSign() == null && lacking != null;
    }

    /** Whether the sensor has this column, if only from an import. */
    boolean exists() {
        return lastSign() != null || isImportedOnly;
    }

    /** Whether its sign of life may be another than an earlier release sees. */
    boolean isHeldOrRepeated() {
        return state.isHeld() || owner.isRepeating();
    }

    /**
     * Whether its newest value is another reading than that. A merge gives a reading a new number, and the other side may take it for
     * live. So one of the same time is another only if this host has seen the clock stand still.
     */
    boolean hasOtherThan(Alarm.Mark last) {
        return newest != null && (newest.time() != last.time() || (newest.isLive() && repeatsTime));
    }

    /** What it has learned, and what the {@code for} of its rules adds. */
    SilenceLimit silence() {
        return owner.silence(estimator).under(rules.learning(owner.sensor().sets));
    }

    /** Its limit at present, which a rule {@code silent} may set. */
    SilenceLimit silence(Now now) {
        return owner.silence(estimator).under(rules.terms(settingSets(), now.wall()));
    }

    /** A rule about the silence of the whole sensor does not excuse a single column that stops. */
    List<RuleSet> settingSets() {
        return isPartial() ? List.of(rules) : owner.sensor().sets;
    }

    /** For how long a value stands if no other comes. */
    long standsMs(Now now) {
        return owner.silence(estimator).under(rules.terms(owner.sensor().sets, now.wall())).millis();
    }

    /** When a silence from that steady time on is too long. The last value may have come late, or from a clock that is behind. */
    long overdueAt(long from, long limitMs) {
        return Math.max(from + limitMs, delivered + Math.min(limitMs, silence().paceMs()));
    }

    boolean isExpected() {
        return lastSign() != null && owner.sensor().expects(this);
    }

    /** The one test for silence in all that is shown. Its limit may allow more before the phone rings. */
    boolean isQuiet(Now now) {
        return isExpected() && now.steady() - lastSign().heard() > quietMs(now);
    }

    /** A contact that reports only its changes has no pace, and neither has the battery that it reports with them. */
    private boolean hasNoPace() {
        return state.isHeld() || ((column.isEmpty() || ColumnMeaning.of(column).isHousekeeping())
                && owner.series().stream().anyMatch(other -> other.state.isHeld()));
    }

    long quietMs(Now now) {
        return hasNoPace() ? silence(now).millis() : silence(now).quietMs();
    }

    /** A contact that reports only its changes owes no value. */
    boolean lacksValue(Now now) {
        return isQuiet(now) || (newest == null && !state.isHeld());
    }

    /** Whether it has a value, and keeps its usual pace. A rule that allows a long silence does not make a dead probe watch. */
    boolean isReporting(Now now) {
        long usualPauseMs = hasNoPace() ? Long.MAX_VALUE : Math.max(silence().missedMs(), silence().routineMs());
        return newest != null && now.steady() - newest.heard() <= Math.min(quietMs(now), usualPauseMs);
    }

    /** For a probe of a pair, when its last silence ended, in steady time. */
    long resumed() {
        return resumed;
    }

    /** Whether it is quiet while another probe of its pair still gives this quantity. */
    boolean isCovered(Now now) {
        return isQuiet(now) && owner.sensor().otherProbes(this).anyMatch(other -> !other.lacksValue(now));
    }

    /** Whether its newest value still stands for its rules. */
    boolean isAlive(Now now) {
        return newest != null && now.steady() - newest.heard() < silence(now).millis();
    }

    /** The steady time until which newer readings may be just behind the newest. */
    long settlesAt() {
        return Math.max(newest.countsFrom(), uploadEnds);
    }

    /** Whether the sensor has gone on without this column. */
    boolean isPartial() {
        return newest == null || owner.heard() - newest.heard() >= silence().paceMs() / 2;
    }

    /** Its sensor's name, and what tells it from that sensor's other probes. */
    String subject() {
        return Sentences.subject(owner.name(), rules.quantity().equals(Rule.TEMPERATURE) ? column : rules.quantity());
    }

    /** The rules that apply now, and whose limit the newest value has passed. */
    Stream<Rule> brokenLimits(Now now) {
        return !hasValueToJudge() || rules.isCalm(newest.value()) ? Stream.empty()
                : rules.onValues().stream().filter(rule -> rule.isBad(newest.value()) && rule.appliesAt(now.wall()));
    }
}
