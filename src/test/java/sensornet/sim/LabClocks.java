package sensornet.sim;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The errors of the wall clocks in a {@link Lab}. A clock stops and is set forward, so it never shows the same time twice. */
final class LabClocks {
    private final long wallAtZero;
    /** For each host's id, how far its clock has been behind, by the time that the clock showed when that began. */
    private final Map<String, NavigableMap<Long, Long>> lags = new HashMap<>();

    LabClocks(long wallAtZero) {
        this.wallAtZero = wallAtZero;
    }

    void setLag(String host, long lagMs, long now) {
        // A reading that was taken in this very millisecond still has the previous lag.
        lagsOf(host).put(wallAtZero + now - lagMs + 1, lagMs);
    }

    /** Returns the simulation's time at which the host's clock showed that wall time. */
    long trueTime(String host, long wall) {
        return wall - wallAtZero + lagsOf(host).floorEntry(wall).getValue();
    }

    private NavigableMap<Long, Long> lagsOf(String host) {
        return lags.computeIfAbsent(host, any -> new TreeMap<>(Map.of(0L, 0L)));
    }
}
