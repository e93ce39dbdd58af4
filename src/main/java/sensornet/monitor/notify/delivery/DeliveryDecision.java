package sensornet.monitor.notify.delivery;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Whether a channel is notified of an alarm, when, and why. Sending and the dashboard both use this decision, so the dashboard shows what
 * will really happen.
 *
 * @param from the earliest steady time at which the channel is notified, or {@link StepTimer#NEVER}
 */
record DeliveryDecision(Reason reason, long from) {
    enum Reason {
        /**
         * The channel does not need the alarm. For example, the alarm is for other channels, ended before this channel was added, or
         * already reached the channel that this one stands in for.
         */
        NOT_CONCERNED,
        /** The alarm was acknowledged, snoozed or cleared before this delayed channel was notified. */
        SPARED,
        AT_ONCE,
        AFTER_DELAY,
        /** The channel is notified in place of one that the rule names but no running host has. */
        AS_STAND_IN
    }

    /** @param isSilenced whether the alarm is acknowledged or snoozed */
    static DeliveryDecision of(ChannelState channel, AlarmMessages alarm, DeliveryState state, boolean isSilenced, long now) {
        Routing.Route route = state.route(alarm);
        if (!channel.concerns(alarm, route) || isNeedlessTest(alarm, route, now)) {
            return new DeliveryDecision(Reason.NOT_CONCERNED, StepTimer.NEVER);
        }
        if (route.standIns().contains(channel)) {
            if (alarm.messages().stream().allMatch(message -> route.delivered().contains(message.key()))) {
                return new DeliveryDecision(Reason.NOT_CONCERNED, StepTimer.NEVER);
            }
            return new DeliveryDecision(Reason.AS_STAND_IN, alarm.first().at() + route.graceMs());
        }
        if (!waitsForDelay(channel, alarm, route, isSilenced)) {
            return new DeliveryDecision(Reason.AT_ONCE, alarm.first().since());
        }
        if (!isSilenced && isMissedByAll(channel, alarm, state)) {
            // Unless it has just failed here, an earlier channel may be back from the same outage. It gets half of the time until expiry.
            long waitMs = awaitsEarlierChannel(channel, alarm, route, now) ? DeliveryCleanup.giveUpMs(state.isCrowded) / 2 : 0;
            return new DeliveryDecision(Reason.AFTER_DELAY, alarm.last().since() + waitMs);
        }
        if (alarm.isOver() || isSilenced) {
            return new DeliveryDecision(Reason.SPARED, StepTimer.NEVER);
        }
        return new DeliveryDecision(Reason.AFTER_DELAY, alarm.unansweredSince() + channel.spec.delayMs());
    }

    /**
     * Returns the channel's notification status for the dashboard, or empty if the alarm does not concern the channel.
     *
     * @param toWall the offset in milliseconds that converts this host's steady time to wall-clock time
     */
    static Optional<Told> status(ChannelState channel, AlarmMessages alarm, DeliveryState state, boolean isSilenced, long now,
            long toWall) {
        String name = channel.spec.id();
        OptionalLong sent = alarm.withCopies().stream().filter(channel::isSent).mapToLong(channel::sentAt).min();
        if (sent.isPresent()) {
            return Optional.of(new Told(name, Told.State.SENT, sent.getAsLong() + toWall));
        }
        DeliveryDecision decision = of(channel, alarm, state, isSilenced, now);
        boolean isStuck = decision.from <= now && channel.failsToSend(alarm);
        return switch (decision.reason) {
            case NOT_CONCERNED -> Optional.empty();
            case SPARED -> Optional.of(new Told(name, Told.State.STOPPED, 0));
            case AT_ONCE, AFTER_DELAY, AS_STAND_IN ->
                    Optional.of(new Told(name, isStuck ? Told.State.FAILING : Told.State.DUE, decision.from + toWall));
        };
    }

    /** Returns whether the alarm outlasted the channel's delay unanswered, and then ended before any channel could deliver it. */
    private static boolean isMissedByAll(ChannelState channel, AlarmMessages alarm, DeliveryState state) {
        if (!alarm.isOver() || alarm.last().value().unansweredMs() < state.route(alarm).delayOf(channel)) {
            return false;
        }
        return Stream.concat(Stream.of(alarm), Stream.ofNullable(alarm.twin())).flatMap(copy -> copy.messages().stream())
                .noneMatch(state.routing::isSentAnywhere);
    }

    /** Returns whether a channel with a shorter delay may still deliver the ended alarm, which would spare this channel. */
    private static boolean awaitsEarlierChannel(ChannelState channel, AlarmMessages alarm, Routing.Route route, long now) {
        return route.named().stream().filter(other -> route.delayOf(other) < route.delayOf(channel))
                .anyMatch(other -> other.concerns(alarm, route) && other.mayWork(now));
    }

    private static boolean isNeedlessTest(AlarmMessages alarm, Routing.Route route, long now) {
        boolean isOld = now - alarm.last().at() >= ChannelState.TEST_TIMEOUT_MS;
        boolean isOfRemovedChannel = route.named().isEmpty() && !route.lost().isEmpty();
        return alarm.isTest() && (isOld || isOfRemovedChannel);
    }

    private static boolean waitsForDelay(ChannelState channel, AlarmMessages alarm, Routing.Route route, boolean isSilenced) {
        // The route may waive the first person's delay, but that is unnecessary once the alarm is acknowledged or snoozed.
        long delayMs = isSilenced ? channel.spec.delayMs() : route.delayOf(channel);
        if (delayMs == 0 || alarm.isTest()) {
            return false;
        }
        // Skip the delay if the channel already knows of this alarm or the one it replaces, so that a siren does not pause.
        if (channel.wasNotified(alarm) || alarm.replaces().stream().anyMatch(channel::isSent)) {
            return false;
        }
        // A late alarm is over and cannot be acknowledged. If every channel has a delay, skip the delay so that somebody is notified.
        return !alarm.first().value().late() || route.named().stream().anyMatch(named -> route.delayOf(named) == 0);
    }
}
