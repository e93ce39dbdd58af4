package sensornet.monitor.notify.delivery;

import java.util.List;
import java.util.Optional;
import sensornet.monitor.notify.delivery.Delivery.Send;
import sensornet.replication.logbook.Edit;

/**
 * Schedules the connection checks of a person's channel. The channel shares its server and login with its base channel, so it reuses the
 * base channel's result. Only the permissions on the person's topics need a separate check. One host runs that check daily, and a host also
 * runs it when a user tests the person's phone from there.
 *
 * <p>ntfy counts each check as two bad requests, and bans an IP address after a hundred. If three hosts each checked twelve people, a
 * single test would come close to that limit.
 */
final class PersonCheck {
    /** How long a successful check of the base channel is reused, since several people may be added and tested in a row. */
    private static final long FRESH_MS = 30_000;

    private final LocalChannel local;
    private final ConnectionCheck own;
    private final ConnectionCheck base;
    /** The steady time of the next daily check, or {@link StepTimer#NEVER} while another host is responsible for it. */
    private long dailyAt = StepTimer.NEVER;
    /** Whether this host's last check of the person's channel found a problem, or the server has refused a request since. */
    private boolean hasOwnProblem;
    /** Whether any host has reported HTTP 403 for the person's channel. The server grants permissions per topic. */
    private boolean isAccessDenied;

    PersonCheck(LocalChannel local, ConnectionCheck own, ConnectionCheck base) {
        this.local = local;
        this.own = own;
        this.base = base;
    }

    /** Returns whether the base channel's result cannot be reused, so that the person's channel is checked like any other. */
    private boolean needsOwnCheck() {
        return hasOwnProblem || isAccessDenied || isDenial(base.lastResult().problem());
    }

    private static boolean isDenial(SendProblem problem) {
        return problem.reason() == SendProblem.Reason.DENIED;
    }

    Optional<Send> next(DeliveryState state, StepTimer timer) {
        ChannelState channel = state.channels.get(local.spec.id());
        if (channel == null || !channel.isRunning()) {
            return Optional.empty();
        }
        isAccessDenied = channel.reportedFaults.values().stream().map(SendFault::problem).anyMatch(PersonCheck::isDenial);
        if (needsOwnCheck()) {
            return own.next(state, timer);
        }
        List<AlarmMessages> tests = own.unansweredTests(state, timer.now);
        boolean needsFreshResult = tests.stream().anyMatch(test -> !isForAll(test) && !isAskedHere(test, state) && !canAnswer(test));
        base.checkBy(needsFreshResult ? timer.now : local.reconnectDelay.checkAt());
        // The longest running host does the daily check. The host with the turn is unsuitable, since it changes with each failure.
        boolean hasRunLongest = channel.rotation.hosts.get(0).host().equals(state.roster.self());
        if (!hasRunLongest) {
            dailyAt = StepTimer.NEVER;
        } else if (dailyAt == StepTimer.NEVER) {
            dailyAt = own.firstAt(timer.now);
        }
        long checkAt = Math.max(dailyAt, channel.yieldsUntil + SharedPause.ROUND_MS);
        return own.begin(channel, tests.stream().filter(test -> isAskedHere(test, state)).toList(), checkAt, timer);
    }

    private static boolean isAskedHere(AlarmMessages test, DeliveryState state) {
        return !isForAll(test) && test.first().host().equals(state.roster.self());
    }

    private static boolean isForAll(AlarmMessages test) {
        return test.first().value().to().isEmpty();
    }

    /** Returns whether the base channel's result is recent enough for the test. A test of all channels requires a new result. */
    private boolean canAnswer(AlarmMessages test) {
        return base.hasResultFor(test.first().at(), isForAll(test) ? 0 : FRESH_MS);
    }

    /** Uses the base channel's result to answer the tests that need no separate check. A test waits for every host's answer. */
    List<Edit> answerTests(DeliveryState state, long offer, long now) {
        if (needsOwnCheck()) {
            return List.of();
        }
        return own.answer(own.unansweredTests(state, now).stream().filter(test -> !isAskedHere(test, state) && canAnswer(test)).toList(),
                base.lastResult(), offer);
    }

    /** Handles the result of a request on the person's own channel. */
    void observe(SendResult result, boolean isCheck, long now) {
        if (isCheck) {
            boolean areButtonsRefused = result.retryAfterMs() > 0;
            hasOwnProblem = !result.isSent() || areButtonsRefused;
            dailyAt = dailyAt == StepTimer.NEVER ? dailyAt : own.dailyAt(now);
        } else if (result.verdict() == SendResult.Verdict.REFUSED) {
            hasOwnProblem = true;
        } else {
            base.checkSoonAfter(result, now);
        }
    }

    /** Applies a finished check of the base channel to the person's channel, if it can be reused, and returns the logbook edits. */
    List<Edit> applyBaseResult(ConnectionCheck checked, long offer, long now) {
        return checked == base && !needsOwnCheck() && !own.isRunning() ? own.finished(base.lastResult(), offer, now) : List.of();
    }
}
