package sensornet.store.retention;

import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.store.Disk;
import sensornet.store.log.Journal;
import sensornet.store.retention.ClockFile.Arrival;

/**
 * The time by which readings expire. It follows this host's clock, unless that leaps. If the clock jumped a year ahead, young readings
 * would look old, and a peer that is alone would delete them. So after a leap this counts on from the last trusted time, until the clock is
 * back, a person confirms it, or the peer has run with it for a day. That outlasts a restart. A host that was switched off for long looks
 * like one whose clock has leapt, and is treated the same.
 *
 * <p>It also notes now and then which entry was the journal's last. An entry that has been here for a year is at least a year old, whatever
 * its timestamp says.
 */
public final class TrustedClock {
    public static final String FILE = ClockFile.NAME;
    /** A person creates this file to say that the clock is right. It may be empty, so that it fits on a full disk. */
    public static final String CONFIRMED = "clock-is-right";
    private static final Logger LOG = LoggerFactory.getLogger(TrustedClock.class);
    private static final long DAY_MS = 86_400_000;
    private static final long SAVE_MS = 3_600_000;
    /** In doubt the file is written more often, so that short runs add up. */
    private static final long SAVE_DOUBT_MS = 600_000;
    /** Arrivals are noted so many times within {@code --keep-for}. */
    private static final int ARRIVALS = 16;
    /** How many of the last entries are asked for the time if there is no file. */
    private static final int LAST = 10_000;

    private final Disk disk;
    private final Journal journal;
    private final LongSupplier nanos;
    private final List<Arrival> arrivals = new ArrayList<>();
    /** The last entry from before this start. Later ones carry the time of the clock that is to be judged. */
    private long lastAtStart;
    private boolean loaded;
    private long lookedAt;
    private long trusted;
    private long candidate;
    private long doubtedMs = -1;
    /** The trusted time in the file. */
    private long saved;
    private boolean mustSave;
    private volatile String warning;

    /** @param nanos monotonic nanoseconds */
    public TrustedClock(Disk disk, Journal journal, LongSupplier nanos) {
        this.disk = disk;
        this.journal = journal;
        this.nanos = nanos;
    }

    /** Call it when the journal is open. */
    public void open() {
        lastAtStart = journal.last();
    }

    /**
     * Judges the clock.
     *
     * @param now milliseconds since 1970, as this host has them
     * @return the time by which ages are told; never after {@code now}
     */
    long look(long now, long keepForMs) throws IOException {
        if (!loaded) {
            load(now);
        }
        pass();
        long tolerance = Math.max(keepForMs / 10, Math.min(DAY_MS, keepForMs / 2)); // a host may be off at night
        long wait = Math.min(DAY_MS, keepForMs);
        if (disk.exists(CONFIRMED)) {
            disk.delete(CONFIRMED);
            accept(now);
        } else if (isInDoubt() && doubtedMs >= wait && Math.abs(now - trusted) > tolerance && now >= candidate - tolerance) {
            accept(candidate); // not `now`: a further leap gets a wait of its own
        }
        if (Math.abs(now - trusted) <= tolerance) {
            trust(now);
            noteArrival(keepForMs);
        } else {
            // A later time continues the wait: otherwise a host that runs for a few hours each week would never end it.
            doubt(now, wait, !isInDoubt() || now < candidate - tolerance);
        }
        if (mustSave || Math.abs(trusted - saved) >= Math.min(keepForMs / ARRIVALS, isInDoubt() ? SAVE_DOUBT_MS : SAVE_MS)) {
            save();
        }
        return Math.min(now, trusted);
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
        lookedAt = nanos.getAsLong() / 1_000_000;
        loaded = true;
    }

    /** The last entry alone says little: it may be from a sensor whose clock is wrong. {@code now} if there is no reading. */
    private long newestReading(long now) throws IOException {
        long[] newest = {Long.MIN_VALUE};
        long last = lastAtStart == 0 ? journal.marked() : Math.min(lastAtStart, journal.last());
        journal.forEachReading(Math.max(1, last - LAST), last, (seq, row) -> {
            if (row.isReading() && row.time() <= now) {
                newest[0] = Math.max(newest[0], row.time());
            }
        });
        return newest[0] == Long.MIN_VALUE ? now : newest[0];
    }

    private void pass() {
        long passed = nanos.getAsLong() / 1_000_000 - lookedAt;
        lookedAt += passed;
        trusted += passed;
        if (isInDoubt()) {
            candidate += passed;
            doubtedMs += passed;
        }
    }

    private void accept(long time) {
        trusted = time;
        doubtedMs = -1;
        arrivals.clear(); // they were told by another clock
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
        Arrival last = arrivals.isEmpty() ? null : arrivals.get(arrivals.size() - 1);
        long seq = journal.marked();
        if (seq > journal.before() && (last == null || (seq != last.seq() && trusted - last.time() >= keepForMs / ARRIVALS))) {
            arrivals.add(new Arrival(trusted, seq, journal.hashAt(seq)));
        }
        if (arrivals.size() > 2 * ARRIVALS) {
            arrivals.remove(0); // the next one is old as well, and covers it
        }
    }

    /** The last entries that were here before {@code time}, if they go beyond entry {@code above}. */
    Optional<Arrival> arrivedBefore(long time, long above) throws IOException {
        for (int i = arrivals.size() - 1; i >= 0 && !isInDoubt(); i--) {
            Arrival each = arrivals.get(i);
            if (each.time() < time && each.seq() > above) {
                if (each.seq() <= journal.marked() && journal.hashAt(each.seq()) == each.hash()) {
                    return Optional.of(each);
                }
                arrivals.remove(i); // a cut has given these numbers to other entries
            }
        }
        return Optional.empty();
    }

    /** A full disk must not keep readings from expiring. An older file only makes the next start more careful. */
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

    /** Null, or why the clock is in doubt and what to do. Any thread. */
    public String warning() {
        return warning;
    }
}
