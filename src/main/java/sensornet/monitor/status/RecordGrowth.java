package sensornet.monitor.status;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Forecasts the number of readings per day from sustained growth. Each time window is split into thirds, and the slowest third gives its
 * rate. A single burst, such as a merge or a file on standard input, is therefore ignored. Does no I/O. Not thread-safe.
 */
final class RecordGrowth {
    private static final int PARTS = 3;
    /** The shortest window detects a new surge, and the longest a device that uploads once a day. The highest rate is used. */
    private static final List<Duration> WINDOWS = List.of(Duration.ofMinutes(30), Duration.ofHours(6), Duration.ofHours(78));
    private static final Duration MIN_MEASURED = Duration.ofMinutes(PARTS);

    /** Maps cumulative nanoseconds to cumulative readings. Both exclude the intervals that {@link #add} ignores. */
    private final TreeMap<Long, Long> sums = new TreeMap<>(Map.of(0L, 0L));
    private DiskSpace.Held before = new DiskSpace.Held(false, 0, 0);
    private long beforeNanos;

    /** Adds a sample. The interval since the previous sample is ignored if the peer was catching up or importing at either end. */
    void add(DiskSpace.Held held, long nanos) {
        if (before.current() && held.current()) {
            sums.put(sums.lastKey() + nanos - beforeNanos, sums.lastEntry().getValue() + Math.max(0, held.last() - before.last()));
            sums.headMap(sums.lastKey() - WINDOWS.getLast().toNanos()).clear();
        }
        before = held;
        beforeNanos = nanos;
    }

    /** Returns the expected readings per day, or -1 until three minutes have been measured. */
    double perDay() {
        long known = sums.lastKey() - sums.firstKey();
        return known < MIN_MEASURED.toNanos() ? -1
                : WINDOWS.stream().mapToDouble(window -> slowestPart(Math.min(known, window.toNanos()) / PARTS)).max().orElseThrow();
    }

    private double slowestPart(long length) {
        double slowest = Double.MAX_VALUE;
        Map.Entry<Long, Long> end = sums.lastEntry();
        for (int part = 1; part <= PARTS && end.getKey() > sums.firstKey(); part++) {
            Map.Entry<Long, Long> start = nearest(Math.min(sums.lowerKey(end.getKey()), sums.lastKey() - part * length));
            double readings = end.getValue() - start.getValue();
            slowest = Math.min(slowest, readings * Duration.ofDays(1).toNanos() / (end.getKey() - start.getKey()));
            end = start;
        }
        return slowest;
    }

    private Map.Entry<Long, Long> nearest(long nanos) {
        return nanos - sums.floorKey(nanos) <= sums.ceilingKey(nanos) - nanos ? sums.floorEntry(nanos) : sums.ceilingEntry(nanos);
    }
}
