package sensornet.notify.delivery;

import java.util.List;
import java.util.Map;
import sensornet.base.BoundedMap;

/**
 * All topics share the requests that ntfy allows an address. So when the server has made one of them wait, all people of that base wait,
 * and then try one after the other. Otherwise a dozen people would take each request that becomes free from the owner, and their refused
 * tries would get the address banned.
 */
final class SharedPause {
    /** In this time twelve people have tried their alarms. All other requests come after that. */
    static final long ROUND_MS = 6_000;
    /** A little longer than the pause that follows ntfy's "too many requests", so that the base goes first. */
    private static final long PAUSE_MS = 11_000;
    /** Time for the next refusal to reach all hosts. */
    private static final long APART_MS = 500;
    /** If the base fails more often than this, giving way does not help it. */
    private static final int MAX_YIELDS = 3;
    private static final int MAX_BASES = 100;

    /** @param target of the topic that had to wait */
    private record Pause(long since, String target) {
    }

    /** By base. The logbook forgets a pause as soon as its channel gets through. */
    private final Map<String, Pause> latest = BoundedMap.of(MAX_BASES);

    /**
     * Notes new pauses, and tells the channel of each person until when it has to wait.
     *
     * @param turns at alarms, and at all other tasks
     */
    void holdBack(List<PersonChannel> people, List<Seen<Turn>> turns, DeliveryState state) {
        for (PersonChannel channel : people) {
            turns.stream().filter(turn -> isPauseOf(channel.person(), turn.value())).forEach(turn -> latest
                    .merge(channel.person().base(), new Pause(turn.since(), turn.value().target()), (a, b) -> b.since > a.since ? b : a));
        }
        List<String> targets = people.stream().map(channel -> channel.entry().traits().target()).toList();
        for (int i = 0; i < people.size(); i++) {
            Pause pause = latest.get(people.get(i).person().base());
            if (pause != null) {
                // Whoever was refused comes last, so that a topic which never gets through blocks no other.
                int place = Math.floorMod(i - targets.indexOf(pause.target) - 1, people.size());
                state.channels.get(people.get(i).id()).yieldsUntil = pause.since + PAUSE_MS + place * APART_MS;
            }
        }
    }

    private static boolean isPauseOf(Person person, Turn turn) {
        boolean isOfBase = turn.target().equals(person.base()) && turn.failures() <= MAX_YIELDS;
        return turn.holdMs() > 0 && (isOfBase || turn.target().equals(person.traits().target()));
    }
}
