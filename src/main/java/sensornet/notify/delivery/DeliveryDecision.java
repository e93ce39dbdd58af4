package sensornet.notify.delivery;

import java.util.Optional;
import java.util.OptionalLong;
import sensornet.notify.Told;

/**
 * Whether a channel hears of an alarm, from when, and why. The sender and the page both ask this, so the page says what will happen.
 *
 * @param from the time before which the channel gets nothing
 */
record DeliveryDecision(Reason reason, long from) {
    enum Reason {
        /** The alarm is for other channels, a lost channel had it before it went, or it ended before the group had this one. */
        NOT_CONCERNED,
        /** It would have heard after its delay, but the alarm was acknowledged, snoozed or over before. */
        SPARED,
        AT_ONCE,
        AFTER_DELAY,
        /** The rule names a channel that no running host has. */
        AS_STAND_IN
    }

    /** @param isHushed whether the alarm is acknowledged or snoozed */
    static DeliveryDecision of(ChannelState channel, AlarmMessages alarm, Routing.Route route, boolean isHushed, long now) {
        if (!channel.concerns(alarm, route) || isNeedlessTest(alarm, route, now)) {
            return new DeliveryDecision(Reason.NOT_CONCERNED, StepTimer.NEVER);
        }
        if (route.standIns().contains(channel)) {
            if (alarm.messages().stream().allMatch(message -> route.taken().contains(message.key()))) {
                return new DeliveryDecision(Reason.NOT_CONCERNED, StepTimer.NEVER);
            }
            return new DeliveryDecision(Reason.AS_STAND_IN, alarm.first().at() + route.graceMs());
        }
        if (!waitsForDelay(channel, alarm, route, isHushed)) {
            return new DeliveryDecision(Reason.AT_ONCE, alarm.first().since());
        }
        if (alarm.isOver() || isHushed) {
            return new DeliveryDecision(Reason.SPARED, StepTimer.NEVER);
        }
        return new DeliveryDecision(Reason.AFTER_DELAY, alarm.unansweredSince() + channel.spec.delayMs());
    }

    /**
     * The same for the page; empty if the alarm does not concern the channel.
     *
     * @param toWall what turns a time of this host's monotonic clock into a time of day
     */
    static Optional<Told> shown(ChannelState channel, AlarmMessages alarm, Routing.Route route, boolean isHushed, long now, long toWall) {
        String name = channel.spec.id();
        OptionalLong sent = alarm.withCopies().stream().filter(channel::isSent).mapToLong(channel::sentAt).min();
        if (sent.isPresent()) {
            return Optional.of(new Told(name, Told.State.SENT, sent.getAsLong() + toWall));
        }
        DeliveryDecision decision = of(channel, alarm, route, isHushed, now);
        boolean isStuck = decision.from <= now && channel.failsToSend(alarm);
        return switch (decision.reason) {
            case NOT_CONCERNED -> Optional.empty();
            case SPARED -> Optional.of(new Told(name, Told.State.STOPPED, 0));
            case AT_ONCE, AFTER_DELAY, AS_STAND_IN ->
                    Optional.of(new Told(name, isStuck ? Told.State.FAILING : Told.State.DUE, decision.from + toWall));
        };
    }

    private static boolean isNeedlessTest(AlarmMessages alarm, Routing.Route route, long now) {
        boolean isOld = now - alarm.last().at() >= ChannelState.TEST_MS;
        boolean isOfRemovedChannel = route.named().isEmpty() && !route.lost().isEmpty();
        return alarm.isTest() && (isOld || isOfRemovedChannel);
    }

    private static boolean waitsForDelay(ChannelState channel, AlarmMessages alarm, Routing.Route route, boolean isHushed) {
        // Once somebody attends to it, no deputy has to be first.
        long delayMs = isHushed ? channel.spec.delayMs() : route.delayOf(channel);
        if (delayMs == 0 || alarm.isTest()) {
            return false;
        }
        // One who was told hears at once that it got worse, or a siren would pause.
        if (channel.wasTold(alarm) || alarm.replaces().stream().anyMatch(channel::isSent)) {
            return false;
        }
        // Nobody can acknowledge a late alarm, and somebody has to hear of it.
        return !alarm.first().value().late() || route.named().stream().anyMatch(named -> route.delayOf(named) == 0);
    }
}
