package sensornet.replication.net;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.Backoff;
import sensornet.model.Member;

/**
 * Dials one incarnation again and again. Decides which answer proves that it was killed (attack F19), and how long to wait
 * before the next attempt. Belongs to the thread of one link.
 *
 * <p>See "Failure detection" in docs/internals/protocol.md.
 */
final class Redial {
    /** Between the two signs that prove a death. */
    static final long REFUSED_AGAIN_MS = 20;
    /** Short: a process that is just being killed still accepts connections, and resets them, for some milliseconds. */
    private static final Backoff BACKOFF_MS = Backoff.doubling(4, 1_000);
    private static final Logger LOG = LoggerFactory.getLogger(Redial.class);

    private final Dialer dialer;
    private final Member to;
    private boolean toldRejection;
    private long notBefore = System.nanoTime();
    /** Signs that the peer is gone: the end of its connection, and each refusal since. */
    private int signs;
    private boolean ended;
    private long backoff;

    Redial(Dialer dialer, Member to) {
        this.dialer = dialer;
        this.to = to;
    }

    /**
     * The result of an attempt: a connection, the proof that the peer was killed, or neither.
     *
     * @param killed how, or null
     */
    record Attempt(Connection connection, String killed) {
        private static final Attempt NEITHER = new Attempt(null, null);
    }

    /**
     * Forgets the attempts before.
     *
     * @param ended whether a connection to the peer has just ended, and not because this side closed it. That is the first of two
     *     signs. A peer that lives accepts the next connection
     */
    void begin(boolean ended) {
        this.ended = ended;
        signs = ended ? 1 : 0;
        backoff = BACKOFF_MS.first();
    }

    /** The time of the next attempt, in {@link System#nanoTime}. */
    long notBefore() {
        return notBefore;
    }

    void notBefore(long msFromNow) {
        notBefore = System.nanoTime() + msFromNow * 1_000_000;
    }

    /** Dials once, blocking. */
    Attempt attempt() {
        DialResult result = dialer.dial(to.host(), to.port(), to.identity(), true, Dialer.ANSWER_MS);
        if (result instanceof DialResult.Up up) {
            toldRejection = false;
            return new Attempt(up.connection(), null);
        } else if (result instanceof DialResult.ConnectionRefused) {
            if (++signs == 2) {
                return new Attempt(null, ended ? "its connection ended, and it refuses another" : "refused twice");
            }
            notBefore(REFUSED_AGAIN_MS);
            return Attempt.NEITHER;
        } else if (result instanceof DialResult.OtherPeer other) {
            return new Attempt(null, "answered by " + other.actual());
        } else if (result instanceof DialResult.HelloRefused rejected) {
            tellRejected(rejected.reason());
            notBefore(BACKOFF_MS.max());
        } else if (result instanceof DialResult.NotNow later) {
            dialer.counters().count("dial_deferred");
            notBefore(later.ms());
            return Attempt.NEITHER;
        } else if (result instanceof DialResult.NoAnswer none) {
            LOG.debug("no answer from {}: {}", to, none.why());
            dialer.counters().count("dial_unanswered");
            notBefore(backoff);
        }
        signs = ended ? 1 : 0;
        backoff = BACKOFF_MS.after(backoff);
        return Attempt.NEITHER;
    }

    private void tellRejected(String reason) {
        dialer.counters().count("dial_rejected");
        if (!toldRejection) {
            toldRejection = true;
            LOG.warn("{} refuses this peer: {}", to, reason);
        }
    }
}
