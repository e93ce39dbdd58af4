package sensornet.monitor.alarm.rule;

/**
 * One moment on both clocks of this host, in milliseconds. Timers use the steady clock, so setting the wall clock does not affect them.
 *
 * @param steady the monotonic time, which has an arbitrary origin
 * @param wall the time since 1970
 */
public record Now(long steady, long wall) {
    /** A time earlier than any real steady time. Durations can be added to it or subtracted from it without overflow. */
    public static final long LONG_AGO = Long.MIN_VALUE / 4;

    /** The time, on any clock, of an event that will not happen. Do not add to it, because the sum would overflow. */
    public static final long NEVER = Long.MAX_VALUE;
    /** Makes steady time equal to wall time, for evaluating historical rows. */
    public static final Now SAME = new Now(0, 0);

    public long toSteady(long wallTime) {
        return steady - (wall - wallTime);
    }

    public long toWall(long steadyTime) {
        return wall - (steady - steadyTime);
    }
}
