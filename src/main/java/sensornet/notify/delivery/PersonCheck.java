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
    private final LocalChannel local;
    private final ConnectionCheck own;
    private final ConnectionCheck base;
    /** {@link StepTimer#NEVER} while another host has the daily check. */
    private long dailyAt = StepTimer.NEVER;
    /** While the server refuses her or her buttons, her base says nothing about her. She is then checked like any channel. */
    private boolean isRefused;

    PersonCheck(LocalChannel local, ConnectionCheck own, ConnectionCheck base) {
        this.local = local;
        this.own = own;
        this.base = base;
    }

    Optional<Send> next(DeliveryState state, StepTimer timer) {
        ChannelState channel = state.channels.get(local.spec.id());
        if (channel == null || !channel.isRunning()) {
            return Optional.empty();
        }
        if (isRefused) {
            return own.next(state, timer);
        }
        base.checkBy(local.meeting.checkAt());
        timer.lookAgainAt(local.meeting.checkAt());
        // Not the host with the turn, since that changes with each failure.
        boolean hasRunLongest = channel.rotation.hosts.get(0).host().equals(state.roster.self());
        if (!hasRunLongest) {
            dailyAt = StepTimer.NEVER;
        } else if (dailyAt == StepTimer.NEVER) {
            dailyAt = own.firstAt(timer.now);
        }
        return own.begin(channel, own.unansweredTests(state, timer.now).stream().filter(test -> isAskedHere(test, state)).toList(), dailyAt,
                timer);
    }

    private static boolean isAskedHere(AlarmMessages test, DeliveryState state) {
        return !isForAll(test) && test.first().host().equals(state.roster.self());
    }

    private static boolean isForAll(AlarmMessages test) {
        return test.first().value().to().isEmpty();
    }

    /** Answers the other tests for her, since whoever made them waits for every host. A test for all gives her base a fresh result. */
    List<Edit> answerTests(DeliveryState state, long offer, long now) {
        if (isRefused) {
            return List.of();
        }
        List<AlarmMessages> tests = own.unansweredTests(state, now).stream()
                .filter(test -> isForAll(test) ? base.hasResultSince(test.first().at()) : !isAskedHere(test, state)).toList();
        return own.answer(tests, base.lastResult(), offer);
    }

    /** One of her own requests has ended. */
    void observe(SendResult result, boolean isCheck, long now) {
        boolean isRefusal = !result.isSent() && result.verdict() != SendResult.Verdict.FAILED;
        if (isCheck) {
            isRefused = isRefusal || (result.isSent() && result.retryAfterMs() > 0);
            dailyAt = dailyAt == StepTimer.NEVER ? dailyAt : own.dailyAt(now);
        } else {
            isRefused |= result.verdict() == SendResult.Verdict.REFUSED;
        }
        if (!isRefusal) {
            base.checkSoonAfter(result, now);
        }
    }

    /** Returns what the result of a check changes for her. */
    List<Edit> follow(ConnectionCheck checked, long offer, long now) {
        return checked == base && !isRefused && !own.isRunning() ? own.finished(base.lastResult(), offer, now) : List.of();
    }
}
