package sensornet.replication.net;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the bytes in all send queues of a peer together, and knows their limit (G10). A message that waits for several
 * receivers is one object and counts once. Any thread.
 */
final class SendSpace {
    /**
     * The queues may take one part in so many of the heap. A message on its way out may be in memory three times: as
     * objects, as a line, and in a write.
     */
    private static final int SHARE = 8;

    private final long max;
    private final AtomicLong used = new AtomicLong();

    SendSpace(long max) {
        this.max = max;
    }

    static SendSpace ofHeap() {
        return new SendSpace(Runtime.getRuntime().maxMemory() / SHARE);
    }

    void hold(Frame frame) {
        if (frame.heldOnceMore()) {
            used.addAndGet(frame.size());
        }
    }

    /** Once for each {@link #hold}. */
    void release(Frame frame) {
        if (frame.heldOnceLess()) {
            used.addAndGet(-frame.size());
        }
    }

    boolean isExceeded() {
        return used.get() > max;
    }

    long used() {
        return used.get();
    }
}
