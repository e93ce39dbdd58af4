package sensornet.alarm;

import java.util.function.Consumer;
import sensornet.internal.series.Episode;

/**
 * Applies one rule to one series of values, such as the temperatures of one probe, and finds the {@link Episode}s: the times that would be
 * one alarm each. Live alarms, late rows, {@code alarm try}, suggestions, summaries and reports all use it, so they cannot disagree about
 * what breaks a rule or when that is over.
 *
 * <p>It is pure, and takes values only in the order of time. When a row comes out of order, a new judge reads the record again.
 */
final class Judge {
    /** A temperature that is bad for this share of the time is an excursion, until the share has fallen to {@link #SELDOM}. */
    private static final double MOSTLY = 0.8;
    private static final double SELDOM = 0.5;

    /** Bad readings in a row. */
    private static final class BadRun {
        private final Sample first;
        private final long from;
        /** Whether a reading that is not bad is known before {@link #first}. */
        private final boolean hasSeenStart;
        private Sample last;
        /** Up to when a bad value has stood. */
        private long to;
        /** For how much of it no value stood, because the sensor was silent. */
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

    /** Good readings in a row. */
    private record GoodRun(Sample first, long from) {
    }

    /** An excursion that has good readings in it, as of a freezer that is too warm for nine minutes in ten. */
    private static final class Intermittent {
        private final Sample first;
        private final long from;
        private final long neededMs;
        /** It is over only after this good time, which is longer than those in it. */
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

    /** What the judge knows of the alarm of its rule and sensor. */
    private static final class FollowedAlarm {
        private boolean isOpen;
        /** The start of the first alarm that it has followed since one was open, in wall time. */
        private long since = Now.NEVER;
        /** While no alarm is open, this is the worst value that a new one would begin with. */
        private double worst = Double.NaN;
    }

    final Rule rule;
    /** Only to place the hours of the rule. */
    private final Now epoch;
    private final Consumer<Episode> ended;
    /** Null unless the rule has a {@code for} and is about a temperature. */
    private final OutOfRangeRatio share;
    private final SeriesClock clock = new SeriesClock();
    private final FollowedAlarm alarm = new FollowedAlarm();
    /** The judge's own time at {@link #previous}. The times of runs are on this scale too. */
    private long elapsed;
    private Sample previous;

    /** Each of these three is null unless it is going on. */
    private BadRun bad;
    private GoodRun good;
    private Intermittent intermittent;
    /** Null unless the rule was broken, and readings have not been good for long enough since. */
    private Episode episode;
    private Sample beforeRelapse;
    private boolean isDoubted;

    Judge(Rule rule, Now epoch, Consumer<Episode> ended) {
        this.rule = rule;
        this.epoch = epoch;
        this.ended = ended;
        share = canBeIntermittent(rule) ? new OutOfRangeRatio(rule) : null;
    }

    /** For a caller that looks only at the present, and at what {@link #take} returns. */
    Judge(Rule rule, Now epoch) {
        this(rule, epoch, any -> { });
    }

    /** How far back readings can decide whether the present one breaks that rule. */
    static long memoryMs(Rule rule) {
        return (OutOfRangeRatio.WINDOWS + 1) * rule.forMs() + Spans.MINUTE;
    }

    static boolean canBeIntermittent(Rule rule) {
        return rule.condition() instanceof Condition.Limits && rule.forMs() > 0 && rule.isAboutTemperature();
    }

    /**
     * @param limitMs the silence limit before this reading: for so long at most the last value stands
     * @return the excursion that this reading ends, if it was long enough; else null
     */
    Excursion take(Sample sample, long limitMs) {
        Sample before = previous;
        long step = before == null ? 0 : clock.step(before, sample);
        stand(step, limitMs, sample.heard());
        if (bad != null) {
            bad.slowPaceMs = step > limitMs ? step : 0;
        }
        if (share != null) {
            share.moveTo(elapsed + step);
        }
        boolean hasRecovered = hasRecovered(elapsed + Math.min(step, limitMs));
        Excursion endedIntermittent = null;
        if (intermittent != null && (hasRecovered || share.fraction() < SELDOM)) {
            endedIntermittent = intermittent(steady(intermittent.newestRun.to));
            intermittent = null;
        }
        if (hasRecovered && episode != null) {
            close(goodSince());
        }
        elapsed += step;
        previous = sample;
        Excursion endedRun = rule.condition() instanceof Condition.Limits limits ? judgeValue(limits, before, hasRecovered)
                : judgeChange(before, step);
        return endedIntermittent != null ? endedIntermittent : endedRun;
    }

    /** Holds the newest value against the limits. One between a limit and {@code until} ends both kinds of run, and begins none. */
    private Excursion judgeValue(Condition.Limits limits, Sample before, boolean hasRecovered) {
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
        weigh(value);
        return null;
    }

