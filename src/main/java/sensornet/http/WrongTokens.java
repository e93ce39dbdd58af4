package sensornet.http;

import java.net.InetAddress;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import sensornet.base.BoundedMap;

/**
 * Rate-limits token guessing. After a few wrong tokens, an address may try four per second. The delay comes before the comparison, so the
 * response time reveals nothing, and the right token is still accepted. Thread-safe.
 */
final class WrongTokens {
    static final long PENALTY_NANOS = 250_000_000;
    /** The number of wrong tokens that cause no delay, since a browser with an outdated token requests several files at once. */
    static final int FREE_ATTEMPTS = 8;
    private static final int MAX_ADDRESSES = 1_024;
    /** Few requests may wait, because each one blocks an HTTP thread. */
    private static final int MAX_WAITING = 2;

    private final LongSupplier nanos;
    /** The time on the {@code nanos} clock at which each address's penalty ends. Every wrong token adds {@link #PENALTY_NANOS}. */
    private final Map<InetAddress, Long> penaltyEnds = BoundedMap.of(MAX_ADDRESSES);
    private final Semaphore waiting = new Semaphore(MAX_WAITING);

    WrongTokens(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Waits until a token from the address may be checked. Returns false if too many requests are waiting, or on an interrupt. */
    boolean awaitTurn(InetAddress from) {
        long wait = waitNanos(from);
        if (wait == 0) {
            return true;
        }
        if (!waiting.tryAcquire()) {
            return false;
        }
        try {
            TimeUnit.NANOSECONDS.sleep(wait);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            waiting.release();
        }
    }

    synchronized long waitNanos(InetAddress from) {
        Long penaltyEnd = penaltyEnds.get(from);
        return penaltyEnd == null ? 0 : Math.max(0, penaltyEnd - nanos.getAsLong() - FREE_ATTEMPTS * PENALTY_NANOS);
    }

    synchronized void onWrong(InetAddress from) {
        long now = nanos.getAsLong();
        long remaining = Math.max(0, penaltyEnds.getOrDefault(from, now) - now);
        penaltyEnds.put(from, now + remaining + PENALTY_NANOS);
    }
}
