package sensornet.store.retention;

import java.io.IOException;
import java.util.function.LongSupplier;
import sensornet.journal.StoreEvents;
import sensornet.journal.StoreOp;
import sensornet.store.csv.Row;
import sensornet.store.log.Journal;

/**
 * Finds the entries that are too old by this host's clock: see {@link StoreOp.Age}. It reads a piece of the journal at a
 * time, and remembers where it was. So each entry is read about once, however often somebody asks.
 */
public final class AgeSearch {
    private static final int LAST = 10_000;

    private final Journal journal;
    private final LongSupplier clock;
    private final ClockLeap leap;
    /** Who is waiting for the answer; null if nobody is. */
    private StoreEvents asker;
    private long now;
    private long limit = Long.MAX_VALUE;
    /** The next entry to look at. Of those before it, {@link #old} is the last one that is too old. */
    private long next = 1;
    private long old;
    /** The answer holds as long as the limit is not below the newest of the old ones, and no far time of the future has come near. */
    private long newestOld = Long.MIN_VALUE;
    private long earliestFuture = Long.MAX_VALUE;
    /** A time beyond this says nothing: a clock was wrong. A nearer one may come from a time zone, and its reading is young. */
    private long horizon;
    private boolean found;
    private boolean trusted;
    private long answered = Long.MAX_VALUE;

    /** @param clock milliseconds since 1970, as this host has them */
    public AgeSearch(Journal journal, LongSupplier clock, ClockLeap leap) {
        this.leap = leap;
        this.journal = journal;
        this.clock = clock;
    }

    public void begin(StoreOp.Age op, StoreEvents events) throws IOException {
        asker = events;
        now = clock.getAsLong();
        limit = now - op.keepForMs();
        horizon = now + op.keepForMs();
        if (limit <= newestOld || horizon >= earliestFuture) {
            restart();
        }
        found = false;
        if (!leap.isBegun()) {
            leap.begin(newestTime());
        }
        trusted = leap.isTrusted(now, op.keepForMs());
    }

    /**
     * The newest time that one of the last entries has and that is not in the future; now if there is none. The last entry alone says
     * little: it may be from a sensor whose clock is wrong.
     */
    private long newestTime() throws IOException {
        long[] newest = {Long.MIN_VALUE};
        long last = journal.marked();
        journal.forEachReading(Math.max(1, last - LAST), last, (seq, row) -> {
            if (row.isReading() && row.time() <= now) {
                newest[0] = Math.max(newest[0], row.time());
            }
        });
        return newest[0] == Long.MIN_VALUE ? now : newest[0];
    }

    /** The newest answer, or the highest number before the first one: by the clock as it was then, the entries up to here are too old. */
    public long answered() {
        return answered;
    }

    /** Whether one of the last entries up to {@code seq} is not too old, by the clock as it was when somebody last asked. */
    public boolean isYoung(long seq) throws IOException {
        boolean[] young = {false};
        journal.forEachReading(Math.max(1, seq - LAST), seq, (n, row) -> young[0] |= row.isReading() && row.time() >= limit);
        return young[0];
    }

    public boolean isSearching() {
        return asker != null;
    }

    /** The journal was cut, and ends with entry {@code to} now. */
    public void cut(long to) {
        if (to < next) {
            restart();
        }
    }

    private void restart() {
        next = 1;
        old = 0;
        newestOld = Long.MIN_VALUE;
        earliestFuture = Long.MAX_VALUE;
    }

    /** Looks at the next entries, at most so many, and answers when it knows. */
    public void run(int most) throws IOException {
        if (!trusted) {
            answer(journal.before());
            return;
        }
        long first = journal.before() + 1;
        next = Math.max(next, first);
        old = Math.max(old, first - 1);
        long to = Math.min(journal.marked(), next + most - 1);
        journal.forEachReading(next, to, this::look);
        if (found || to == journal.marked()) {
            answer(old);
        }
    }

    private void answer(long upTo) {
        StoreEvents waiting = asker;
        asker = null;
        answered = upTo;
        waiting.onAged(upTo);
    }

    private void look(long seq, Row row) {
        if (found) {
            return;
        }
        if (row.isReading()) {
            long time = row.time();
            if (time > horizon) {
                earliestFuture = Math.min(earliestFuture, time);
            } else if (time < limit) {
                old = seq;
                newestOld = Math.max(newestOld, time);
            } else {
                found = true;
                return;
            }
        }
        next = seq + 1;
    }
}
