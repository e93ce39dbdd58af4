package sensornet.sensor.limit;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.RateLimitedLog;
import sensornet.sensor.source.RecordedIds;

/**
 * Counts the recorded sensors, and admits new ids up to {@code --max-sensors}. The data directory is listed only when an unknown id
 * arrives, so an idle peer does no work.
 *
 * <p>Each host decides alone, and learns of other hosts' new sensors only when their files appear. A host therefore normally allows only
 * 1/20 of the limit to be pending (admitted, but without a file), and 1/1000 until it has caught up with the group. This bounds the
 * overshoot when several hosts add sensors at once. Thread-safe.
 */
final class Admissions {
    /** If an admitted id has no file after this time, its readings are assumed to have expired and its slot is freed. */
    static final long PENDING_NANOS = 10_000_000_000L;

    private static final Logger LOG = LoggerFactory.getLogger(Admissions.class);
    private static final int WINDOW_DIVISOR = 20;
    private static final int JOINING_WINDOW_DIVISOR = 1000;
    /** After a wait for the group has timed out, at least this many new ids may be pending before a source blocks again. */
    private static final int MIN_STALLED_WINDOW = 100;
    /** The pause between directory listings, as a multiple of the time that the last listing took. */
    private static final int PAUSE_FACTOR = 10;
    private static final long MIN_PAUSE_NANOS = 5_000_000;

    enum Verdict {
        ADMITTED, FULL,
        /** The caller should retry once the pending ids are recorded or the peer has caught up. */
        WAIT
    }

    private final RecordedIds onDisk;
    private final int max;
    private final BooleanSupplier caughtUp;
    private final LongSupplier nanos;
    private final RateLimitedLog log = new RateLimitedLog(LOG);
    private Set<String> recorded = new HashSet<>();
    /** Admitted ids whose file was not seen yet, with the time of their admission. */
    private final Map<String, Long> pending = new HashMap<>();
    /** Whether the peer had caught up when the directory was read. */
    private boolean isCurrent;
    /** Whether a wait for the group has timed out. Until the group responds, new ids wait only if very many are pending. */
    private boolean isStalled;
    private long nextListing;
    private final AtomicInteger generation = new AtomicInteger();

    Admissions(RecordedIds onDisk, int max, BooleanSupplier caughtUp, LongSupplier nanos) {
        this.onDisk = onDisk;
        this.max = max;
        this.caughtUp = caughtUp;
        this.nanos = nanos;
        this.nextListing = nanos.getAsLong();
    }

    /** Decides whether the id may be recorded. If {@code mayWait} is false, the result is never {@link Verdict#WAIT}. */
    synchronized Verdict admit(String id, boolean mayWait) {
        if (recorded.contains(id) || pending.containsKey(id)) {
            return Verdict.ADMITTED;
        }
        listIfDue();
        if (onDisk.has(id)) { // Another host may have added the id since the last listing.
            recorded.add(id);
            return Verdict.ADMITTED;
        }
        boolean isFull = recorded.size() + pending.size() >= max;
        int window = isCurrent ? Math.max(1, max / WINDOW_DIVISOR) : max / JOINING_WINDOW_DIVISOR;
        // If the limit is reached but this host is behind, wait: the group may have this id in rows that are not fetched yet.
        if (mayWait && !isStalled && (isFull ? !isCurrent : pending.size() >= window)) {
            return Verdict.WAIT;
        }
        if (isFull) {
            return Verdict.FULL;
        }
        if (mayWait && !isCurrent && pending.size() >= Math.max(MIN_STALLED_WINDOW, max / WINDOW_DIVISOR)) {
            return Verdict.WAIT; // Without this wait, a host that is slow to join could double the group's number of sensors.
        }
        pending.put(id, nanos.getAsLong());
        return Verdict.ADMITTED;
    }

    /** Notes that a wait for the group timed out, so that new sensors can keep writing to the outbox without waiting. */
    synchronized void stalled() {
        isStalled = true;
    }

    /** Returns a counter that changes whenever an id loses its admission, so that callers can invalidate their caches. */
    int generation() {
        return generation.get();
    }

    private void listIfDue() {
        long start = nanos.getAsLong();
        if (start - nextListing < 0) {
            return;
        }
        boolean current = caughtUp.getAsBoolean(); // Check this first, so that "caught up" also holds for the listing below.
        Set<String> before = recorded;
        try {
            recorded = onDisk.list();
        } catch (IOException e) {
            log.warn("list", "The sensors in " + onDisk.directory() + " cannot be counted for --max-sensors: " + e);
        }
        isCurrent = current;
        pending.keySet().removeIf(recorded::contains);
        boolean expired = pending.values().removeIf(admitted -> current && start - admitted > PENDING_NANOS);
        if (expired || !recorded.containsAll(before)) {
            generation.incrementAndGet();
        }
        isStalled = isStalled && (!current || !pending.isEmpty());
        long end = nanos.getAsLong();
        nextListing = end + Math.max(MIN_PAUSE_NANOS, PAUSE_FACTOR * (end - start));
    }
}
