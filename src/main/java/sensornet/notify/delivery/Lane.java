package sensornet.notify.delivery;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;
import sensornet.alarm.Notice;
import sensornet.alarm.Notice.State;
import sensornet.notify.delivery.ChannelState.Due;
import sensornet.notify.delivery.SendResult.Verdict;

/** One channel of this host while it has the turn: what goes out next, and when. */
final class Lane {
    /** A burst is over when nothing has come for this time. */
    private static final long QUIET_MS = 1_000;
    /** The longest wait for the end of a burst, and the shortest time between two messages to people. */
    private static final long BURST_MS = 5_000;
    private static final long MIN_REFUSED_MS = 10_000;
    private static final long MAX_REFUSED_MS = 3_600_000;

    final ChannelSpec spec;
    /** Null unless a request is under way. */
    Delivery.Send sending;
    /** The keys of what is being sent, and of the older messages that it makes untrue. */
    List<String> covered = List.of();
    /** Failures in a row here. Those that change nothing for other hosts are not in the logbook. */
    int failures;
    long notBefore = Long.MIN_VALUE;
    long heldUntil = Long.MIN_VALUE;
    /** What may follow the present request without another look at the logbook. Each still gets a request and a record of its own. */
    final Queue<Notice> following = new ArrayDeque<>();

    Lane(ChannelSpec spec) {
        this.spec = spec;
    }

    /** Whether the pause after the last request is over. */
    boolean isRested(ChannelState channel, boolean test, Wake wake) {
        long until = test ? heldUntil : notBefore;
        if (channel.turn != null) {
            Turn turn = channel.turn.value();
            until = Math.max(until, channel.turn.since() + (test || !channel.isFailing() ? turn.holdMs() : turn.waitMs()));
        }
        return wake.hasCome(until);
    }

    /** What this host may try now. A refused message comes again when it is twice as old. */
    static List<Due> eligible(List<Due> due, ChannelState channel, Seen<ChannelOffer> self, Wake wake) {
        return due.stream().filter(message -> {
            Seen<SendRecord> refusal = channel.refusal(message.notice(), self);
            return refusal == null || refusal.value().verdict() == Verdict.REFUSED
                    && wake.hasCome(refusal.at() + Math.max(MIN_REFUSED_MS, Math.min(MAX_REFUSED_MS, refusal.at() - message.at())));
        }).toList();
    }

    /**
     * Begins the next request, if it is time.
     *
     * @param due all that the channel lacks
     * @param eligible those of them that this host may try; not empty
     */
    Optional<Delivery.Send> begin(ChannelState channel, List<Due> due, List<Due> eligible, Wake wake) {
        Optional<Due> test = eligible.stream().filter(message -> message.notice().state() == State.TEST).findFirst();
        if (!isRested(channel, test.isPresent(), wake)) {
            return Optional.empty();
        }
        List<Due> batch = test.isPresent() || !spec.kind().isReadByPeople() ? List.of(test.orElse(eligible.get(0))) : eligible;
        if (test.isEmpty() && spec.kind().isReadByPeople()) {
            long oldest = batch.stream().mapToLong(Due::at).min().orElseThrow();
            long newest = batch.stream().mapToLong(Due::at).max().orElseThrow();
            if (!wake.hasCome(Math.min(newest + QUIET_MS, oldest + BURST_MS))) {
                return Optional.empty();
            }
        }
        if (test.isEmpty() && !spec.kind().isReadByPeople() && spec.delayMs() == 0 && eligible.size() == due.size()) {
            eligible.stream().skip(1).map(Due::notice).forEach(following::add);
        }
        covered = covered(due, batch);
        sending = new Delivery.Send(spec, batch.stream().map(Due::notice).toList());
        return Optional.of(sending);
    }

    /** Begins the next of {@link #following}, unless a request is under way. */
    Optional<Delivery.Send> proceed(Predicate<String> hushed) {
        while (sending == null && !following.isEmpty()) {
            Notice notice = following.remove();
            if (notice.state() != State.REMINDER || !hushed.test(notice.alarm())) {
                covered = List.of(notice.key());
                sending = new Delivery.Send(spec, List.of(notice));
                return Optional.of(sending);
            }
        }
        return Optional.empty();
    }

    /** A refused message must not be repeated after a later one on its subject has arrived: the last word is the present state. */
    private static List<String> covered(List<Due> due, List<Due> batch) {
        Set<Due> sent = new HashSet<>(batch);
        Set<String> subjects = new HashSet<>();
        List<String> keys = new ArrayList<>();
        for (int i = due.lastIndexOf(batch.get(batch.size() - 1)); i >= 0; i--) {
            Notice notice = due.get(i).notice();
            if (sent.contains(due.get(i))) {
                subjects.add(notice.subject());
            }
            if (subjects.contains(notice.subject())) {
                keys.add(notice.key());
            }
        }
        return keys;
    }

    void succeeded(long now) {
        failures = 0;
        notBefore = now + (spec.kind() == ChannelSpec.Kind.PING ? spec.delayMs() : spec.kind().isReadByPeople() ? BURST_MS : 0);
    }
}
