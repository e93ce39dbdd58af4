package sensornet.replication.store;

import sensornet.replication.journal.StoreOp;

/**
 * Tells when the store may do the next piece of {@link Store#tidy}. Without rests, compressing a file takes hundreds of pieces in a row,
 * and a reading waits for one at each step of its way. Not thread-safe; times are monotonic nanoseconds.
 */
final class TidyPace {
    /** A rest is so many times as long as the piece before it. */
    private static final int REST = 4;
    /**
     * A rest ends when the journal has grown by so much since that piece began: a quarter of what a piece deals with. Otherwise a
     * slow disk would never catch up with a fast stream.
     */
    static final int GROWTH_BYTES = 16 * 1024;
    /** About so many bytes of the journal come with each run: its header and a commit mark. */
    static final int OVERHEAD = 80;

    private long until;
    private long grown;

    TidyPace(long now) {
        until = now;
    }

    void onOffered(StoreOp op) {
        if (op instanceof StoreOp.Append append) {
            grown += append.entries().run().size() + OVERHEAD;
        }
    }

    /** Whether the next piece may begin. If so, the rest is over. */
    boolean begin(long now) {
        if (nanosLeft(now) > 0) {
            return false;
        }
        until = now;
        grown = 0;
        return true;
    }

    /** Call it after a piece for which something had to wait. */
    void rest(long now) {
        until = now + REST * (now - until);
    }

    /** Of the present rest; 0 if there is none. */
    long nanosLeft(long now) {
        return grown >= GROWTH_BYTES ? 0 : Math.max(0, until - now);
    }
}
