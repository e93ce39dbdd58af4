package sensornet.notify.delivery;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.alarm.Notice;
import sensornet.alarm.Notice.State;
import sensornet.internal.health.DegradedHosts;
import sensornet.internal.health.StallDetector;
import sensornet.internal.message.ChannelTraits;
import sensornet.notify.delivery.ChannelState.Due;
import sensornet.notify.delivery.SendResult.Verdict;

/**
 * One channel that this host has, with what only this host knows of it. While the host has the {@link Turn}, this class says what goes out
 * next, and when. While another has it, it says when to take it over.
 */
final class LocalChannel {
    /** A burst is over when nothing has come for this time. */
    private static final long QUIET_MS = 1_000;
    /** The longest wait for the end of a burst, and the shortest time between two messages to people. */
    private static final long BURST_MS = 5_000;
    private static final long MIN_REFUSED_MS = 10_000;
    private static final long MAX_REFUSED_MS = 3_600_000;

    /** Only the delay of a person changes. */
    ChannelSpec spec;
    final ChannelTraits traits;
    final MessageThrottle throttle = new MessageThrottle();
    final ReconnectDelay reconnectDelay = new ReconnectDelay();
    final Takeover takeover = new Takeover();
    /** How many requests of this channel have used its quota. */
    long requests;
    /** A task wants to know the quota as of that time or later, and {@link QuotaWatch} says of which time it is known. */
    long wantsQuotaOf = StepTimer.AT_ONCE;
    long knowsQuotaOf = StepTimer.AT_ONCE;
    private long begunAt;
    /** Null unless a request is under way. */
    Delivery.Send sending;
    /** The keys of what is being sent, and of the older messages that it makes untrue. */
    List<String> covered = List.of();
    /** What {@link RepeatTask} is sending. */
    List<Notice> repeating = List.of();
    /** Failures in a row here. Those that change nothing for other hosts are not in the logbook. */
    int failures;
    long notBefore = Long.MIN_VALUE;
    long heldUntil = Long.MIN_VALUE;
    /** What may follow the present request without another look at the logbook. Each still gets a request and a record of its own. */
    final Queue<Notice> following = new ArrayDeque<>();

    LocalChannel(ChannelSpec spec, ChannelTraits traits) {
        this.spec = spec;
        this.traits = traits;
    }

    /** Until when the service has asked us to wait. A test waits only for this. */
    long holdEndsAt(ChannelState channel) {
        long ownEnd = Math.max(heldUntil, channel.rotation.heldUntil(traits.target()));
        return Math.max(ownEnd, channel.yieldsUntil);
    }

    /** When the whole pause after the last request ends: the one that the service has asked for, and our own. */
    long pauseEndsAt(ChannelState channel) {
        return Math.max(holdEndsAt(channel), Math.max(notBefore, channel.rotation.backsOffUntil()));
    }

    /** When that host may try the message. A refused one comes again when it is twice as old. */
    private static long tryAt(Due message, ChannelState channel, Seen<ChannelOffer> self) {
        Seen<SendRecord> refusal = channel.refusal(message.notice(), self);
        if (refusal == null) {
            return message.at();
        }
        if (refusal.value().verdict() != Verdict.REFUSED) {
            return StepTimer.NEVER;
        }
        long ageMs = refusal.at() - message.at();
        return refusal.at() + Math.max(MIN_REFUSED_MS, Math.min(MAX_REFUSED_MS, ageMs));
    }

    /**
     * Returns what that host may try now, and asks for a step for the rest. A refused alarm gets another try with its all-clear, which must
     * not come alone.
     */
    List<Due> takeEligible(List<Due> due, ChannelState channel, Seen<ChannelOffer> self, StepTimer timer) {
        Map<String, Long> triedFrom = new HashMap<>();
        for (Due message : due) {
            long at = tryAt(message, channel, self);
            timer.whenDue(at, () -> triedFrom.merge(message.notice().subject(), at, Math::max));
        }
        return due.stream().filter(message -> {
            Long from = triedFrom.get(message.notice().subject());
            Seen<SendRecord> refusal = channel.refusal(message.notice(), self);
            return from != null && (refusal == null || traits.isReadByPeople() || refusal.at() < from);
        }).toList();
    }

    /**
     * Chooses a host to pass the turn to when the service refuses this one, or makes it wait. Another may have a better token, or another
     * destination.
     *
     * @param held whether the service makes this host wait
     */
    Optional<Seen<ChannelOffer>> chooseOtherHost(List<Due> due, ChannelState channel, Seen<ChannelOffer> self, boolean held,
            StepTimer timer) {
        for (Seen<ChannelOffer> other : channel.rotation.after(self.host())) {
            String target = channel.on(other).traits().target();
            boolean sharesHold = held && (target.isEmpty() || target.equals(traits.target()));
            if (sharesHold || !channel.hasUnrefused(due, other)) {
                continue;
            }
            long backsOffUntil = held ? channel.rotation.staysUntil() : StepTimer.AT_ONCE;
            long freeAt = timer.isDue(backsOffUntil) ? channel.rotation.heldUntil(target) : backsOffUntil;
            if (timer.isDue(freeAt)) {
                return Optional.of(other);
            }
            timer.lookAgainAt(freeAt);
        }
        return Optional.empty();
    }

