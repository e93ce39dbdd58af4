package sensornet.monitor.alarm.judge;

import sensornet.domain.series.SilenceLimit;
import sensornet.monitor.alarm.rule.Alarm;
import sensornet.monitor.alarm.rule.Now;
import sensornet.monitor.alarm.rule.Rule;

/**
 * A period in which a value is beyond a limit, or stuck. It breaks the rule if it lasts long enough. Times are on this host's steady clock:
 * see {@link Now}.
 *
 * @param last the last bad sample
 * @param end the end time, or {@link Now#NEVER} while the excursion continues
 * @param neededMs how long the excursion must last, within the rule's hours, to break the rule
 * @param isIntermittent whether the excursion also contains good readings
 */
public record Excursion(Sample first, Sample last, double worst, long since, long end, long neededMs, boolean isIntermittent) {
    /**
     * Returns when this excursion breaks the rule if it continues, or {@link Now#NEVER} if the rule's {@code during} hours never last for
     * {@code neededMs} without a break.
     */
    public long due(Rule rule, Now now) {
        return rule.due(since, neededMs, now);
    }

    /**
     * Returns the steady time from which this excursion may be reported. Rows that arrive late may have a gap after the last bad value. If
     * the excursion is long enough only when that gap is counted, the report waits for up to the rule's delay, because the missing rows may
     * still arrive and show a recovery.
     *
     * @param gapEnd the steady time at which the gap after the last bad value ends
     * @param paceMs the shortest pause that counts as a gap
     */
    public long reportableFrom(Rule rule, long gapEnd, long arrived, long paceMs) {
        boolean dependsOnGap = last.heard() - since < neededMs && gapEnd - last.heard() >= paceMs;
        return dependsOnGap ? arrived + Math.min(rule.forMs(), SilenceLimit.LONG_MS) : Now.LONG_AGO;
    }

    public Excursion endingAt(long time) {
        return new Excursion(first, last, worst, since, time, neededMs, isIntermittent);
    }

    public Alarm.Evidence evidence() {
        return new Alarm.Evidence(last.value(), worst, first.time(), last.mark());
    }
}
