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
 * Counts the sensors of the record, and gives new ones a place while there is room. The directory is read only when a new id
 * comes, so an idle peer does nothing.
 *
 * <p>Each host decides alone, and learns of the others' new sensors only when their files appear. So a host may have only a
 * twentieth of the limit on its way at a time, and a thousandth before it has caught up. That bounds how far hosts that add
 * sensors in the same moment can overshoot together. Thread-safe.
 */
final class Admissions {
    /** An admitted id that has no file after this long has expired meanwhile. */
    static final long PENDING_NANOS = 10_000_000_000L;

    private static final Logger LOG = LoggerFactory.getLogger(Admissions.class);
    private static final int WINDOW_DIVISOR = 20;
    private static final int JOINING_WINDOW_DIVISOR = 1000;
    /** So many new sensors go on measuring without a group, however small the limit is. */
    private static final int LEAST_STALLED_WINDOW = 100;
    /** The pause after reading the directory is so many times as long as that took. */
    private static final int PAUSE_FACTOR = 10;
    private static final long LEAST_PAUSE_NANOS = 5_000_000;

    enum Verdict {
        ADMITTED, FULL,
        /** Ask again when the group has recorded the ids that are on their way. */
        WAIT
    }

    private final RecordedIds record;
    private final int max;
    private final BooleanSupplier caughtUp;
    private final LongSupplier nanos;
    private final RateLimitedLog log = new RateLimitedLog(LOG);
    private Set<String> recorded = new HashSet<>();
    /** Admitted ids whose file was not seen yet, with the time of their admission. */
    private final Map<String, Long> pending = new HashMap<>();
    /** Whether the peer had caught up when the directory was read. */
    private boolean isCurrent;
    /** Whether a wait was in vain. Until the group works, only a flood of new ids waits again. */
    private boolean isStalled;
    private long nextListing;
    private final AtomicInteger generation = new AtomicInteger();

    Admissions(RecordedIds record, int max, BooleanSupplier caughtUp, LongSupplier nanos) {
        this.record = record;
        this.max = max;
        this.caughtUp = caughtUp;
        this.nanos = nanos;
        this.nextListing = nanos.getAsLong();
    }

    /** @param mayWait false if the answer has to come from what is known now */
    synchronized Verdict admit(String id, boolean mayWait) {
        if (recorded.contains(id) || pending.containsKey(id)) {
            return Verdict.ADMITTED;
        }
        listIfDue();
        if (record.has(id)) { // perhaps another host has just added it
            recorded.add(id);
            return Verdict.ADMITTED;
        }
        boolean isFull = recorded.size() + pending.size() >= max;
        int window = isCurrent ? Math.max(1, max / WINDOW_DIVISOR) : max / JOINING_WINDOW_DIVISOR;
        // Full, but behind the group: the id may be one that the group has and this host has not fetched yet.
        if (mayWait && !isStalled && (isFull ? !isCurrent : pending.size() >= window)) {
            return Verdict.WAIT;
        }
        if (isFull) {
            return Verdict.FULL;
        }
        if (mayWait && !isCurrent && pending.size() >= Math.max(LEAST_STALLED_WINDOW, max / WINDOW_DIVISOR)) {
            return Verdict.WAIT; // a long join must not double the record
        }
        pending.put(id, nanos.getAsLong());
        return Verdict.ADMITTED;
    }

    /** The group has not answered for long. Sensors must go on measuring into the outbox meanwhile. */
    synchronized void stalled() {
        isStalled = true;
    }

    /** Changes whenever an id loses its place, so that callers who cache admissions know when to forget them. */
    int generation() {
        return generation.get();
    }

    private void listIfDue() {
        long start = nanos.getAsLong();
        if (start - nextListing < 0) {
            return;
        }
        boolean current = caughtUp.getAsBoolean(); // before the listing, which then has all that this promises
        Set<String> before = recorded;
        try {
            recorded = record.list();
        } catch (IOException e) {
            log.warn("list", "The sensors in " + record.directory() + " cannot be counted for --max-sensors: " + e);
        }
        isCurrent = current;
        pending.keySet().removeIf(recorded::contains);
        boolean expired = pending.values().removeIf(admitted -> current && start - admitted > PENDING_NANOS);
        if (expired || !recorded.containsAll(before)) {
            generation.incrementAndGet();
        }
        isStalled = isStalled && (!current || !pending.isEmpty());
        long end = nanos.getAsLong();
        nextListing = end + Math.max(LEAST_PAUSE_NANOS, PAUSE_FACTOR * (end - start));
    }
}
