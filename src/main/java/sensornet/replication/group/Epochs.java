package sensornet.replication.group;

/**
 * The highest epoch seen anywhere; the next view id is above it. An absurdly high epoch would use up the range and end all
 * elections (F30), and so would many leaps. So a leap is followed only once a second, and a long one in parts. That way the end of
 * the range is months away, and a peer can still catch up with a group whose epoch was pushed up.
 *
 * <p>See "Safety rules" in docs/internals/protocol.md.
 */
final class Epochs {
    /** The epoch goes up at once by this much, and by no more than the second in a second. */
    private static final long STEP = 1_000;
    private static final long LEAP = 1L << 32;
    private static final long LEAP_EVERY_MS = 1_000;

    private final Effects effects;
    private long highest;
    private long leapAt = Long.MIN_VALUE;

    Epochs(long highest, Effects effects) {
        this.highest = highest;
        this.effects = effects;
    }

    long highest() {
        return highest;
    }

    /** Takes note of an epoch of this peer's own. */
    void reach(long epoch) {
        highest = Math.max(highest, epoch);
    }

    /**
     * Takes note of an epoch that another peer told.
     *
     * @return false if the number was not reached: what it came with is not to be believed yet
     */
    boolean raise(long epoch, long now) {
        if (epoch - highest > STEP) {
            if (now < leapAt) {
                effects.count("absurd_epoch");
                return false;
            }
            leapAt = now + LEAP_EVERY_MS;
            if (epoch - highest > LEAP) {
                effects.count("absurd_epoch");
                highest += LEAP;
                return false;
            }
        }
        reach(epoch);
        return true;
    }
}
