package sensornet.sensor.shared.threads;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.slf4j.LoggerFactory;
import sensornet.base.RateLimitedLog;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookFullException;
import sensornet.sensor.shared.Declaration;
import sensornet.sensor.shared.OwnClaims;
import sensornet.sensor.shared.WritePace;

/** Keeps this host's {@link Declaration} in the logbook up to date, and writes it only when it has changed. Thread-safe. */
final class SharingPublisher implements AutoCloseable {
    private static final RateLimitedLog LOG = new RateLimitedLog(LoggerFactory.getLogger(SharingPublisher.class));
    /** The delay before a write. It batches changes, and lets the first poll after a restart confirm the stored declaration. */
    private static final long BATCH_MS = 1_000;

    private final String self;
    private final Logbook logbook;
    private final OwnClaims claims = new OwnClaims();
    /** A separate rate limit for declaring source failures, so that frequent minor changes to the claims do not delay them. */
    private final WritePace failurePace = new WritePace();
    private final WritePace updatePace = new WritePace();
    private boolean hears;
    private boolean polls;
    private boolean isRunning;
    private boolean hasResumed;
    /** The steady time of the next scheduled write, or {@link Long#MAX_VALUE} if none is scheduled. */
    private long plannedAt = Long.MAX_VALUE;

    SharingPublisher(String self, Logbook logbook) {
        this.self = self;
        this.logbook = logbook;
    }

    synchronized void start(boolean hasHeardSource, boolean hasPolledSource) {
        hears = hasHeardSource;
        polls = hasPolledSource;
        isRunning = true;
    }

    synchronized boolean knows(String sensor) {
        return claims.knows(sensor);
    }

    synchronized List<String> unheardThermometers() {
        return claims.unheardThermometers(PeerSharing.now());
    }

    /** Applies {@code change} to the claims, and schedules a write if it returns true. */
    synchronized void change(Predicate<OwnClaims> change) {
        if (change.test(claims)) {
            plan(BATCH_MS);
        }
    }

    /**
     * Rechecks the declaration after a view or logbook change. A change to {@link #hears} or {@link #polls} skips the batching delay,
     * because the hosts' ranks depend on these flags.
     */
    synchronized void review() {
        if (!isRunning || !logbook.roster().caughtUp()) {
            return;
        }
        Declaration declared = declared();
        if (!hasResumed && hears) {
            claims.resume(declared, PeerSharing.now());
        }
        hasResumed = true;
        if (declared.hears() != hears || declared.polls() != polls) {
            write();
        } else if (hears || polls) {
            plan(BATCH_MS);
        }
    }

    private Declaration declared() {
        return logbook.get(Declaration.KIND, self).map(event -> Declaration.of(event.fields())).orElse(Declaration.NONE);
    }

    private void plan(long delay) {
        long at = PeerSharing.now() + delay;
        if (at < plannedAt) {
            plannedAt = at;
            CompletableFuture.delayedExecutor(delay, TimeUnit.MILLISECONDS, Runnable::run).execute(() -> writeIfPlanned(at));
        }
    }

    private synchronized void writeIfPlanned(long at) {
        if (at == plannedAt) {
            plannedAt = Long.MAX_VALUE;
            write();
        }
    }

    private void write() {
        long now = PeerSharing.now();
        Declaration declared = declared();
        Declaration actual = new Declaration(hears, polls, hears || polls ? claims.claims(now) : List.of());
        if (!isRunning || !hasResumed || actual.equals(declared)) {
            return;
        }
        WritePace pace = actual.down().equals(declared.down()) ? updatePace : failurePace;
        if (pace.remaining(now) > 0) {
            plan(pace.remaining(now));
            return;
        }
        pace.wrote(now);
        try {
            logbook.append("", actual.edit(self));
        } catch (LogbookFullException e) {
            LOG.warn("full", "Cannot tell the group of this host's shared sources, so readings may be recorded twice: " + e.getMessage());
            plan(pace.remaining(now));
        }
    }

    @Override
    public synchronized void close() {
        isRunning = false;
    }
}
