package sensornet.monitor.notify.delivery;

import java.util.List;
import sensornet.domain.health.DegradedHosts;
import sensornet.domain.health.StallDetector;

/** Decides when this host takes the {@link Turn} from another host that has stalled. */
final class Takeover {
    private final StallDetector overdue = new StallDetector();
    /** The planned takeover time for which the quota was last queried. */
    private long askedBefore;

    /**
     * Work that the host with the turn should be doing now.
     *
     * @param progress a value that changes whenever the logbook shows that some of the work was done
     * @param timeoutMs how long the next host waits for progress before it takes over
     */
    record Owed(Object progress, long timeoutMs) {
    }

    /**
     * Updates the stall timer, which restarts with each new turn and any progress. Call this or {@link #reset} in every step.
     *
     * @param owed the outstanding work, or null if there is none
     * @return the steady time at which to take the turn, or {@link Long#MAX_VALUE} for never
     */
    long at(HostRotation rotation, Seen<ChannelOffer> self, Owed owed, long now) {
        if (owed == null) {
            reset();
            return StepTimer.NEVER;
        }
        int place = 1 + rotation.after(rotation.sender().host()).indexOf(self);
        return overdue.overdueAt(List.of(List.of(rotation.sender().host(), rotation.turnClock(), owed.progress())),
                StallDetector.waitMs(place) * owed.timeoutMs() / StallDetector.TAKEOVER_MS, now);
    }

    /** Triggers one quota query shortly before the takeover at {@code at}, because the other host may just be saving quota. */
    void askForQuotaBefore(long at, LocalChannel local, StepTimer timer) {
        if (at != askedBefore) {
            timer.whenDue(at - StallDetector.TAKEOVER_MS / 2, () -> {
                askedBefore = at;
                local.requests++;
            });
        }
    }

    void reset() {
        overdue.clear();
    }

    /**
     * Returns presumed outstanding work if the host with the turn is more degraded than this host, or else null. This covers pings and
     * listening for buttons, whose progress the logbook does not show.
     */
    static Owed suspected(HostRotation rotation, Seen<ChannelOffer> self, DegradedHosts degraded) {
        DegradedHosts.Standing ofSender = degraded.standing(rotation.sender().host(), rotation.turnClock());
        boolean isBetter = degraded.standing(self.host(), 0).compareTo(ofSender) < 0;
        return isBetter ? new Owed("", StallDetector.TAKEOVER_MS / 4) : null; // Wait less, as detecting the fault took time.
    }
}
