package sensornet.alarm;

import sensornet.internal.series.SilenceLimit;

/**
 * A time in which a value is beyond a limit, or stuck. It breaks the rule if it lasts for long enough. Times are on this host's steady
 * clock: see {@link Now}.
 *
 * @param last the last bad one
 * @param end {@link Now#NEVER} while it goes on
 * @param neededMs how long it must last within the rule's hours
 * @param isIntermittent good readings are among them
 */
record Excursion(Sample first, Sample last, double worst, long since, long end, long neededMs, boolean isIntermittent) {
    /** When it first breaks the rule, if it lasts; {@link Now#NEVER} if the rule's hours are too short. */
    long due(Rule rule, Now now) {
        return rule.due(since, neededMs, now);
    }

    /**
     * The steady time from which it may be told. If it is long enough only because its last value stands for a hole in late rows, the
     * rest of those rows may be on their way. They get the time of the rule to come.
     *
     * @param holeEnd the steady time at which the hole after its last value ends
     * @param paceMs no pause that is shorter is a hole
     */
    long believedFrom(Rule rule, long holeEnd, long arrived, long paceMs) {
        boolean restsOnHole = last.heard() - since < neededMs && holeEnd - last.heard() >= paceMs;
        return restsOnHole ? arrived + Math.min(rule.forMs(), SilenceLimit.LONG_MS) : Now.LONG_AGO;
    }

    Excursion endingAt(long time) {
        return new Excursion(first, last, worst, since, time, neededMs, isIntermittent);
    }

    Alarm.Evidence evidence() {
        return new Alarm.Evidence(last.value(), worst, first.time(), last.mark());
    }
}
