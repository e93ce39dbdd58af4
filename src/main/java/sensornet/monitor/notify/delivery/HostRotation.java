package sensornet.monitor.notify.delivery;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The hosts that take turns at one job, such as sending on a channel, and whose {@link Turn} it is. If a, b and c have the channel and b
 * fails to send, c gets the turn, and after c comes a.
 */
final class HostRotation {
    private static final long MIN_TURN_MS = 1_000;

    /** The offers of the running hosts, longest running first. */
    final List<Seen<ChannelOffer>> hosts = new ArrayList<>();
    /** The turn recorded in the logbook, or null if it has never been passed. */
    Seen<Turn> turn;

    /**
     * Returns the host that was given the turn, or else the longest running host, or null if no host is running. So a newly started host
     * does not displace one that may be sending.
     */
    Seen<ChannelOffer> sender() {
        return hosts.stream().filter(h -> turn != null && h.host().equals(turn.value().host()) && h.clock() == turn.value().offer())
                .findFirst().orElse(hosts.isEmpty() ? null : hosts.get(0));
    }

    /** The logical clock of the turn; 0 if it has never been passed. */
    long turnClock() {
        return turn == null ? 0 : turn.clock();
    }

    /** Returns whether another host has the turn, as when it took over while this host's request was still running. */
    boolean isWithAnother(String self) {
        return !hosts.isEmpty() && !sender().host().equals(self);
    }

    /** Returns a turn for the given host that carries over the last error and the rest of any pause that the service demanded. */
    Turn handedTo(Seen<ChannelOffer> host, long now) {
        return failure().passedTo(host, turn == null ? 0 : now - turn.since());
    }

    /** Returns the other hosts, in the order in which they get the turn after the given host. */
    List<Seen<ChannelOffer>> after(String host) {
        int index = hosts.stream().map(Seen::host).toList().indexOf(host);
        List<Seen<ChannelOffer>> others = new ArrayList<>(hosts.subList(index + 1, hosts.size()));
        others.addAll(hosts.subList(0, Math.max(0, index)));
        return others;
    }

    /**
     * Returns whether the last attempt failed and the failure still applies. A restart of the failing host clears it, since the URL may
     * have been fixed, unless the host still uses a destination that demanded a pause.
     */
    boolean isFailing() {
        if (turn == null || turn.value().problem().isEmpty()) {
            return false;
        }
        return hosts.stream().filter(host -> host.host().equals(turn.host()) && host.clock() > turn.clock()).allMatch(this::isStillHeld);
    }

    private boolean isStillHeld(Seen<ChannelOffer> restarted) {
        return turn.value().holdMs() > 0
                && restarted.value().channels().values().stream().anyMatch(entry -> entry.traits().target().equals(turn.value().target()));
    }

    /** Returns the turn that records the current failure, or a placeholder with an empty problem if there is no failure. */
    Turn failure() {
        return isFailing() ? turn.value() : Turn.working("", 0);
    }

    /**
     * Returns the turn to write after this host failed to send. Returns empty if the host no longer has the turn, or if there is nothing
     * new to record because the only host failed as before.
     */
    Optional<Turn> afterFailure(String self, int failures, long backoffMs, SendResult result, String target) {
        return Stream.concat(after(self).stream(), hosts.stream()).findFirst().filter(next -> !isWithAnother(self))
                .map(next -> Turn.afterFailure(next, failures, backoffMs, self, result, target))
                .filter(next -> !next.host().equals(self) || next.holdMs() > 0 || !next.problem().readsLike(failure().problem()));
    }

    /** Returns the steady time until which the destination has asked all hosts to wait. It is in the past if there is no pause. */
    long heldUntil(String target) {
        boolean binds = turn != null && (turn.value().target().isEmpty() ? isFailing() : turn.value().target().equals(target));
        return binds ? turn.since() + turn.value().holdMs() : Long.MIN_VALUE;
    }

    /**
     * Returns the steady time until which a host keeps the turn even if it cannot send yet. A host does not know how long the others must
     * wait, so two waiting hosts would otherwise pass the turn back and forth in a tight loop.
     */
    long staysUntil() {
        return turn == null ? Long.MIN_VALUE : Math.max(backsOffUntil(), turn.since() + MIN_TURN_MS);
    }

    /** Returns the steady time at which the backoff after the last failure ends, ignoring any pause that the service demanded. */
    long backsOffUntil() {
        if (!isFailing()) {
            return Long.MIN_VALUE;
        }
        // If the service demanded a pause, the turn's wait includes that pause, so recompute the backoff alone.
        Turn last = turn.value();
        return turn.since() + (last.holdMs() > 0 ? Turn.backoffMs(last.failures(), hosts.size()) : last.waitMs());
    }
}
