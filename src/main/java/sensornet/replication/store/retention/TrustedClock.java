package sensornet.replication.store.retention;

import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.disk.Disk;
import sensornet.replication.store.journal.Journal;
import sensornet.replication.store.retention.ClockFile.Arrival;

/**
 * Provides the time used to expire readings, and guards it against jumps of this host's wall clock. If the clock jumped a year ahead, a
 * lone peer would otherwise delete recent readings. After a jump, the clock is <em>in doubt</em>, and time advances from the last trusted
 * value. The doubt survives a restart. It ends when the clock is corrected, a user confirms it, or the peer has run with it for a day (or
 * the retention period, if shorter). A long shutdown looks like a jump, and is treated as one.
 *
 * <p>This class also periodically records the last committed entry as an arrival checkpoint. An entry that arrived a year ago is at least a
 * year old, whatever its timestamp says.
 */
public final class TrustedClock {
    public static final String FILE = ClockFile.NAME;
    /** The file that a user creates to confirm that the clock is right. It may be empty, so that it fits on a full disk. */
    public static final String CONFIRMED = "clock-is-right";
    private static final Logger LOG = LoggerFactory.getLogger(TrustedClock.class);
    private static final long DAY_MS = 86_400_000;
    private static final long SAVE_MS = 3_600_000;
    /** The save interval while the clock is in doubt. It is shorter, so that brief uptimes also count towards the waiting period. */
    private static final long SAVE_DOUBT_MS = 600_000;
    /** The number of arrival checkpoints per {@code --keep-for} period. */
    private static final int ARRIVALS = 16;
    /** How many recent entries are scanned for an initial trusted time if no state was saved. */
    private static final int RECENT_ENTRIES = 10_000;

    private final Disk disk;
    private final Journal journal;
    private final LongSupplier nanos;
    private final List<Arrival> arrivals = new ArrayList<>();
    private final ExpiryDay day;
    /** The last sequence number at startup. Later entries cannot validate the wall clock, as it may have supplied their times. */
    private long lastAtStart;
    private boolean loaded;
    private long advancedAt;
    private long trusted;
    private long candidate;
    private long doubtedMs = -1;
    /** The value of {@link #trusted} when the state was last loaded or saved. */
    private long saved;
    private boolean mustSave;
    private volatile String warning;

    /** @param nanos monotonic nanoseconds */
    public TrustedClock(Disk disk, Journal journal, LongSupplier nanos) {
        this.disk = disk;
        this.journal = journal;
        this.nanos = nanos;
        day = new ExpiryDay(disk);
    }

    /** Records where the journal ends at startup. Call this after opening the journal. */
    public void open() {
        lastAtStart = journal.last();
    }

    /**
     * Checks the wall clock for a jump, and updates the trusted time.
     *
     * @param now this host's wall clock, in milliseconds since 1970
     * @return the time from which to compute the age of readings; never after {@code now}
     */
    long look(long now, long keepForMs) throws IOException {
        if (!loaded) {
            load(now);
        }
        advance();
        long tolerance = Math.max(keepForMs / 10, Math.min(DAY_MS, keepForMs / 2)); // Allow for a host that is off at night.
        long wait = Math.min(DAY_MS, keepForMs);
        if (disk.exists(CONFIRMED)) {
            disk.delete(CONFIRMED);
            accept(now);
        } else if (isInDoubt() && doubtedMs >= wait && Math.abs(now - trusted) > tolerance && now >= candidate - tolerance) {
            accept(candidate); // Accepting `now` instead would let a second jump skip its own waiting period.
        }
        if (Math.abs(now - trusted) <= tolerance) {
            trust(now);
            noteArrival(keepForMs);
        } else {
            // Another forward jump does not restart the wait, or a host that runs a few hours each week would never finish it.
            doubt(now, wait, !isInDoubt() || now < candidate - tolerance);
        }
        if (mustSave || Math.abs(trusted - saved) >= Math.min(keepForMs / ARRIVALS, isInDoubt() ? SAVE_DOUBT_MS : SAVE_MS)) {
            save();
        }
        return Math.min(now, trusted);
    }

    /** Returns the last entry that had expired before the current day. Call it after {@link AgeSearch#begin}, which updates the time. */
    public long expiredBeforeToday(StoreOp.Age op) throws IOException {
        // The daily limit cannot apply to a short history, so no file is needed.
        return journal.last() <= StoreOp.Age.SMALL_A_DAY ? 0 : day.advance(Math.max(op.agreed(), journal.before()), trusted);
    }