    /** Under {@code unchanged}, a value that repeats is bad from the reading before it on, and each change is good. */
    private Excursion judgeChange(Sample before, long step) {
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
     * No more readings come. It hands over what is still open.
     *
     * @param time steady; up to then the last value stands
     * @param until for what is still open
     */
    void finish(long time, long limitMs, long until) {
        long rest = previous == null ? 0 : Math.max(0, time - previous.heard());
        stand(rest, limitMs, until);
        if (episode != null) {
            close(intermittent == null && hasRecovered(elapsed + Math.min(rest, limitMs)) ? goodSince() : until);
        }
    }

    /**
     * The last value stands for that time, or for the limit. What follows the limit is unknown, up to that steady time. But bad values that
     * keep a slower pace, as in a logger's backlog, have no holes between them: a short limit must not hide a thaw.
     */
    private void stand(long ms, long limitMs, long until) {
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
            Excursion present = present();
            long due = present.due(rule, epoch);
            long badTo = steady(bad != null ? bad.to : intermittent.newestRun.to);
            episode = new Episode(Episode.Kind.BAD, present.since(), due <= badTo ? due : Now.NEVER, Now.NEVER, present.worst());
        }
    }

    /** Whether the run of bad readings has lasted for the rule's {@code for} at that time. */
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
            share.clear(); // an open door after a thaw is not more of that thaw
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

    /** Takes a bad value into an intermittent excursion, which it may begin, and into the worst values. */
    private void weigh(double value) {
        if (share != null && intermittent == null && !isLongEnough(elapsed) && share.fraction() >= MOSTLY) {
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

    /** Returns the run if it was long enough; else null. */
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

    /** The excursion that goes on, long enough or not; null if there is none. */
    Excursion present() {
        if (bad != null && (intermittent == null || isLongEnough(elapsed))) {
            return badRun(Now.NEVER);
        }
        return intermittent == null ? null : intermittent(Now.NEVER);
    }

    /** Whether good readings are part of its excursion. Only further ones can end that, and no timer. */
    boolean isIntermittent() {
        return intermittent != null;
    }

    /** The record has rows that it has not seen, or that came out of order. */
    void doubt() {
        isDoubted = true;
    }

    boolean isDoubted() {
        return isDoubted;
    }

    /**
     * Returns the judge to go on with. That is the replayed one, which has read the record up to the same reading, unless this one has seen
     * the excursion begin earlier than the replay could reach.
     */
    Judge settleDoubt(Judge replayed) {
        isDoubted = false;
        boolean mayLackStart = replayed.bad != null && !replayed.bad.hasSeenStart;
        return mayLackStart && covers(replayed.bad.first.time()) ? this : replayed;
    }

    /** The first of the good readings that have come since the last other one; null if there is none. */
    Sample firstGood() {
        return good == null ? null : good.first();
    }

    /** When {@link #firstGood} was measured, in steady time. There has to be one. */
    long goodSince() {
        return steady(good.from());
    }

    /** The steady time at which an alarm clears if readings stay good. There has to be a {@link #firstGood}. */
    long clearsAt() {
        return goodSince() + Math.max(rule.clearingMs(), intermittent == null ? 0 : intermittent.clearingMs);
    }

    /** The last good reading of a recovery that has not lasted; null if there was none. */
    Sample beforeRelapse() {
        return beforeRelapse;
    }

    /** While an alarm is open, its worst value is kept across good readings. */
    void noteAlarm(boolean isOpen) {
        boolean ends = alarm.isOpen && !isOpen;
        boolean beginsWhileCalm = !alarm.isOpen && isOpen && present() == null;
        if (ends || beginsWhileCalm) { // the worst of an earlier episode is not the next alarm's
            alarm.worst = bad == null ? Double.NaN : bad.worst;
        }
        if (!isOpen) {
            alarm.since = Now.NEVER;
        }
        alarm.isOpen = isOpen;
    }

    void follow(Alarm open) {
        noteAlarm(true);
        if (alarm.since == Now.NEVER) {
            alarm.since = open.since();
        }
    }

    boolean hasAlarm() {
        return alarm.isOpen;
    }

    /** Whether it has seen all of that alarm, and holds nothing of one that it has replaced. */
    boolean covers(Alarm open) {
        return open.since() <= alarm.since && covers(open.evidence().from());
    }

    private boolean covers(long from) {
        return alarm.isOpen || (present() != null && present().first().time() <= from);
    }

    double worstOfAlarm() {
        return alarm.worst;
    }

    /** The earliest steady time at which the newest reading can raise or clear an alarm. */
    long nextDecision() {
        if (alarm.isOpen) {
            return good == null ? Now.NEVER : clearsAt();
        }
        if (intermittent != null) {
            return previous.heard();
        }
        return bad == null ? Now.NEVER : steady(bad.from) + rule.forMs() + bad.unknownMs;
    }

    /** Whether it holds nothing that the next reading could not tell. */
    boolean isIdle() {
        if (!(rule.condition() instanceof Condition.Limits)) {
            return false; // it needs the last value to see a change
        }
        boolean remembersBadTime = share != null && !share.isEmpty();
        return bad == null && episode == null && !alarm.isOpen && !remembersBadTime;
    }
}
