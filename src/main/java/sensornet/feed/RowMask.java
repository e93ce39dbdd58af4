package sensornet.feed;

/** Identifies the rows that are still in a sensor's file but must be ignored, such as an undone import's. Not thread-safe. */
public interface RowMask {
    RowMask NONE = new RowMask() {
        @Override
        public boolean hides(long sequence, long millis) {
            return false;
        }

        @Override
        public int version() {
            return 0;
        }
    };

    /** Returns whether the row must be ignored. May read files, and throws {@code UncheckedIOException} if that fails. */
    boolean hides(long sequence, long millis);

    /** Returns a number that changes with the set of hidden rows, so that derived data is rebuilt. It is stable across restarts. */
    int version();
}
