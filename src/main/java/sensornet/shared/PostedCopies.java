package sensornet.shared;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import sensornet.base.BoundedMap;
import sensornet.base.Internal;

/**
 * The rule for devices that post to several hosts. As in {@link HeldCopies}, hosts take turns by rank, and one committed row cancels one
 * equal copy. But a device waits for its answer. So the turns are shorter, and the next copy may be sent only after the row is
 * committed: that moment counts, and not when the row's host heard it. Any thread.
 */
@Internal
public final class PostedCopies {
    /** Longer than requests that were sent at once differ in their arrival, plus the time of a commit. */
    static final long STEP_MS = 600;
    /** How long a device may take from one host's answer to its request at the next. */
    static final long NEXT_POST_MS = 2_000;
    /** The last turn must leave time for a commit before a device gives up. */
    private static final int LAST_TURN = 4;
    private static final int MOST_SENSORS = 1_000;
    private static final int MOST_ROWS = 32;

    /** @param key null if it cancels nothing */
    private record Row(MessageKey key, long committed, long millis, boolean isPunctual) {
    }

    private final String self;
    /** The newest of each sensor, oldest first. */
    private final Map<String, List<Row>> rows = BoundedMap.of(MOST_SENSORS);
    private final DelayedRowDetector delayedRows = new DelayedRowDetector();
    private List<String> receivers = List.of();

    public PostedCopies(String self) {
        this.self = self;
    }

    /** See {@link HeldCopies#receivers}. */
    public synchronized void receivers(List<String> ranked) {
        receivers = List.copyOf(ranked);
    }

    /** How long a request waits here before {@link #tryToCancel} is called. */
    public synchronized long holdMs() {
        return hold(self);
    }

    /** A row without a host cancels nothing, since it may be this host's own. */
    public synchronized void committed(SeenRow seen, MessageKey key, long now) {
        List<Row> newest = rows.computeIfAbsent(seen.sensor(), sensor -> new ArrayList<>());
        newest.removeIf(row -> now - row.committed > 2 * (NEXT_POST_MS + hold(self)));
        newest.add(new Row(seen.host().isEmpty() || seen.host().equals(self) ? null : key, now, seen.millis(),
                delayedRows.judge(seen, now - hold(seen.host()))));
        if (newest.size() > MOST_ROWS) {
            newest.remove(0);
        }
    }

    /**
     * Cancels this copy if another host's row stands for it, and uses that row up, so that the row cancels no second copy. A row that was
     * delayed stands for no copy. Returns whether the copy was cancelled.
     *
     * @param copy as the row that it would become
     * @param dedupMs the sensor's {@code dedup}, or 0. For so long its newest row counts: an older one would hide a change of the value
     */
    public synchronized boolean tryToCancel(SeenRow copy, MessageKey key, long arrived, long dedupMs) {
        List<Row> newest = rows.getOrDefault(copy.sensor(), List.of());
        for (int i = 0; i < newest.size(); i++) {
            Row row = newest.get(i);
            long before = Math.max(NEXT_POST_MS, i == newest.size() - 1 ? dedupMs : 0);
            if (key.equals(row.key) && isOfSameTime(row, copy, arrived, before)) {
                newest.set(i, new Row(null, row.committed, row.millis, false));
                return true;
            }
        }
        return false;
    }

    /** @param before for so many milliseconds after its commit, a row stands for a copy that arrives */
    private boolean isOfSameTime(Row row, SeenRow copy, long arrived, long before) {
        if (arrived - row.committed > before || row.committed - arrived > NEXT_POST_MS + hold(self)) {
            return false;
        }
        return row.isPunctual || Math.abs(copy.millis() - row.millis) <= before + LAST_TURN * STEP_MS;
    }

    private long hold(String host) {
        return STEP_MS * Math.min(LAST_TURN, Math.max(0, receivers.indexOf(host)));
    }
}
