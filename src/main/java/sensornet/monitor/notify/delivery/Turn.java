package sensornet.monitor.notify.delivery;

import java.util.Map;
import java.util.Optional;
import sensornet.base.text.DurationText;
import sensornet.monitor.notify.delivery.SendResult.Verdict;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.LogbookEvent;

/**
 * A logbook entry that says which host sends on a channel, or runs a background task. The holder passes the turn on, but never while it is
 * sending. If the holder stalls, another host gets the turn by a {@link Takeover}.
 *
 * @param offer the logical clock of the holder's {@link ChannelOffer}, so a host loses its turn when it restarts
 * @param failures the number of consecutive failed attempts, on any host
 * @param waitMs the total wait before the next attempt
 * @param holdMs the part of the wait that the service demanded, which also applies to tests
 * @param problem the error of the last attempt, or empty
 * @param target the destination that demanded {@code holdMs}; empty if nothing failed, and in a stored turn of release 0.3.0
 */
record Turn(String host, long offer, int failures, long waitMs, long holdMs, SendProblem problem, boolean broken, String target) {
    static final String KIND = "sender";
    /** The longest pause that is honoured. A service that demands more is tried again after this time. */
    static final long MAX_WAIT_MS = 24 * 3_600_000L;
    /** If the service demands a pause at least this long, alarms would arrive too late, so the channel is shown as broken. */
    static final long BROKEN_HOLD_MS = 600_000;
    private static final long BRIEF_HOLD_MS = 10_000;
    private static final long SHOWN_HOLD_MS = 60_000;
    private static final long MAX_BACKOFF_MS = 120_000;

    static Turn working(String host, long offer) {
        return new Turn(host, offer, 0, 0, 0, SendProblem.NONE, false, "");
    }

    /** Returns the turn for the host {@code next}, after a failed attempt on the host {@code self}. */
    static Turn afterFailure(Seen<ChannelOffer> next, int failures, long backoffMs, String self, SendResult result, String target) {
        long hold = holdMs(result);
        String pause = hold < SHOWN_HOLD_MS ? "" : "; it must wait " + DurationText.words(hold) + " before the next try";
        return new Turn(next.host(), next.clock(), failures, Math.max(hold, backoffMs), hold,
                result.problem().withText("on " + self + ", " + result.problem() + pause),
                result.verdict() != Verdict.FAILED || hold >= BROKEN_HOLD_MS, target);
    }

    static long holdMs(SendResult result) {
        return Math.clamp(result.retryAfterMs(), 0, MAX_WAIT_MS);
    }

    /** Returns whether the service is only briefly rate limiting. This host is not at fault, and a test can wait for the retry. */
    static boolean isBriefPause(SendResult result) {
        return result.problem().isRateLimited() && result.retryAfterMs() > 0 && result.retryAfterMs() <= BRIEF_HOLD_MS;
    }

    /** Returns this turn for another host, without the backoff, and with {@code elapsedMs} deducted from the service's pause. */
    Turn passedTo(Seen<ChannelOffer> next, long elapsedMs) {
        return new Turn(next.host(), next.clock(), problem.isEmpty() ? 0 : failures + 1, 0, Math.max(0, holdMs - elapsedMs), problem,
                broken, target);
    }

    /**
     * Returns the delay before the next attempt. Each host first tries once without delay. Then the delay grows by 20 % per failure, up to
     * two minutes, so a message follows the end of an outage within about a fifth of the outage's length.
     *
     * @param hosts how many running hosts have the channel
     */
    static long backoffMs(int failures, int hosts) {
        return failures < hosts ? 0 : (long) Math.min(MAX_BACKOFF_MS, 1_000 * StrictMath.pow(1.2, failures - hosts));
    }

    Edit edit(String kind, String channel) {
        String summary = problem.isEmpty() ? host + " sends to " + channel : channel + " failed " + problem + "; " + host + " tries next";
        return Edit.put(kind, channel, problem.addTo(Map.of("host", host, "offer", Long.toString(offer),
                "failures", Integer.toString(failures), "wait", Long.toString(waitMs), "hold", Long.toString(holdMs),
                "broken", Boolean.toString(broken), "target", target, Edit.SUMMARY, summary)));
    }

    static Optional<Turn> of(LogbookEvent event) {
        return Optional.of(new Turn(event.field("host"), Long.parseLong(event.field("offer")), Integer.parseInt(event.field("failures")),
                Math.min(MAX_WAIT_MS, Long.parseLong(event.field("wait"))), Math.min(MAX_WAIT_MS, Long.parseLong(event.field("hold"))),
                SendProblem.read(event::field), Boolean.parseBoolean(event.field("broken")), event.field("target")));
    }
}
