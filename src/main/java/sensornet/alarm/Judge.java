package sensornet.alarm;

import java.util.function.Consumer;
import sensornet.internal.series.Episode;

/**
 * The one judge of a series: from a rule and the values in the order of time, it finds the {@link Episode}s. Live alarms, late rows,
 * trials, suggestions, summaries and reports all pass through it, so they cannot disagree about what breaks a rule or when that is over.
 * It is pure. A row in order extends what it has found; for any other, a new judge reads the record again.
 */
final class Judge {
    /** A temperature that is bad for this share of the time is an excursion, until the share has fallen to {@link #SELDOM}. */
    private static final double MOSTLY = 0.8;
    private static final double SELDOM = 0.5;

    /** The start of an excursion that has good readings in it. It is over only after a longer good time than those. */
    private record Intermittent(Sample first, long from, long neededMs, long clearingMs) {
    }

    final Rule rule;
    /** Only to place the hours of the rule. */
    private final Now epoch;
    private final Consumer<Episode> ended;
    /** Null unless the rule has a {@code for} and is about a temperature. */
    private final BadShare share;
    private final SeriesClock clock = new SeriesClock();
    /** The judge's own time at {@link #previous}. All further times in fields are on this scale. */
    private long elapsed;
    private Sample previous;

    /** The run of bad readings that goes on, and for how much of it no value stood. */
    private Sample firstBad;
    private Sample lastBad;
    private long badFrom;
    private long badTo;
    private long unknownMs;
    /** The pause before {@link #previous}, if that followed a bad value and was longer than the limit; else 0. */
    private long slowPaceMs;
    private double worst = Double.NaN;
    /** Whether a reading that is not bad is known before {@link #firstBad}. */
    private boolean hasSeenStart;
    private Intermittent intermittent;
    private double worstOfIntermittent;
    private Sample firstGood;
    private long goodFrom;

    /** Null unless the rule was broken, and readings have not been good for long enough since. */
    private Episode episode;
    private Sample beforeRelapse;

    private boolean isDoubted;
    private boolean hasAlarm;
    private long alarmSince = Now.NEVER;
    private double worstOfAlarm = Double.NaN;

    Judge(Rule rule, Now epoch, Consumer<Episode> ended) {
        this.rule = rule;
        this.epoch = epoch;
        this.ended = ended;
        share = canBeIntermittent(rule) ? new BadShare(rule) : null;
    }

    /** For a caller that looks only at the present, and at what {@link #take} returns. */
    Judge(Rule rule, Now epoch) {
        this(rule, epoch, any -> { });
    }

    /** How far back readings can decide whether the present one breaks that rule. */
    static long memoryMs(Rule rule) {
        return (BadShare.WINDOWS + 1) * rule.forMs() + Spans.MINUTE;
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
        long from = elapsed;
        long step = before == null ? 0 : clock.step(before, sample);
        stand(step, limitMs, sample.heard());
        slowPaceMs = firstBad != null && step > limitMs ? step : 0;
        boolean hasRecovered = hasRecovered(elapsed + Math.min(step, limitMs));
        Excursion over = null;
        if (intermittent != null && (hasRecovered || share.at(elapsed + step) < SELDOM)) {
            over = intermittent(steady(badTo));
            intermittent = null;
        }
        if (hasRecovered && episode != null) {
            close(goodSince());
        }
        elapsed += step;
        previous = sample;
        if (hasRecovered && rule.condition() instanceof Condition.Limits limits && !limits.isGood(sample.value())) {
            beforeRelapse = before;
        }
        if (rule.isBad(sample.value())) {
            firstGood = null;
            bad(sample, elapsed, before != null);
            weigh(sample.value());
            return over;
        }
        if (rule.condition() instanceof Condition.Unchanged && before != null && Double.compare(before.value(), sample.value()) == 0) {
            beforeRelapse = firstGood;
            bad(before, from, firstGood != null);
            return null;
        }
        if (rule.condition() instanceof Condition.Limits limits) {
            goodFrom = firstGood == null ? elapsed : goodFrom;
            firstGood = !limits.isGood(sample.value()) ? null : firstGood == null ? sample : firstGood;
        } else {
            firstGood = before == null ? null : sample;
            goodFrom = elapsed;
        }
        Excursion run = endRun();
        return over != null ? over : run;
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
        if (firstBad != null) {
            badTo = elapsed + (ms <= 2 * slowPaceMs ? ms : Math.min(ms, limitMs));
            if (share != null) {
                share.add(previous, elapsed, badTo);
            }
        }
        Excursion present = present();
        if (present == null || !present.isIntermittent() && !isLongEnough(badTo)) {
            return;
        }
        if (episode == null || episode.due() == Now.NEVER) {
            long due = present.due(rule, epoch);
            episode = new Episode(Episode.Kind.BAD, present.since(), due <= steady(badTo) ? due : Now.NEVER, Now.NEVER,
                    present.worst());
        }
    }

