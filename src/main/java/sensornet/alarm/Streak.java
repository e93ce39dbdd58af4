package sensornet.alarm;

/** How one quantity of one sensor stands under one rule about its values: since when it is bad, or good again. */
final class Streak {
    /** Longer than any change of the watcher takes. */
    private static final long MISSED_MS = 2 * Spans.MINUTE;

    /**
     * Bad readings with no other between them.
     *
     * @param since steady time
     * @param end steady time; {@link Long#MAX_VALUE} while it goes on
     */
    record Excursion(Sample first, Sample last, double worst, long since, long end) {
    }

    final Rule rule;
    private Sample previous;
    private Sample firstBad;
    private long badSince;
    private boolean isSinceCertain;
    /** Whether a reading that is not bad is known before {@link #firstBad}. */
    private boolean hasSeenStart;
    /** The feed has skipped readings since {@link #firstBad}, and one of them may have been good. */
    private boolean mayHaveGap;
    private double worst = Double.NaN;
    private Sample firstGood;
    /** An excursion that was long enough, and ended before an alarm was seen for it: it was brief, or the watcher had just died. */
    private Excursion missed;
    private boolean hasAlarm;
    private double worstOfAlarm = Double.NaN;

    Streak(Rule rule) {
        this.rule = rule;
    }

    void take(Sample sample) {
        if (rule.condition() instanceof Condition.Limits limits) {
            if (limits.isBad(sample.value())) {
                firstGood = null;
                bad(sample, sample);
                worst = limits.worse(worst, sample.value());
                worstOfAlarm = limits.worse(hasAlarm || missed != null ? worstOfAlarm : worst, sample.value());
            } else {
                end(sample);
                firstGood = !limits.isGood(sample.value()) ? null : firstGood == null ? sample : firstGood;
            }
        } else if (previous != null && Double.compare(previous.value(), sample.value()) == 0) {
            bad(previous, sample);
        } else {
            end(sample);
            firstGood = previous == null ? null : sample;
        }
        previous = sample;
    }

    /** Until a live reading comes, only the distance between the sensor's own times can be trusted. */
    private void bad(Sample first, Sample sample) {
        if (firstBad == null) {
            firstBad = first;
            hasSeenStart = first == sample ? previous != null : firstGood != null;
            badSince = first.heard();
            isSinceCertain = first.isLive();
        }
        if (!isSinceCertain) {
            badSince = sample.heard() - Math.max(0, sample.time() - firstBad.time());
            isSinceCertain = sample.isLive();
        }
    }

    private void end(Sample sample) {
        if (firstBad != null && missed == null && !hasAlarm && !mayHaveGap && previous.isLive() && sample.isLive()
                && sample.heard() - badSince >= rule.forMs()) {
            missed = new Excursion(firstBad, previous, worst, badSince, Math.max(badSince, sample.heard()));
        }
        firstBad = null;
        mayHaveGap = false;
        worst = Double.NaN;
    }

    /** Call it before a reading that may not be the next one. */
    void skipped() {
        mayHaveGap = firstBad != null;
    }

    boolean mayHaveGap() {
        return mayHaveGap;
    }

    /** Takes the start of the present excursion from a streak that has read the record up to the same reading, if that found it. */
    void closeGap(Streak replayed) {
        mayHaveGap = false;
        if (replayed.firstBad != null && replayed.hasSeenStart && replayed.firstBad.time() > firstBad.time()) {
            firstBad = replayed.firstBad;
            badSince = replayed.badSince;
            worst = replayed.worst;
            worstOfAlarm = replayed.worst;
        }
    }

    /** Null unless the newest reading is bad. */
    Excursion present() {
        return firstBad == null ? null : new Excursion(firstBad, previous, worst, badSince, Long.MAX_VALUE);
    }

    /** Null if there is none. */
    Excursion missed(Now now) {
        if (missed != null && now.steady() - missed.end() > MISSED_MS) {
            missed = null;
        }
        return missed;
    }

    void dropMissed() {
        missed = null;
    }

    /** The first of the good readings that have come since the last other one; null if there is none. */
    Sample firstGood() {
        return firstGood;
    }

    /** When {@link #firstGood} was measured, in steady time. */
    long goodSince() {
        return firstGood.isLive() ? firstGood.heard() : previous.heard() - Math.max(0, previous.time() - firstGood.time());
    }

    /** While an alarm is open, its worst value is kept across good readings. */
    void hasAlarm(boolean isOpen) {
        if (hasAlarm && !isOpen) {
            worstOfAlarm = worst;
        }
        hasAlarm = isOpen;
        missed = isOpen ? null : missed;
    }

    /** Whether it has seen all of an alarm that began at that time of the sensor's clock. */
    boolean covers(long from) {
        return hasAlarm || firstBad != null && firstBad.time() <= from || missed != null && missed.first().time() <= from;
    }

    double worstOfAlarm() {
        return worstOfAlarm;
    }

    /** The earliest steady time at which the newest reading can lead to a decision. */
    long nextDecision() {
        if (missed != null) {
            return missed.end();
        }
        if (hasAlarm) {
            return firstGood == null ? Long.MAX_VALUE : goodSince() + rule.clearingMs();
        }
        return firstBad == null ? Long.MAX_VALUE : badSince + rule.forMs();
    }

    /** Whether it holds nothing that the next reading could not tell. */
    boolean isIdle() {
        return firstBad == null && missed == null && !hasAlarm && rule.condition() instanceof Condition.Limits;
    }
}
