package sensornet.sensor.shared;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import sensornet.base.BoundedMap;

/**
 * Deduplicates readings that a device posts to several hosts. As in {@link HeldCopies}, hosts wait according to their rank, and one
 * committed row cancels one equal copy. The waits are shorter, because the device is waiting for a response. The device might not post to
 * the next host until it has that response, so the time window for a copy is measured from the row's commit. Thread-safe.
 */
public final class PostedCopies {
    /** The hold time per rank. It exceeds the spread in arrival of simultaneous requests, plus the time for a commit. */
    static final long STEP_MS = 600;
    /** The longest expected time between one host's response and the device's request to the next host. */
    static final long NEXT_POST_MS = 2_000;
    /** Caps the hold time, in steps, so that even the last host can commit before the device times out. */
    private static final int MAX_STEPS = 4;
    private static final int MAX_SENSORS = 1_000;
    private static final int MAX_ROWS = 32;

    /** A recently committed row. Its key is null if the row must not cancel a copy. */
    private record Row(MessageKey key, long committed, long millis, boolean isPunctual) {
    }

    private final String self;
    /** The recently committed rows of each sensor, oldest first. */
    private final Map<String, List<Row>> rows = BoundedMap.of(MAX_SENSORS);
    private final DelayedRowDetector delayedRows = new DelayedRowDetector();
    private List<String> receivers = List.of();

    public PostedCopies(String self) {
        this.self = self;
    }

    /** Sets the view's members that receive shared sources, in rank order. */
    public synchronized void receivers(List<String> ranked) {
        receivers = List.copyOf(ranked);
    }

    /** Returns how long this host should hold a request before it calls {@link #tryToCancel}. */
    public synchronized long holdMs() {
        return hold(self);
    }

    /** Remembers a committed row. A row with an unknown host never cancels a copy, since it may be this host's own. */
    public synchronized void committed(SeenRow seen, MessageKey key, long now) {
        List<Row> newest = rows.computeIfAbsent(seen.sensor(), sensor -> new ArrayList<>());
        newest.removeIf(row -> now - row.committed > 2 * (NEXT_POST_MS + hold(self)));
        newest.add(new Row(seen.host().isEmpty() || seen.host().equals(self) ? null : key, now, seen.millis(),
                delayedRows.checkSteady(seen, now - hold(seen.host()))));
        if (newest.size() > MAX_ROWS) {
            newest.remove(0);
        }
    }

    /**
     * Returns whether the copy can be dropped because another host has recorded an equal row. Each row cancels at most one copy. A delayed
     * row only matches if its timestamp is close to the copy's.
     *
     * @param copy the posted reading, as the row that it would become
     * @param dedupMs the sensor's {@code dedup} period, or 0. It only applies to the newest row, as an older row would hide a changed value
     */
    public synchronized boolean tryToCancel(SeenRow copy, MessageKey key, long arrived, long dedupMs) {
        List<Row> newest = rows.getOrDefault(copy.sensor(), List.of());
        for (int i = 0; i < newest.size(); i++) {
            Row row = newest.get(i);
            long windowMs = Math.max(NEXT_POST_MS, i == newest.size() - 1 ? dedupMs : 0);
            if (key.equals(row.key) && isOfSameTime(row, copy, arrived, windowMs)) {
                newest.set(i, new Row(null, row.committed, row.millis, false));
                return true;
            }
        }
        return false;
    }

    /** @param windowMs how many milliseconds after the row's commit a copy may arrive and still match */
    private boolean isOfSameTime(Row row, SeenRow copy, long arrived, long windowMs) {
        if (arrived - row.committed > windowMs || row.committed - arrived > NEXT_POST_MS + hold(self)) {
            return false;
        }
        return row.isPunctual || Math.abs(copy.millis() - row.millis) <= windowMs + MAX_STEPS * STEP_MS;
    }

    private long hold(String host) {
        return STEP_MS * Math.min(MAX_STEPS, Math.max(0, receivers.indexOf(host)));
    }
}
