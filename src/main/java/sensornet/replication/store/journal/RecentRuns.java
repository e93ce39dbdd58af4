package sensornet.replication.store.journal;

import java.util.Arrays;
import sensornet.model.Entries;

/** The newest runs of the journal in memory, so that CSV rows and the tail need not be read from the file. */
final class RecentRuns {
    private static final long MAX_BYTES = Math.min(8L * 1024 * 1024, Runtime.getRuntime().maxMemory() / 16);
    /**
     * Single readings are many small objects that live for seconds. The garbage collector copies them, and everybody
     * waits meanwhile. The rows of a batch are written right after it, and a batch has no more runs than this.
     */
    private static final int MAX_RUNS = 4_096;
    /**
     * A catch-up commits a chunk of up to 8,192 runs only at its end, and further chunks arrive before its rows are written. The limit is
     * one less than a power of two, so that the ring does not double for the run that exceeds it.
     */
    private static final int MAX_FETCHED_RUNS = 65_535;
    /** About how many bytes a run takes beside its payloads. */
    private static final int OVERHEAD = 80;
    /** A ring; its length is a power of two. */
    private Entries[] ring = new Entries[64];
    private int head;
    private int size;
    private long bytes;

    /** @param fetched whether the run comes from a catch-up */
    void add(Entries e, boolean fetched) {
        if (size == ring.length) {
            Entries[] larger = new Entries[size * 2];
            for (int i = 0; i < size; i++) {
                larger[i] = get(i);
            }
            ring = larger;
            head = 0;
        }
        ring[head + size++ & ring.length - 1] = e;
        bytes += e.run().size() + OVERHEAD;
        int most = fetched ? MAX_FETCHED_RUNS : MAX_RUNS;
        while ((bytes > MAX_BYTES || size > most) && size > 1) {
            dropOldest();
        }
    }

    /** Drops the runs up to {@code upTo} that exceed the usual limit, so that an idle peer does not keep them after a catch-up. */
    void release(long upTo) {
        while (size > MAX_RUNS && get(0).last() <= upTo) {
            dropOldest();
        }
    }

    private void dropOldest() {
        bytes -= get(0).run().size() + OVERHEAD;
        ring[head] = null;
        head = head + 1 & ring.length - 1;
        size--;
    }

    int size() {
        return size;
    }

    Entries get(int i) {
        return ring[head + i & ring.length - 1];
    }

    /** The index of the run that holds {@code seq}, or -1 if that is not in memory. */
    int indexOf(long seq) {
        if (size == 0 || seq < get(0).first() || seq > get(size - 1).last()) {
            return -1;
        }
        int low = 0;
        int high = size - 1;
        while (low < high) {
            int mid = (low + high + 1) >>> 1;
            if (get(mid).first() <= seq) {
                low = mid;
            } else {
                high = mid - 1;
            }
        }
        return low;
    }

    /** Forgets everything. After a cut the file is read instead. */
    void clear() {
        Arrays.fill(ring, null);
        head = 0;
        size = 0;
        bytes = 0;
    }
}
