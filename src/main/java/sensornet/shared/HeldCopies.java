package sensornet.shared;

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
 * The rule for a source that several hosts hear. Each host holds its copy of a message for one {@link #STEP_MS} for every receiver
 * ahead of it, and drops it if another host's equal row is committed. One row cancels one copy, and only a copy that was heard at
 * about the same time: a sensor may well send the same values again, and then perhaps only this host hears it.
 *
 * @param <T> a reading
 */
public final class HeldCopies<T> {
    /** Longer than receivers differ in hearing a message, plus the time of a commit. */
    public static final long STEP_MS = 1_000;
    /** How much later than the row's host this one may have heard the message. */
    static final long LATER_MS = 500;
    /** How much earlier. This includes the time of the commit. */
    static final long EARLIER_MS = 750;
    /** For the copies and for the unmatched rows, each; some 7,000 usual ones. */
    static final long MOST_BYTES = 2 << 20;
    private static final int ENTRY_BYTES = 250;

    /** A copy, or a row that has not cancelled one yet. Equal only to itself. */
    private final class Entry {
        final MessageKey key;
        final String timestamp;
        final long heard;
        final boolean punctual;
        /** Null for a row. */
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

    /** Entries in the order of their arrival, with an index. */
    private final class Entries {
        final Set<Entry> all = new LinkedHashSet<>();
        final Map<MessageKey, Deque<Entry>> equal = new HashMap<>();
        long bytes;

        void add(Entry entry) {
            all.add(entry);
            equal.computeIfAbsent(entry.key, f -> new ArrayDeque<>(1)).add(entry);
            bytes += entry.bytes();
        }

        boolean removeFirst(MessageKey key, Predicate<Entry> test) {
            Deque<Entry> some = equal.get(key);
            Entry found = some == null ? null : some.stream().filter(test).findFirst().orElse(null);
            if (found != null) {
                remove(found);
            }
            return found != null;
        }

        /** Removes the oldest entries while they were heard by that time, or while there are too many. */
        List<Entry> removeUpTo(long heard) {
            List<Entry> removed = new ArrayList<>();
            while (!all.isEmpty() && (oldest().heard <= heard || bytes > MOST_BYTES)) {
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
            Deque<Entry> some = equal.get(entry.key);
            some.remove(entry);
            if (some.isEmpty()) {
                equal.remove(entry.key);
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

    /** The members of the view that hear shared sources, by rank. A host that is not among them holds nothing. */
    public void receivers(List<String> ranked) {
        receivers = List.copyOf(ranked);
    }

    /** This host has heard a message. Call {@link #release} next. */
    public void heard(MessageKey key, String timestamp, T reading, long now) {
        Entry copy = new Entry(key, timestamp, now, true, reading);
        if (rows.removeFirst(key, row -> row.cancels(copy))) {
            cancelled++;
        } else {
            copies.add(copy);
        }
    }

    /**
     * A row is committed. One without a host cancels nothing, since it may be this host's own.
     *
     * @return whether it shows that another host has heard the sensor just now
     */
    public boolean committed(SeenRow seen, MessageKey key, long now) {
        if (seen.host().isEmpty() || seen.host().equals(self)) {
            return false;
        }
        long heard = now - hold(seen.host());
        Entry row = new Entry(key, seen.timestamp(), heard, delayedRows.judge(seen, heard), null);
        if (copies.removeFirst(key, row::cancels)) {
            cancelled++;
        } else if (now - heard <= LATER_MS) {
            rows.add(row);
        }
        rows.removeUpTo(now - LATER_MS - 1);
        return row.punctual;
    }

    /** The readings to submit now, oldest first. If too many are held, the oldest go early. */
    public List<T> release(long now) {
        return copies.removeUpTo(now - hold(self)).stream().map(copy -> copy.reading).toList();
    }

    /** When to call {@link #release} again; {@link Long#MAX_VALUE} if nothing is held. */
    public long due() {
        return copies.all.isEmpty() ? Long.MAX_VALUE : copies.oldest().heard + hold(self);
    }

    /** The peer is about to leave: from now on nothing is held. */
    public void stop() {
        stopping = true;
    }

    /** How many copies were dropped for another host's row. */
    public long cancelled() {
        return cancelled;
    }

    private long hold(String host) {
        return stopping && host.equals(self) ? 0 : STEP_MS * Math.max(0, receivers.indexOf(host));
    }
}
