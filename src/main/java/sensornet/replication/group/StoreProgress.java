package sensornet.replication.group;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * How far the disk has come with what it was given. Operations are counted: the ticket of one is how many had begun
 * with it, and it is done when the disk says that as many are done. Guarded by the GroupView monitor.
 */
final class StoreProgress {
    /** {@code stored <= begun}. */
    private long begun;
    private long stored;
    /** The journal is being read, for another peer. */
    private boolean reading;
    private long progressAt;
    private int pendingCuts;
    /** A journal that ends at {@code last} once {@code ticket} is done. */
    private record Append(long ticket, long last) {
    }

    private final Deque<Append> appends = new ArrayDeque<>();
    private long durableLast;

    StoreProgress(long recoveredLast) {
        durableLast = recoveredLast;
    }

    /** One more operation; returns its ticket. */
    long begun(long now) {
        workBegun(now);
        return ++begun;
    }

    private void workBegun(long now) {
        if (!hasWork()) {
            progressAt = now;
        }
    }

    private boolean hasWork() {
        return reading || stored < begun;
    }

    /** A read changes nothing, so it has no ticket. There is one at a time. */
    void readBegun(long now) {
        workBegun(now);
        reading = true;
    }

    void readDone(long now) {
        reading = false;
        progressAt = now;
    }

    long newestTicket() {
        return begun;
    }

    void appended(long ticket, long last) {
        appends.add(new Append(ticket, last));
    }

    void cutBegun() {
        pendingCuts++;
    }

    boolean cutting() {
        return pendingCuts > 0;
    }

    /** Appends from before the cut are no matter any more: nothing is appended while a cut is under way. */
    void cutDone(long last) {
        pendingCuts--;
        appends.clear();
        durableLast = last;
    }

    void onStored(long operations, long now) {
        stored = Math.max(stored, operations);
        progressAt = now;
        while (!appends.isEmpty() && appends.peek().ticket() <= stored) {
            durableLast = appends.poll().last();
        }
    }

    void onFlushed(long now) {
        progressAt = now;
    }

    boolean isStored(long ticket) {
        return stored >= ticket;
    }

    long durableLast() {
        return durableLast;
    }

    /** Milliseconds for which there has been work and none of it was done. */
    long standsStillFor(long now) {
        return hasWork() ? now - progressAt : 0;
    }
}
