package sensornet.notify.delivery;

import java.util.List;
import sensornet.internal.health.DegradedHosts;
import sensornet.internal.health.StallDetector;

/** Says when this host takes the {@link Turn} at a job from another host that has it, but does not do the work. */
final class Takeover {
    private final StallDetector overdue = new StallDetector();
    /** The takeover before which the quota was last asked for. */
    private long askedBefore;

    /**
     * Work that is due, and whose end the logbook would show.
     *
     * @param progress changes whenever some of it was done
     * @param patienceMs for how long the next host waits for that
     */
    record Owed(Object progress, long patienceMs) {
    }

    /**
     * Call it, or {@link #rest}, in each step. Each new turn gets the whole time.
     *
     * @param owed null if nothing is
     * @return when to take the turn; {@link Long#MAX_VALUE} for never
     */
    long at(HostRotation rotation, Seen<ChannelOffer> self, Owed owed, long now) {
        if (owed == null) {
            rest();
            return StepTimer.NEVER;
        }
        int place = 1 + rotation.after(rotation.sender().host()).indexOf(self);
        return overdue.at(List.of(List.of(rotation.sender().host(), rotation.turnClock(), owed.progress())),
                StallDetector.waitMs(place) * owed.patienceMs() / StallDetector.PATIENCE_MS, now);
    }

    /** The other host may only be sparing the quota. So this one asks for it once, shortly before it would take the turn at that time. */
    void askForQuotaBefore(long at, LocalChannel local, StepTimer timer) {
        if (at != askedBefore) {
            timer.whenDue(at - StallDetector.PATIENCE_MS / 2, () -> {
                askedBefore = at;
                local.requests++;
            });
        }
    }

    void rest() {
        overdue.clear();
    }

    /**
     * Pings and listening leave no trace in the logbook, so nobody sees whether they are done. They count as owed while the host with the
     * turn is known to be degraded, and this one is in better shape. Else null.
     */
    static Owed suspected(HostRotation rotation, Seen<ChannelOffer> self, DegradedHosts degraded) {
        DegradedHosts.Standing ofSender = degraded.standing(rotation.sender().host(), rotation.turnClock());
        boolean isBetter = degraded.standing(self.host(), 0).compareTo(ofSender) < 0;
        return isBetter ? new Owed("", StallDetector.PATIENCE_MS / 4) : null; // the wait is short, since noticing the fault took time
    }
}