    private void load(long now) throws IOException {
        Optional<ClockFile> file = ClockFile.read(disk);
        if (file.isPresent()) {
            trusted = file.get().trusted();
            candidate = file.get().candidate();
            doubtedMs = file.get().doubtedMs();
            arrivals.addAll(file.get().arrivals());
        } else {
            trusted = newestReading(now);
            mustSave = true;
        }
        saved = trusted;
        advancedAt = nanos.getAsLong() / 1_000_000;
        loaded = true;
    }

    /**
     * Returns the newest timestamp among the recent readings that is not after {@code now}, or {@code now} if there is none. The last entry
     * alone is unreliable, since its sensor's clock may be wrong.
     */
    private long newestReading(long now) throws IOException {
        long[] newest = {Long.MIN_VALUE};
        long last = lastAtStart == 0 ? journal.marked() : Math.min(lastAtStart, journal.last());
        journal.forEachReading(Math.max(1, last - RECENT_ENTRIES), last, (seq, row) -> {
            if (row.isReading() && row.time() <= now) {
                newest[0] = Math.max(newest[0], row.time());
            }
        });
        return newest[0] == Long.MIN_VALUE ? now : newest[0];
    }

    private void advance() {
        long passed = nanos.getAsLong() / 1_000_000 - advancedAt;
        advancedAt += passed;
        trusted += passed;
        if (isInDoubt()) {
            candidate += passed;
            doubtedMs += passed;
        }
    }

    private void accept(long time) {
        trusted = time;
        doubtedMs = -1;
        arrivals.clear(); // These checkpoints were timed before the clock jumped.
        mustSave = true;
    }

    private void trust(long now) {
        if (warning != null) {
            LOG.info("{}: the clock of this host is trusted again", disk);
        }
        mustSave |= isInDoubt();
        trusted = now;
        doubtedMs = -1;
        warning = null;
    }

    private void doubt(long now, long wait, boolean isNew) {
        if (isNew) {
            candidate = now;
            doubtedMs = 0;
            mustSave = true;
        }
        if (isNew || warning == null) {
            warning = "the clock of this host shows " + shown(now) + ", and the last trusted time is " + shown(trusted)
                    + ", so readings do not expire by it until this peer has run with it for " + wait / 1_000
                    + " s: set the clock if it is wrong; if it is right, create the file " + disk + "/" + CONFIRMED;
            LOG.warn("{}: {}", disk, warning);
        }
    }

    private static Instant shown(long time) {
        return Instant.ofEpochMilli(time).truncatedTo(ChronoUnit.SECONDS);
    }

    private void noteArrival(long keepForMs) throws IOException {
        arrivals.removeIf(each -> each.seq() <= journal.before() || each.time() > trusted);
        Arrival last = arrivals.isEmpty() ? null : arrivals.getLast();
        long seq = journal.marked();
        if (seq > journal.before() && (last == null || (seq != last.seq() && trusted - last.time() >= keepForMs / ARRIVALS))) {
            arrivals.add(new Arrival(trusted, seq, journal.hashAt(seq)));
        }
        if (arrivals.size() > 2 * ARRIVALS) {
            arrivals.remove(0); // The next checkpoint is also past the retention period, and covers the same entries.
        }
    }

    /** Returns the newest valid checkpoint before {@code time} that is past entry {@code above}. Empty while the clock is in doubt. */
    Optional<Arrival> arrivedBefore(long time, long above) throws IOException {
        for (int i = arrivals.size() - 1; i >= 0 && !isInDoubt(); i--) {
            Arrival each = arrivals.get(i);
            if (each.time() < time && each.seq() > above) {
                if (each.seq() <= journal.marked() && journal.hashAt(each.seq()) == each.hash()) {
                    return Optional.of(each);
                }
                arrivals.remove(i); // The journal was truncated since, so these sequence numbers no longer name the same entries.
            }
        }
        return Optional.empty();
    }

    /** Saves the state. Tolerates failure, since a full disk must not stop expiry. A stale file only makes startup more cautious. */
    private void save() {
        try {
            new ClockFile(trusted, candidate, doubtedMs, arrivals).write(disk);
            saved = trusted;
            mustSave = false;
        } catch (IOException e) {
            LOG.debug("{}: {} is written later: {}", disk, ClockFile.NAME, e.toString());
        }
    }

    boolean isInDoubt() {
        return doubtedMs >= 0;
    }

    /** Returns a message that says why the clock is in doubt and what to do, or null if the clock is trusted. Thread-safe. */
    public String warning() {
        return warning;
    }
}
