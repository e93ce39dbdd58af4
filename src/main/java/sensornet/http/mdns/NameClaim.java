package sensornet.http.mdns;

/**
 * Finds a name that no stranger (a host outside the group) uses. It follows RFC 6762, sections 8 and 9: probe three times before using a
 * name, probe again when a stranger answers for it, and try the next name if a probe is answered. This class does no I/O and is not
 * thread-safe. Times are monotonic milliseconds.
 */
final class NameClaim {
    static final long PROBE_EVERY_MS = 250;
    static final int MAX_NAMES = 99;
    private static final int PROBES = 3;
    private static final long DEFER_MS = 1_000;
    /** The number of name conflicts after which each new attempt is delayed by {@link #SLOW_TRY_MS}. */
    private static final int QUICK_TRIES = 15;
    private static final long SLOW_TRY_MS = 5_000;

    /** The kind of packet that the caller should send. */
    enum Step { NOTHING, PROBE, ANNOUNCE }

    /** The current name's number: 1 for {@code GROUP}, 2 for {@code GROUP-2}, and so on. */
    private int number = 1;
    private int conflicts;
    private int probes;
    private boolean isHeld;
    private long due = ResponseScheduler.NEVER;

    int number() {
        return number;
    }

    /** Whether this host may answer for the name. */
    boolean isHeld() {
        return isHeld;
    }

    long due() {
        return due;
    }

    /** Starts probing for the name with the given number. It pauses first, so that answers still in flight are ignored. */
    void probe(int nameNumber, long from) {
        number = nameNumber;
        probes = 0;
        isHeld = false;
        due = from + PROBE_EVERY_MS;
    }

    Step step(long now) {
        if (now < due) {
            return Step.NOTHING;
        }
        isHeld = probes++ == PROBES;
        due = isHeld ? ResponseScheduler.NEVER : now + PROBE_EVERY_MS;
        return isHeld ? Step.ANNOUNCE : Step.PROBE;
    }

    void onStrangersAnswer(long now) {
        if (isHeld) {
            probe(number, now);
        } else if (probes > 0) {
            conflicts = Math.min(QUICK_TRIES, conflicts + 1);
            probe(number % MAX_NAMES + 1, now + (conflicts == QUICK_TRIES ? SLOW_TRY_MS : 0));
        }
    }

    /** Breaks the tie when two hosts probe at once. The loser waits, probes again, and then finds the name taken. */
    void onStrangersProbe(Claimant self, Claimant stranger, long now) {
        if (!isHeld && Claimant.ORDER.compare(self, stranger) < 0) {
            probe(number, now + DEFER_MS);
        }
    }
}
