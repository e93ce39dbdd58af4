package sensornet.monitor.alarm.judge;

import java.util.function.Consumer;
import sensornet.domain.series.Episode;
import sensornet.monitor.alarm.rule.Alarm;
import sensornet.monitor.alarm.rule.Condition;
import sensornet.monitor.alarm.rule.Now;
import sensornet.monitor.alarm.rule.Rule;

/**
 * Evaluates one rule on one series, such as a probe's temperatures, and finds the {@link Episode}s: the periods that would be one alarm
 * each. Live alarms, late rows, {@code alarm try}, suggestions, summaries and reports all use this class, so they agree on when a rule is
 * broken and when the sensor has recovered.
 *
 * <p>A judge does no I/O, and accepts values only in time order. When a row arrives out of order, a new judge replays the history.
 */
public final class Judge {
    /** The share of time out of range at which an intermittent excursion begins. It ends below {@link #END_SHARE}. */
    private static final double START_SHARE = 0.8;
    private static final double END_SHARE = 0.5;

    /** A run of consecutive bad readings. */
    private static final class BadRun {
        private final Sample first;
        private final long from;
        /** Whether the true start of the run is known, because a reading that was not bad preceded {@link #first}. */
        private final boolean hasSeenStart;
        private Sample last;
        /** The time up to which the last bad value is assumed to hold. */
        private long to;
        /** How long the value was unknown during this run, because the sensor was silent. */
        private long unknownMs;
        /** The pause before {@link #last}, if that was longer than the silence limit; else 0. */
        private long slowPaceMs;
        private double worst = Double.NaN;

        BadRun(Sample first, long from, boolean hasSeenStart) {
            this.first = first;
            this.from = from;
            this.hasSeenStart = hasSeenStart;
        }

        long knownBadMs(long time) {
            return time - from - unknownMs;
        }
    }

    /** A run of consecutive good readings. */
    private record GoodRun(Sample first, long from) {
    }

    /** An excursion that contains good readings, such as a freezer that is too warm for nine minutes in ten. */
    private static final class Intermittent {
        private final Sample first;
        private final long from;
        private final long neededMs;
        /** How long readings must stay good for a recovery: 1.5 times the longest good period between the initial bad runs. */
        private final long clearingMs;
        private BadRun newestRun;
        private double worst;

        Intermittent(OutOfRangeRatio share, long time, Rule rule) {
            first = share.oldest().first();
            from = share.oldest().from();
            neededMs = Math.min(time - from, OutOfRangeRatio.WINDOWS * rule.forMs());
            clearingMs = share.longestGoodMs() * 3 / 2;
            worst = share.worst();
        }
    }

    /** The judge's view of the alarm for its rule and sensor. */
    private static final class FollowedAlarm {
        private boolean isOpen;
        /** The wall time at which the followed alarm began. It is kept if another alarm directly replaces that alarm. */
        private long since = Now.NEVER;
        /** The worst value of the open alarm or, if none is open, the worst value that a new alarm would begin with. */
        private double worst = Double.NaN;
    }

    public final Rule rule;
    /** Maps steady time to wall time, which is needed only for the rule's hours. */
    private final Now epoch;
    private final Consumer<Episode> ended;
    /** Tracks the share of time out of range. Null unless the rule is a temperature limit with a delay. */
    private final OutOfRangeRatio share;
    private final SeriesClock clock = new SeriesClock();
    private final FollowedAlarm alarm = new FollowedAlarm();
    /** The time of {@link #previous} on this judge's own clock, which starts at 0 with the first reading. Runs use this clock too. */
    private long elapsed;
    private Sample previous;

    /** The current bad run, good run and intermittent excursion. Each field is null if none is in progress. */
    private BadRun bad;
    private GoodRun good;
    private Intermittent intermittent;
    /** The open episode, from when the rule is broken until readings have been good for long enough; otherwise null. */
    private Episode episode;
    private Sample beforeRelapse;
    private boolean needsReplay;

    public Judge(Rule rule, Now epoch, Consumer<Episode> ended) {
        this.rule = rule;
        this.epoch = epoch;
        this.ended = ended;
        share = OutOfRangeRatio.appliesTo(rule) ? new OutOfRangeRatio(rule) : null;
    }

    /** Creates a judge that discards ended episodes, for callers that need only its current state and the result of {@link #take}. */
    public Judge(Rule rule, Now epoch) {
        this(rule, epoch, any -> { });
    }

    /**
     * Evaluates the next reading. Returns the excursion that the reading ends, or null if none ends or it was too short.
     *
     * @param limitMs the silence limit before this reading: how long the previous value is assumed to hold
     */
    public Excursion take(Sample sample, long limitMs) {
        Sample before = previous;
        long step = before == null ? 0 : clock.step(before, sample);
        carryForward(step, limitMs, sample.heard());
        if (bad != null) {
            bad.slowPaceMs = step > limitMs ? step : 0;
        }
        if (share != null) {
            share.moveTo(elapsed + step);
        }
        boolean hasRecovered = hasRecovered(elapsed + Math.min(step, limitMs));
        Excursion endedIntermittent = null;
        if (intermittent != null && (hasRecovered || share.fraction() < END_SHARE)) {
            endedIntermittent = intermittent(steady(intermittent.newestRun.to));
            intermittent = null;
        }
        if (hasRecovered && episode != null) {
            close(goodSince());
        }
        elapsed += step;
        previous = sample;
        Excursion endedRun = rule.condition() instanceof Condition.Limits limits ? evaluateValue(limits, before, hasRecovered)
                : evaluateChange(before, step);
        return endedIntermittent != null ? endedIntermittent : endedRun;
    }

