package sensornet.monitor.alarm;

import java.time.Instant;

/** One complaint of the {@link WeekJudge}. */
record WeekFault(Label label, String sensor, long time, String detail) {
    enum Label {
        /** A5. */
        THAW_UNTOLD,
        /** A5, for rows that arrived after the rule of their moment was edited. */
        OLD_RULE_FORGOTTEN,
        /** A6. */
        SILENCE_UNTOLD,
        /** A6: the silence limit is above four hours. */
        SILENCE_LIMIT_UNBOUNDED,
        /** A6: the silence limit is above sixty of the sensor's intervals. */
        SILENCE_LIMIT_LONG,
        /** A7: it got worse than what was acknowledged. */
        WORSE_THAN_ACKNOWLEDGED,
        /** It got worse than the last message said, and stayed so. */
        WORSE_UNTOLD,
        /** Late rows are worse than all that was said of their time. */
        LATE_WORSE_UNTOLD,
        /** A7: an acknowledgement has outlived a recovery. */
        RELAPSE_UNTOLD,
        /** A8. */
        FALSE_ALL_CLEAR,
        /** A8: an alarm ends without one, although all is well. */
        NO_ALL_CLEAR,
        /** A8. */
        NEVER_ENDS,
        FALSE_ALARM,
        /** A silence rings before the device has missed two of its reports. */
        FALSE_SILENCE,
        /** A false alarm of a limit, for a device whose clock is off: a defrost rings, or a thaw before its time. */
        RINGS_TOO_EARLY,
        TOLD_TWICE,
        WRONG_VALUE,
        WRONG_LENGTH,
        WRONG_WORST,
        /** The judge finds no figures in a message, so its wording has changed and nothing was checked. */
        UNREADABLE
    }

    @Override
    public String toString() {
        return label + " (" + sensor + ", " + Instant.ofEpochMilli(time) + ") " + detail;
    }
}