    /**
     * Notes what the host with the turn owes: messages that it has left unsent, or a ping that it is not trusted with.
     *
     * @return when to take the turn from it; {@link Long#MAX_VALUE} for never
     */
    long timeTakeover(List<Due> due, ChannelState channel, Seen<ChannelOffer> self, DegradedHosts degraded, StepTimer timer) {
        boolean couldSend = channel.hasUnrefused(due, self);
        if (!couldSend) {
            // What both hosts were refused is owed only when both may try again.
            List<Due> eligibleHere = takeEligible(due, channel, self, timer);
            List<Due> eligibleOnBoth = takeEligible(eligibleHere, channel, channel.rotation.sender(), timer);
            couldSend = !eligibleOnBoth.isEmpty();
        }
        long owedFrom = couldSend ? pauseEndsAt(channel) : StepTimer.NEVER;
        timer.lookAgainAt(owedFrom);
        boolean owes = timer.isDue(owedFrom);
        Takeover.Owed owed = null;
        if (owes) {
            owed = new Takeover.Owed(channel.lastSent(), StallDetector.PATIENCE_MS);
        } else if (spec.kind() == ChannelSpec.Kind.PING) {
            owed = Takeover.suspected(channel.rotation, self, degraded);
        }
        long at = takeover.at(channel.rotation, self, owed, timer.now);
        if (owes) {
            takeover.askForQuotaBefore(at, this, timer);
        }
        return at;
    }

    /**
     * Begins the next request, if it is time.
     *
     * @param due all that the channel lacks
     * @param eligible those of them that this host may try; not empty
     * @param open the open alarms that the channel knows of, and that are not hushed
     */
    Optional<Delivery.Send> begin(ChannelState channel, List<Due> due, List<Due> eligible, Supplier<Stream<Notice>> open, StepTimer timer) {
        Optional<Due> test = eligible.stream().filter(message -> message.notice().state() == State.TEST).findFirst();
        boolean gathersBurst = test.isEmpty() && traits.isReadByPeople();
        long freeAt = test.isPresent() ? holdEndsAt(channel) : pauseEndsAt(channel);
        long sendAt = gathersBurst && timer.isDue(freeAt) ? burstEndsAt(eligible) : freeAt;
        if (!timer.isDue(sendAt)) {
            timer.lookAgainAt(sendAt);
            return Optional.empty();
        }
        List<Due> batch = gathersBurst ? eligible : List.of(test.orElse(eligible.get(0)));
        if (test.isEmpty() && !traits.isReadByPeople() && spec.delayMs() == 0 && eligible.size() == due.size()) {
            eligible.stream().skip(1).map(Due::notice).takeWhile(notice -> !notice.late()).forEach(following::add);
        }
        covered = covered(due, batch);
        List<Notice> notices = batch.stream().map(Due::notice).toList();
        return begin(new Delivery.Send(spec, notices, stillOpen(notices, open), null), timer.now);
    }

    Optional<Delivery.Send> begin(Delivery.Send send, long now) {
        sending = send;
        begunAt = now;
        return Optional.of(send);
    }

    /** The request as it goes out at that time of day. Programs get the text of the logbook. */
    Delivery.Send worded(Delivery.Send send, long wallMs) {
        UnaryOperator<List<Notice>> asRead = notices -> notices.stream().map(notice -> notice.asReadAt(wallMs)).toList();
        return traits.isReadByPeople() ? new Delivery.Send(spec, asRead.apply(send.notices()), asRead.apply(send.stillOpen()), null) : send;
    }

    /** People get the messages of a burst as one, so the first waits a moment for more. */
    private static long burstEndsAt(List<Due> burst) {
        long oldest = burst.stream().mapToLong(Due::at).min().orElseThrow();
        long newest = burst.stream().mapToLong(Due::at).max().orElseThrow();
        return Math.min(newest + QUIET_MS, oldest + BURST_MS);
    }

    /**
     * The reminders to add to a message. People who get one reminder are told of every open alarm. And if a logger's backlog tells of an
     * alarm that is over, while its sensor is in alarm again now, the all-clear must not be the last word.
     */
    private List<Notice> stillOpen(List<Notice> batch, Supplier<Stream<Notice>> open) {
        boolean isRound = traits.isReadByPeople() && batch.stream().anyMatch(notice -> notice.state() == State.REMINDER);
        Set<String> ended = batch.stream().filter(n -> n.late() && n.state() == State.CLEARED).map(Notice::subject)
                .collect(Collectors.toSet());
        if (!isRound && ended.isEmpty()) {
            return List.of();
        }
        Set<String> included = batch.stream().map(Notice::alarm).collect(Collectors.toSet());
        long number = Long.parseUnsignedLong(batch.get(0).key(), 16); // gives a key that no other reminder has
        return open.get().filter(n -> !included.contains(n.alarm()) && (isRound || ended.contains(n.subject())))
                .map(n -> n.asReminder(number)).toList();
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
        // By key, so that the first alarm does not wait for Java to generate the hash functions of these records.
        Set<String> sent = batch.stream().map(message -> message.notice().key()).collect(Collectors.toSet());
        Set<String> subjects = new HashSet<>();
        List<String> keys = new ArrayList<>();
        for (int i = due.lastIndexOf(batch.get(batch.size() - 1)); i >= 0; i--) {
            Notice notice = due.get(i).notice();
            if (sent.contains(notice.key())) {
                subjects.add(notice.subject());
            }
            if (subjects.contains(notice.subject())) {
                keys.add(notice.key());
            }
        }
        return keys;
    }

    void succeeded(Delivery.Send send, long now) {
        failures = 0;
        requests++;
        throttle.sent(send.notices(), now);
        if (spec.kind() != ChannelSpec.Kind.PING) {
            notBefore = now + (traits.isReadByPeople() ? BURST_MS : 0);
        } else if (send.notices().isEmpty()) {
            // From when it was due, so that neither a slow answer nor a late timer stretches the interval.
            notBefore = (notBefore > begunAt - spec.delayMs() / 2 ? notBefore : begunAt) + spec.delayMs();
        }
    }
}