    /** Compares the newest value with the limits. A value in the hysteresis band (see {@code until}) is neither good nor bad. */
    private Excursion evaluateValue(Condition.Limits limits, Sample before, boolean hasRecovered) {
        double value = previous.value();
        if (!limits.isGood(value)) {
            beforeRelapse = hasRecovered ? before : beforeRelapse;
            good = null;
        } else if (good == null) {
            good = new GoodRun(previous, elapsed);
        }
        if (!limits.isBad(value)) {
            return endBadRun();
        }
        extendBadRun(previous, elapsed, before != null);
        trackBadValue(value);
        return null;
    }

    /** Evaluates an {@code unchanged} rule. A repeated value counts as bad from its first occurrence, and each change is good. */
    private Excursion evaluateChange(Sample before, long step) {
        if (before == null) {
            return null;
        }
        if (rule.condition() instanceof Condition.Unchanged && Double.compare(before.value(), previous.value()) == 0) {
            beforeRelapse = firstGood();
            extendBadRun(before, elapsed - step, good != null);
            return null;
        }
        good = new GoodRun(previous, elapsed);
        return endBadRun();
    }

    /**
     * Ends the series, and passes any open episode to the consumer.
     *
     * @param time the steady time at which the series ends
     * @param until the end time to give to episodes that are still open
     */
    public void finish(long time, long limitMs, long until) {
        long rest = previous == null ? 0 : Math.max(0, time - previous.heard());
        carryForward(rest, limitMs, until);
        if (episode != null) {
            close(intermittent == null && hasRecovered(elapsed + Math.min(rest, limitMs)) ? goodSince() : until);
        }
    }

    /**
     * Assumes that the last value held during a pause of {@code ms}, but at most for the silence limit {@code limitMs}. A longer pause is
     * reported as an unknown episode that ends at the steady time {@code until}.
     *
     * <p>Exception: if bad values are regularly more than {@code limitMs} apart, as in a logger's backlog, each one holds for the whole
     * pause. Without this exception, a short silence limit would hide a thaw.
     */
    private void carryForward(long ms, long limitMs, long until) {
        long silent = ms > limitMs ? rule.due(previous.heard(), limitMs, epoch) : Now.NEVER;
        if (silent != Now.NEVER && silent < previous.heard() + ms) {
            ended.accept(new Episode(Episode.Kind.UNKNOWN, previous.heard(), silent, until, Double.NaN));
        }
        if (bad != null) {
            bad.to = elapsed + (ms <= 2 * bad.slowPaceMs ? ms : Math.min(ms, limitMs));
            if (share != null) {
                share.add(previous, elapsed, bad.to);
            }
        }
        boolean breaksRule = intermittent != null || (bad != null && isLongEnough(bad.to));
        if (breaksRule && (episode == null || episode.due() == Now.NEVER)) {
            Excursion current = current();
            long due = current.due(rule, epoch);
            long badTo = steady(bad != null ? bad.to : intermittent.newestRun.to);
            episode = new Episode(Episode.Kind.BAD, current.since(), due <= badTo ? due : Now.NEVER, Now.NEVER, current.worst());
        }
    }

    /** Returns whether the run of bad readings has lasted for the rule's delay at the given time, on the judge's own clock. */
    private boolean isLongEnough(long time) {
        return bad.knownBadMs(time) >= rule.forMs();
    }

    private boolean hasRecovered(long time) {
        boolean isStuckAgain = bad != null && rule.condition() instanceof Condition.Unchanged;
        return good != null && steady(time) >= clearsAt() && !isStuckAgain;
    }

    private void close(long until) {
        if (episode.due() != Now.NEVER) {
            ended.accept(new Episode(Episode.Kind.BAD, episode.since(), episode.due(), until, episode.worst()));
        }
        episode = null;
        if (share != null) {
            share.clear(); // A door opened after a thaw must not count as part of that thaw.
        }
    }

    private void extendBadRun(Sample first, long from, boolean hasSeenStart) {
        if (bad == null) {
            bad = new BadRun(first, from, hasSeenStart);
        } else {
            bad.unknownMs += elapsed - bad.to;
        }
        bad.to = elapsed;
        bad.last = previous;
        bad.worst = rule.worse(bad.worst, previous.value());
    }

