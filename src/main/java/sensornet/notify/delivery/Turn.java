package sensornet.notify.delivery;

import java.util.Map;
import java.util.Optional;
import sensornet.alarm.Notice;
import sensornet.base.text.DurationText;
import sensornet.logbook.Edit;
import sensornet.logbook.LogbookEvent;
import sensornet.notify.delivery.SendResult.Verdict;

/**
 * Which host sends on a channel. The host that has the turn passes it on, and never while it sends. Another gets it otherwise only by a
 * {@link Takeover}.
 *
 * @param offer the clock of that host's {@link ChannelOffer}: a host that restarts has lost its turn
 * @param failures tries in a row that failed, on any host
 * @param waitMs the back-off before the next try
 * @param holdMs the part of it that the service asked for, which also holds for a test
 * @param problem of the last try, or empty
 * @param target the destination that asked for {@code holdMs}; empty from a member of release 0.3.0
 */
record Turn(String host, long offer, int failures, long waitMs, long holdMs, String problem, boolean broken, String target) {
    static final String KIND = "sender";
    static final int MAX_PROBLEM = 400;
    /** A service that asks for a longer pause is asked again after this time. */
    static final long MAX_WAIT_MS = 24 * 3_600_000L;
    /** After such a pause an alarm is too late, so the channel shows as broken. */
    static final long BROKEN_HOLD_MS = 600_000;
    private static final long BRIEF_HOLD_MS = 10_000;
    private static final long SHOWN_HOLD_MS = 60_000;
    private static final long MAX_BACKOFF_MS = 120_000;

    static Turn working(String host, long offer) {
        return new Turn(host, offer, 0, 0, 0, "", false, "");
    }

    /** The turn of that host after a failure. */
    static Turn afterFailure(Seen<ChannelOffer> next, int failures, long backoffMs, String self, SendResult result, String target) {
        long hold = holdMs(result);
        String pause = hold < SHOWN_HOLD_MS ? "" : "; it must wait " + DurationText.words(hold) + " before the next try";
        return new Turn(next.host(), next.clock(), failures, Math.max(hold, backoffMs), hold,
                Notice.line("on " + self + ", " + result.problem() + pause, MAX_PROBLEM),
                result.verdict() != Verdict.FAILED || hold >= BROKEN_HOLD_MS, target);
    }

    static long holdMs(SendResult result) {
        return Math.max(0, Math.min(MAX_WAIT_MS, result.retryAfterMs()));
    }

    /** Whether the service is only busy for a moment. That is no fault of this host, and a test can wait for it. */
    static boolean isBriefPause(SendResult result) {
        return result.isTooMany() && result.retryAfterMs() > 0 && result.retryAfterMs() <= BRIEF_HOLD_MS;
    }

    /** The same for another host, that much later. */
    Turn passedTo(Seen<ChannelOffer> next, long elapsedMs) {
        return new Turn(next.host(), next.clock(), problem.isEmpty() ? 0 : failures + 1, 0, Math.max(0, holdMs - elapsedMs), problem,
                broken, target);
    }

    /**
     * Every host tries once at once. Then the pause grows by a fifth each time, so a message is late by about a fifth of the outage.
     *
     * @param hosts how many running hosts have the channel
     */
    static long backoffMs(int failures, int hosts) {
        return failures < hosts ? 0 : (long) Math.min(MAX_BACKOFF_MS, 1_000 * StrictMath.pow(1.2, failures - hosts));
    }

    Edit edit(String kind, String channel) {
        String summary = problem.isEmpty() ? host + " sends to " + channel : channel + " failed " + problem + "; " + host + " tries next";
        return Edit.put(kind, channel, Map.of("host", host, "offer", Long.toString(offer), "failures", Integer.toString(failures),
                "wait", Long.toString(waitMs), "hold", Long.toString(holdMs), "problem", problem, "broken", Boolean.toString(broken),
                "target", target, Edit.SUMMARY, summary));
    }

    static Optional<Turn> of(LogbookEvent event) {
        return Optional.of(new Turn(event.field("host"), Long.parseLong(event.field("offer")), Integer.parseInt(event.field("failures")),
                Math.min(MAX_WAIT_MS, Long.parseLong(event.field("wait"))), Math.min(MAX_WAIT_MS, Long.parseLong(event.field("hold"))),
                Notice.line(event.field("problem"), MAX_PROBLEM), Boolean.parseBoolean(event.field("broken")), event.field("target")));
    }
}
