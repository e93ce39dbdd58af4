package sensornet.alarm;

/**
 * One moment on both clocks of this host, in milliseconds. Timers run on the steady clock, so that setting the wall clock moves none.
 *
 * @param steady never goes back; its zero means nothing
 * @param wall since 1970
 */
public record Now(long steady, long wall) {
    /** Long before any steady time, and far enough from overflow for sums. */
    static final long LONG_AGO = Long.MIN_VALUE / 4;

    /** The time, on any clock, of what is not going to happen. No sum may have it. */
    static final long NEVER = Long.MAX_VALUE;
    /** For rows of the past, whose steady time is their wall time. */
    static final Now SAME = new Now(0, 0);

    long toSteady(long wallTime) {
        return steady - (wall - wallTime);
    }

    long toWall(long steadyTime) {
        return wall - (steady - steadyTime);
    }
}
