package sensornet.notify.delivery;

import java.util.List;
import java.util.Optional;
import sensornet.logbook.Edit;
import sensornet.notify.delivery.Delivery.Send;

/**
 * The connection check of a person. She shares server and login with her base, so the result of the base counts as hers. Only the rights
 * to her topics are her own: one host checks those daily, and so does the host on which somebody tests her phone.
 *
 * <p>ntfy counts each check as two bad requests, and bans an address that makes a hundred. Three hosts that each checked twelve people
 * would get near that with one test.
 */
final class PersonCheck {
    /** Several people may be added in a row, each with a test. */
    private static final long FRESH_MS = 30_000;

    private final LocalChannel local;
    private final ConnectionCheck own;
    private final ConnectionCheck base;
    /** {@link StepTimer#NEVER} while another host has the daily check. */
    private long dailyAt = StepTimer.NEVER;
    /** Whether her last check here has found something, or the server has refused one of her requests since. */
    private boolean hasOwnTrouble;
    /** Whether the server denies some host her topic, or this host that of her base. Rights are given topic by topic. */
    private boolean areRightsInDoubt;

    PersonCheck(LocalChannel local, ConnectionCheck own, ConnectionCheck base) {
        this.local = local;
        this.own = own;
        this.base = base;
    }

    /** Her base then says nothing about her, and she is checked like any channel. */
    private boolean standsAlone() {
        return hasOwnTrouble || areRightsInDoubt || isDenial(base.lastResult().problem());
    }

    private static boolean isDenial(String problem) {
        return SendProblem.parse(problem).httpStatus() == 403;
    }

    Optional<Send> next(DeliveryState state, StepTimer timer) {
        ChannelState channel = state.channels.get(local.spec.id());
        if (channel == null || !channel.isRunning()) {
            return Optional.empty();
        }
        areRightsInDoubt = channel.written.values().stream().map(SendFault::problem).anyMatch(PersonCheck::isDenial);
        if (standsAlone()) {
            return own.next(state, timer);
        }
        List<AlarmMessages> tests = own.unansweredTests(state, timer.now);
        boolean needsFreshResult = tests.stream().anyMatch(test -> !isForAll(test) && !isAskedHere(test, state) && !canAnswer(test));
        base.checkBy(needsFreshResult ? timer.now : local.reconnectDelay.checkAt());
        // Not the host with the turn, since that changes with each failure.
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

    /** A test for all gives her base a fresh result by itself. */
    private boolean canAnswer(AlarmMessages test) {
        return base.hasResultFor(test.first().at(), isForAll(test) ? 0 : FRESH_MS);
    }

    /** Answers the other tests for her, since whoever made them waits for every host. */
    List<Edit> answerTests(DeliveryState state, long offer, long now) {
        if (standsAlone()) {
            return List.of();
        }
        return own.answer(own.unansweredTests(state, now).stream().filter(test -> !isAskedHere(test, state) && canAnswer(test)).toList(),
                base.lastResult(), offer);
    }

    /** One of her own requests has ended. */
    void observe(SendResult result, boolean isCheck, long now) {
        if (isCheck) {
            boolean areButtonsRefused = result.retryAfterMs() > 0;
            hasOwnTrouble = !result.isSent() || areButtonsRefused;
            dailyAt = dailyAt == StepTimer.NEVER ? dailyAt : own.dailyAt(now);
        } else if (result.verdict() == SendResult.Verdict.REFUSED) {
            hasOwnTrouble = true;
        } else {
            base.checkSoonAfter(result, now);
        }
    }

    /** Returns what the result of a check changes for her. */
    List<Edit> follow(ConnectionCheck checked, long offer, long now) {
        return checked == base && !standsAlone() && !own.isRunning() ? own.finished(base.lastResult(), offer, now) : List.of();
    }
}
