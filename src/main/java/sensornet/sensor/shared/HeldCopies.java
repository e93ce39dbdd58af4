package sensornet.sensor.shared;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Deduplicates messages that several hosts receive. Each host holds its copy for one {@link #STEP_MS} per receiver ranked ahead of it, and
 * drops the copy if another host's equal row is committed. One row cancels one copy, and only a copy received at about the same time,
 * because a sensor may repeat its values in a message that only this host receives. Times are steady milliseconds. Not thread-safe.
 *
 * @param <T> the type of a reading
 */
public final class HeldCopies<T> {
    /** The hold time per rank. It exceeds the spread of a message's arrival times at the hosts, plus the time for a commit. */
    public static final long STEP_MS = 1_000;
    /** How much later than a row's host this host may receive the same message. */
    static final long LATER_MS = 500;
    /** How much earlier than a row's host this host may receive the same message, including the time for the commit. */
    static final long EARLIER_MS = 750;
    /** The memory limit for held copies, and separately for unmatched rows. It allows about 7,000 typical entries. */
    static final long MAX_BYTES = 2 << 20;
    private static final int ENTRY_BYTES = 250;

    /** A copy that this host holds, or another host's row that has not cancelled a copy yet. Compared by identity. */
    private final class Entry {
        final MessageKey key;
        final String timestamp;
        final long heard;
        final boolean punctual;
        /** The held reading, or null if this entry is another host's row. */
        final T reading;

        Entry(MessageKey key, String timestamp, long heard, boolean punctual, T reading) {
            this.key = key;
            this.timestamp = timestamp;
            this.heard = heard;
            this.punctual = punctual;
            this.reading = reading;
        }

        boolean cancels(Entry copy) {
            return copy.heard - heard <= LATER_MS && heard - copy.heard <= EARLIER_MS && (punctual || timestamp.equals(copy.timestamp));
        }

        long bytes() {
            return ENTRY_BYTES + 2L * key.text().length();
        }
    }

    /** Entries in order of arrival, indexed by message key. */
    private final class Entries {
        final Set<Entry> all = new LinkedHashSet<>();
        final Map<MessageKey, Deque<Entry>> byKey = new HashMap<>();
        long bytes;

        void add(Entry entry) {
            all.add(entry);
            byKey.computeIfAbsent(entry.key, f -> new ArrayDeque<>(1)).add(entry);
            bytes += entry.bytes();
        }

        boolean removeFirst(MessageKey key, Predicate<Entry> test) {
            Deque<Entry> sameKey = byKey.get(key);
            Entry found = sameKey == null ? null : sameKey.stream().filter(test).findFirst().orElse(null);
            if (found != null) {
                remove(found);
            }
            return found != null;
        }

        /** Removes and returns the oldest entries received at or before {@code heard}, and more if the memory limit is exceeded. */
        List<Entry> removeUpTo(long heard) {
            List<Entry> removed = new ArrayList<>();
            while (!all.isEmpty() && (oldest().heard <= heard || bytes > MAX_BYTES)) {
                removed.add(oldest());
                remove(oldest());
            }
            return removed;
        }

        Entry oldest() {
            return all.iterator().next();
        }

        private void remove(Entry entry) {
            all.remove(entry);
            Deque<Entry> sameKey = byKey.get(entry.key);
            sameKey.remove(entry);
            if (sameKey.isEmpty()) {
                byKey.remove(entry.key);
            }
            bytes -= entry.bytes();
        }
    }

    private final String self;
    private final Entries copies = new Entries();
    private final Entries rows = new Entries();
    private final DelayedRowDetector delayedRows = new DelayedRowDetector();
    private List<String> receivers = List.of();
    private boolean stopping;
    private long cancelled;

    public HeldCopies(String self) {
        this.self = self;
    }

    /** Sets the view's members that receive shared sources, in rank order. A host that is not listed submits without delay. */
    public void receivers(List<String> ranked) {
        receivers = List.copyOf(ranked);
    }

    /** Holds a message that this host received, unless another host's row already covers it. Call {@link #release} next. */
    public void heard(MessageKey key, String timestamp, T reading, long now) {
        Entry copy = new Entry(key, timestamp, now, true, reading);
        if (rows.removeFirst(key, row -> row.cancels(copy))) {
            cancelled++;
        } else {
            copies.add(copy);
        }
    }

    /**
     * Matches a committed row against the held copies. A row with an unknown host is ignored, since it may be this host's own.
     *
     * @return whether the row shows that another host has just received the sensor
     */
    public boolean committed(SeenRow seen, MessageKey key, long now) {
        if (seen.host().isEmpty() || seen.host().equals(self)) {
            return false;
        }
        long heard = now - hold(seen.host());
        Entry row = new Entry(key, seen.timestamp(), heard, delayedRows.checkPunctual(seen, heard), null);
        if (copies.removeFirst(key, row::cancels)) {
            cancelled++;
        } else if (now - heard <= LATER_MS) {
            rows.add(row);
        }
        rows.removeUpTo(now - LATER_MS - 1);
        return row.punctual;
    }

    /** Removes and returns the readings to submit now, oldest first. Above the memory limit, the oldest are released early. */
    public List<T> release(long now) {
        return copies.removeUpTo(now - hold(self)).stream().map(copy -> copy.reading).toList();
    }

    /** Returns the steady time at which to call {@link #release} again, or {@link Long#MAX_VALUE} if nothing is held. */
    public long due() {
        return copies.all.isEmpty() ? Long.MAX_VALUE : copies.oldest().heard + hold(self);
    }

    /** Makes {@link #release} return all copies without delay, because the peer is shutting down. */
    public void stop() {
        stopping = true;
    }

    /** Returns the number of copies dropped because another host had recorded the same message. */
    public long cancelled() {
        return cancelled;
    }

    private long hold(String host) {
        return stopping && host.equals(self) ? 0 : STEP_MS * Math.max(0, receivers.indexOf(host));
    }
}
