package sensornet.replication.store.journal;

/**
 * Knows where some of the sequence numbers are in the journal file, and the running hash before each. Its size is bounded
 * for any history: when it is full, every second point is dropped and the distance between points doubles.
 */
final class SparseIndex {
    private static final int POINTS = 4096;
    private final long[] seqs = new long[POINTS];
    private final long[] offsets = new long[POINTS];
    private final long[] hashes = new long[POINTS];
    /** Where the first entry is, and the hash before it. */
    private final long start;
    private final long startHash;
    private int count;
    private long stride;

    /**
     * @param hash over everything before the first entry, which is at {@code start} or later
     * @param stride bytes from one point to the next, as long as there is room
     */
    SparseIndex(long start, long hash, int stride) {
        this.stride = stride;
        this.start = start;
        this.startHash = hash;
    }

    /**
     * Adds the record at {@code offset}, which starts with {@code seq}; {@code hash} is over everything before it. Call
     * it in ascending order.
     */
    void add(long seq, long offset, long hash) {
        if (count > 0 && offset - offsets[count - 1] < stride) {
            return;
        }
        if (count == POINTS) {
            count = POINTS / 2;
            stride *= 2;
            for (int i = 0; i < count; i++) {
                seqs[i] = seqs[2 * i];
                offsets[i] = offsets[2 * i];
                hashes[i] = hashes[2 * i];
            }
        }
        seqs[count] = seq;
        offsets[count] = offset;
        hashes[count] = hash;
        count++;
    }

    /** The last point at or before {@code seq}; -1 stands for the start. */
    int floor(long seq) {
        int low = 0;
        int high = count - 1;
        while (low <= high) {
            int mid = (low + high) >>> 1;
            if (seqs[mid] <= seq) {
                low = mid + 1;
            } else {
                high = mid - 1;
            }
        }
        return high;
    }

    long offset(int point) {
        return point < 0 ? start : offsets[point];
    }

    long hash(int point) {
        return point < 0 ? startHash : hashes[point];
    }

    /** The file was cut to {@code size} bytes. */
    void cut(long size) {
        while (count > 0 && offsets[count - 1] >= size) {
            count--;
        }
    }
}
