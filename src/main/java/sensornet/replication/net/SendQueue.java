package sensornet.replication.net;

import java.util.ArrayDeque;
import java.util.List;

/**
 * Messages that wait for a receiver: first in, first out, bounded in bytes and in number (G10). Not thread-safe: the lock
 * of its owner guards it.
 */
final class SendQueue {
    private final ArrayDeque<Frame> frames = new ArrayDeque<>();
    private final SendSpace space;
    private long maxBytes;
    private int maxMessages;
    private long bytes;

    SendQueue(SendSpace space, long maxBytes, int maxMessages) {
        this.space = space;
        limit(maxBytes, maxMessages);
    }

    void limit(long newMaxBytes, int newMaxMessages) {
        maxBytes = newMaxBytes;
        maxMessages = newMaxMessages;
    }

    /** False if it is full. */
    boolean offer(Frame frame) {
        long size = frame.size();
        if (bytes + size > maxBytes || frames.size() >= maxMessages) {
            return false;
        }
        frames.add(frame);
        bytes += size;
        space.hold(frame);
        return true;
    }

    /**
     * Moves messages of about {@code limit} bytes, at least one, to {@code into}. They count in the {@link SendSpace}
     * until the caller has written and released them.
     *
     * @return their bytes
     */
    long drainTo(List<Frame> into, long limit) {
        long taken = 0;
        while (taken < limit && !frames.isEmpty()) {
            Frame frame = frames.poll();
            into.add(frame);
            taken += frame.size();
        }
        bytes -= taken;
        return taken;
    }

    boolean isEmpty() {
        return frames.isEmpty();
    }

    long bytes() {
        return bytes;
    }

    /** How many were dropped. */
    int clear() {
        int dropped = frames.size();
        frames.forEach(space::release);
        frames.clear();
        bytes = 0;
        return dropped;
    }
}
