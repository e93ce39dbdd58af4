package sensornet.http;

import java.net.InetAddress;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import sensornet.base.BoundedMap;

/**
 * Slows down guessing. After a few wrong tokens, an address may try four a second. The wait comes before the comparison, so a
 * quick answer tells nothing, and the right token still gets in. Any thread.
 */
final class WrongTokens {
    static final long COST_NANOS = 250_000_000;
    /** A browser with an old token asks for several files at once. */
    static final int FREE = 8;
    private static final int MAX_ADDRESSES = 1_024;
    /** Each waiting request holds an HTTP thread. */
    private static final int MAX_WAITING = 2;

    private final LongSupplier nanos;
    /** When the wrong tokens of an address will have been paid for. */
    private final Map<InetAddress, Long> paidAt = BoundedMap.of(MAX_ADDRESSES);
    private final Semaphore waiting = new Semaphore(MAX_WAITING);

    WrongTokens(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Waits until a token from that address may be compared. False if too many wait already. */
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
        Long paid = paidAt.get(from);
        return paid == null ? 0 : Math.max(0, paid - nanos.getAsLong() - FREE * COST_NANOS);
    }

    synchronized void onWrong(InetAddress from) {
        long now = nanos.getAsLong();
        long owed = Math.max(0, paidAt.getOrDefault(from, now) - now);
        paidAt.put(from, now + owed + COST_NANOS);
    }
}