    /** Updates the worst values with a bad value, and starts or extends an intermittent excursion where one applies. */
    private void trackBadValue(double value) {
        if (share != null && intermittent == null && !isLongEnough(elapsed) && share.fraction() >= START_SHARE) {
            intermittent = new Intermittent(share, elapsed, rule);
        }
        if (intermittent != null) {
            intermittent.newestRun = bad;
            intermittent.worst = rule.worse(intermittent.worst, value);
        }
        if (alarm.isOpen) {
            alarm.worst = rule.worse(alarm.worst, value);
        } else {
            alarm.worst = intermittent != null ? intermittent.worst : bad.worst;
        }
        if (episode != null) {
            episode = new Episode(Episode.Kind.BAD, episode.since(), episode.due(), Now.NEVER, rule.worse(episode.worst(), value));
        }
    }

    /** Ends the bad run. Returns it as an excursion if it lasted for the rule's delay, or else null. */
    private Excursion endBadRun() {
        Excursion over = bad != null && isLongEnough(bad.to) ? badRun(steady(bad.to)) : null;
        bad = null;
        return over;
    }

    private Excursion badRun(long end) {
        return new Excursion(bad.first, bad.last, bad.worst, steady(bad.from), end, rule.forMs() + bad.unknownMs, false);
    }

    private Excursion intermittent(long end) {
        return new Excursion(intermittent.first, intermittent.newestRun.last, intermittent.worst, steady(intermittent.from), end,
                intermittent.neededMs, true);
    }

    private long steady(long own) {
        return previous.heard() - (elapsed - own);
    }

    /** Returns the ongoing excursion, even if it is still too short to break the rule, or null if there is none. */
    public Excursion current() {
        if (bad != null && (intermittent == null || isLongEnough(elapsed))) {
            return badRun(Now.NEVER);
        }
        return intermittent == null ? null : intermittent(Now.NEVER);
    }

    /** Returns whether the current excursion contains good readings. Only new readings can end such an excursion; a timer cannot. */
    public boolean isIntermittent() {
        return intermittent != null;
    }

    /** Marks this judge as needing a replay, because the history has rows that it missed or that arrived out of order. */
    public void requestReplay() {
        needsReplay = true;
    }

    public boolean needsReplay() {
        return needsReplay;
    }

    /**
     * Chooses between this judge and {@code replayed}, which was rebuilt from the history up to the same reading. Returns {@code replayed},
     * unless the replay began in the middle of an excursion that this judge was already tracking.
     */
    public Judge afterReplay(Judge replayed) {
        needsReplay = false;
        boolean mayLackStart = replayed.bad != null && !replayed.bad.hasSeenStart;
        return mayLackStart && covers(replayed.bad.first.time()) ? this : replayed;
    }

    /** Returns the first sample of the current good run, or null if there is no such run. */
    public Sample firstGood() {
        return good == null ? null : good.first();
    }

    /** Returns the steady time at which {@link #firstGood} was measured. That sample must not be null. */
    public long goodSince() {
        return steady(good.from());
    }

    /** Returns the steady time at which an alarm clears if readings stay good. {@link #firstGood} must not be null. */
    public long clearsAt() {
        return goodSince() + Math.max(rule.clearingMs(), intermittent == null ? 0 : intermittent.clearingMs);
    }

    /** Returns the last good reading of a recovery that did not last, or null if there was no relapse. */
    public Sample beforeRelapse() {
        return beforeRelapse;
    }

    /** Records whether an alarm is open. An open alarm keeps its worst value across good readings. */
    public void noteAlarm(boolean isOpen) {
        boolean ends = alarm.isOpen && !isOpen;
        boolean beginsWhileCalm = !alarm.isOpen && isOpen && current() == null;
        if (ends || beginsWhileCalm) { // The next alarm must not inherit the worst value of an earlier episode.
            alarm.worst = bad == null ? Double.NaN : bad.worst;
        }
        if (!isOpen) {
            alarm.since = Now.NEVER;
        }
        alarm.isOpen = isOpen;
    }

    public void follow(Alarm open) {
        noteAlarm(true);
        if (alarm.since == Now.NEVER) {
            alarm.since = open.since();
        }
    }

    public boolean hasAlarm() {
        return alarm.isOpen;
    }

    /** Returns whether this judge has seen the whole alarm, and holds no state from an earlier alarm that was replaced. */
    public boolean covers(Alarm open) {
        return open.since() <= alarm.since && covers(open.evidence().from());
    }

    private boolean covers(long from) {
        return alarm.isOpen || (current() != null && current().first().time() <= from);
    }

    public double worstOfAlarm() {
        return alarm.worst;
    }

    /** The earliest steady time at which the newest reading can raise or clear an alarm. */
    public long nextDecision() {
        if (alarm.isOpen) {
            return good == null ? Now.NEVER : clearsAt();
        }
        if (intermittent != null) {
            return previous.heard();
        }
        return bad == null ? Now.NEVER : steady(bad.from) + rule.forMs() + bad.unknownMs;
    }

    /** Returns whether this judge can be discarded, because the next reading is enough to rebuild its state. */
    public boolean isIdle() {
        if (!(rule.condition() instanceof Condition.Limits)) {
            return false; // Detecting a change requires the previous value.
        }
        boolean remembersBadTime = share != null && !share.isEmpty();
        return bad == null && episode == null && !alarm.isOpen && !remembersBadTime;
    }
}
