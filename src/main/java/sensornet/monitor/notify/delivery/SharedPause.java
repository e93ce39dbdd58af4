package sensornet.monitor.notify.delivery;

import java.util.List;
import java.util.Map;
import sensornet.base.BoundedMap;

/**
 * Shares ntfy's rate limit, which applies per IP address, among the topics of one server. When the server pauses one topic, all people on
 * the same base channel (see {@link Person}) wait, and then try one at a time. Without this, a dozen people's channels would take every
 * free request from the owner's channel, and their rejected attempts would get the address banned.
 */
final class SharedPause {
    /** The time that twelve people's channels need to try their alarms in turn. Their background requests wait this much longer. */
    static final long ROUND_MS = 6_000;
    /** How long people's channels wait. It is a little longer than the pause after HTTP 429, so that the base channel goes first. */
    private static final long PAUSE_MS = 11_000;
    /** The interval between two people's attempts. It lets all hosts learn of a new rejection before the next attempt. */
    private static final long SPACING_MS = 500;
    /** People's channels stop waiting for a base channel with more consecutive failures than this, since waiting does not help. */
    private static final int MAX_YIELDS = 3;
    private static final int MAX_BASES = 100;

    /** @param target the hash that identifies the topic that the server paused */
    private record Pause(long since, String target) {
    }

    /** The latest pause, by base channel. It is kept here because the logbook forgets a pause once the paused channel succeeds. */
    private final Map<String, Pause> latest = BoundedMap.of(MAX_BASES);

    /**
     * Records new pauses, and sets {@link ChannelState#yieldsUntil} on the channels of the affected people.
     *
     * @param turns the turns for sending alarms and for all background tasks
     */
    void holdBack(List<PersonChannel> people, List<Seen<Turn>> turns, DeliveryState state) {
        for (PersonChannel channel : people) {
            turns.stream().filter(turn -> isPauseOf(channel, turn.value(), state)).forEach(turn -> latest
                    .merge(channel.person().base(), new Pause(turn.since(), turn.value().target()), (a, b) -> b.since > a.since ? b : a));
        }
        List<String> targets = people.stream().map(channel -> channel.entry().traits().target()).toList();
        for (int i = 0; i < people.size(); i++) {
            Pause pause = latest.get(people.get(i).person().base());
            if (pause != null) {
                // The paused topic goes last, so that a topic that always fails does not block the others.
                int place = Math.floorMod(i - targets.indexOf(pause.target) - 1, people.size());
                state.channels.get(people.get(i).id()).yieldsUntil = pause.since + PAUSE_MS + place * SPACING_MS;
            }
        }
    }

    private static boolean isPauseOf(PersonChannel channel, Turn turn, DeliveryState state) {
        return turn.holdMs() > 0 && (turn.target().equals(channel.entry().traits().target()) || isOfBase(channel, turn, state));
    }

    private static boolean isOfBase(PersonChannel channel, Turn turn, DeliveryState state) {
        return turn.failures() <= MAX_YIELDS && state.channels.values().stream().map(each -> each.traits)
                .anyMatch(traits -> channel.hasBase(traits) && traits.hasTarget(turn.target()));
    }
}