    private boolean isLongEnough(long time) {
        return time - badFrom - unknownMs >= rule.forMs();
    }

    private boolean hasRecovered(long time) {
        return firstGood != null && steady(time) >= clearsAt() && (firstBad == null || !(rule.condition() instanceof Condition.Unchanged));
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

    private void bad(Sample first, long from, boolean isStart) {
        if (firstBad == null) {
            firstBad = first;
            badFrom = from;
            unknownMs = 0;
            hasSeenStart = isStart;
        } else {
            unknownMs += elapsed - badTo;
        }
        badTo = elapsed;
        lastBad = previous;
        worst = rule.worse(worst, previous.value());
    }

    /** Takes a bad value into the share of bad time, and into the worst values. */
    private void weigh(double value) {
        if (share != null && intermittent == null && !isLongEnough(elapsed) && share.at(elapsed) >= MOSTLY) {
            BadShare.Stretch oldest = share.oldest();
            intermittent = new Intermittent(oldest.first(), oldest.from(),
                    Math.min(elapsed - oldest.from(), BadShare.WINDOWS * rule.forMs()), share.longestGoodMs() * 3 / 2);
            worstOfIntermittent = share.worst();
        }
        worstOfIntermittent = rule.worse(worstOfIntermittent, value);
        worstOfAlarm = hasAlarm ? rule.worse(worstOfAlarm, value) : intermittent != null ? worstOfIntermittent : worst;
        if (episode != null) {
            episode = new Episode(Episode.Kind.BAD, episode.since(), episode.due(), Now.NEVER, rule.worse(episode.worst(), value));
        }
    }

    private Excursion endRun() {
        Excursion over = firstBad != null && isLongEnough(badTo) ? run(steady(badTo)) : null;
        firstBad = null;
        worst = Double.NaN;
        return over;
    }

    private Excursion run(long end) {
        return new Excursion(firstBad, lastBad, worst, steady(badFrom), end, rule.forMs() + unknownMs, false);
    }

    private Excursion intermittent(long end) {
        return new Excursion(intermittent.first(), lastBad, worstOfIntermittent, steady(intermittent.from()), end,
                intermittent.neededMs(), true);
    }

    private long steady(long own) {
        return previous.heard() - (elapsed - own);
    }

    /** The excursion that goes on, long enough or not; null if there is none. */
    Excursion present() {
        if (firstBad != null && (intermittent == null || isLongEnough(elapsed))) {
            return run(Now.NEVER);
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

    /** The one to go on with, of this and a judge that has read the record up to the same reading, as far back as it could. */
    Judge or(Judge replayed) {
        isDoubted = false;
        return replayed.firstBad == null || replayed.hasSeenStart || !covers(replayed.firstBad.time()) ? replayed : this;
    }

    /** The first of the good readings that have come since the last other one; null if there is none. */
    Sample firstGood() {
        return firstGood;
    }

    /** When {@link #firstGood} was measured, in steady time. */
    long goodSince() {
        return steady(goodFrom);
    }

    /** The steady time at which an alarm clears if readings stay good. */
    long clearsAt() {
        return steady(goodFrom + Math.max(rule.clearingMs(), intermittent == null ? 0 : intermittent.clearingMs()));
    }

    /** The last good reading of a recovery that has not lasted; null if there was none. */
    Sample beforeRelapse() {
        return beforeRelapse;
    }

    /** While an alarm is open, its worst value is kept across good readings. */
    void hasAlarm(boolean isOpen) {
        if (hasAlarm ? !isOpen : isOpen && present() == null) { // the worst of an earlier episode is not this alarm's
            worstOfAlarm = worst;
        }
        hasAlarm = isOpen;
        alarmSince = isOpen ? alarmSince : Now.NEVER;
    }

    void follow(Alarm open) {
        hasAlarm(true);
        alarmSince = alarmSince == Now.NEVER ? open.since() : alarmSince;
    }

    boolean hasAlarm() {
        return hasAlarm;
    }

    /** Whether it has seen all of that alarm, and holds nothing of one that it has replaced. */
    boolean covers(Alarm open) {
        return open.since() <= alarmSince && covers(open.evidence().from());
    }

    private boolean covers(long from) {
        return hasAlarm || present() != null && present().first().time() <= from;
    }

    double worstOfAlarm() {
        return worstOfAlarm;
    }

    /** The earliest steady time at which the newest reading can raise or clear an alarm. */
    long nextDecision() {
        if (hasAlarm) {
            return firstGood == null ? Now.NEVER : clearsAt();
        }
        return intermittent != null ? previous.heard() : firstBad == null ? Now.NEVER : steady(badFrom) + rule.forMs() + unknownMs;
    }

    /** Whether it holds nothing that the next reading could not tell. */
    boolean isIdle() {
        return firstBad == null && !hasAlarm && episode == null && rule.condition() instanceof Condition.Limits
                && (share == null || share.at(elapsed) == 0 && share.oldest() == null);
    }
}
