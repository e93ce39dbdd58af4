package sensornet.monitor.notify.delivery;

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
import sensornet.domain.health.DegradedHosts;
import sensornet.domain.health.StallDetector;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.notice.Notice.State;
import sensornet.monitor.notify.delivery.ChannelState.Due;
import sensornet.monitor.notify.delivery.SendResult.Verdict;
import sensornet.monitor.notify.message.ChannelTraits;

/**
 * A channel of this host, with the state that only this host knows. While the host has the {@link Turn}, this class decides what to send
 * next, and when. Otherwise it decides when to take the turn over.
 */
final class LocalChannel {
    /** A burst of messages is over when no new message has become due for this long. */
    private static final long QUIET_MS = 1_000;
    /** The longest wait for the end of a burst, and the pause before this host sends people the next batch of alarm messages. */
    private static final long BURST_MS = 5_000;
    private static final long MIN_REFUSED_MS = 10_000;
    private static final long MAX_REFUSED_MS = 3_600_000;

    /** The channel's description. It is replaced only for a person's channel, whose delay can change. */
    ChannelSpec spec;
    final ChannelTraits traits;
    final MessageThrottle throttle = new MessageThrottle();
    final ReconnectDelay reconnectDelay = new ReconnectDelay();
    final Takeover takeover = new Takeover();
    /** Counts requests that used the channel's quota. Any increment makes {@link QuotaWatch} query the quota again. */
    long requests;
    /** A task sets this steady time to request a quota figure at least that recent. */
    long quotaWantedAt = StepTimer.AT_ONCE;
    /** The steady time at which the last finished quota query began. */
    long quotaCheckedAt = StepTimer.AT_ONCE;
    private long begunAt;
    /** The message or ping that is being sent, or null. */
    Delivery.Send sending;
    /** The keys of the messages being sent, and of the older messages that they supersede. */
    List<String> covered = List.of();
    /** The notices that {@link RepeatTask} is sending again. */
    List<Notice> repeating = List.of();
    /** The number of consecutive failures. It is kept locally because the logbook omits failures that affect no other host. */
    int failures;
    /** The steady time at which this host's last failed attempt ended. */
    long failedAt = StepTimer.AT_ONCE;
    long notBefore = Long.MIN_VALUE;
    long heldUntil = Long.MIN_VALUE;
    /** Messages to send after the current request without rereading the logbook. Each gets its own request and send record. */
    final Queue<Notice> queued = new ArrayDeque<>();

    LocalChannel(ChannelSpec spec, ChannelTraits traits) {
        this.spec = spec;
        this.traits = traits;
    }

    void noteLastFailure(DeliveryState state) {
        Optional.ofNullable(state.channels.get(spec.id())).ifPresent(channel -> channel.failedHereAt = failedAt);
    }

    /** Returns the steady time at which the pause that the service demanded ends. Tests wait for this pause, but skip the backoff. */
    long holdEndsAt(ChannelState channel) {
        long ownEnd = Math.max(heldUntil, channel.rotation.heldUntil(traits.target()));
        return Math.max(ownEnd, channel.yieldsUntil);
    }

    /** Returns the steady time at which both the service's pause and Sensornet's own backoff or sending interval are over. */
    long pauseEndsAt(ChannelState channel) {
        return Math.max(holdEndsAt(channel), Math.max(notBefore, channel.rotation.backsOffUntil()));
    }

    /** Returns when the host may try the message alone: never if it was forbidden. After a refusal, older messages wait longer. */
    private static long tryAt(Due message, ChannelState channel, Seen<ChannelOffer> self) {
        Seen<SendRecord> refusal = channel.refusal(message.notice(), self);
        if (refusal == null) {
            return message.at();
        }
        if (refusal.value().verdict() != Verdict.REFUSED) {
            return StepTimer.NEVER;
        }
        long ageMs = refusal.at() - message.at();
        return refusal.at() + Math.clamp(ageMs, MIN_REFUSED_MS, MAX_REFUSED_MS);
    }

    /**
     * Returns the due messages that the given host may try now, and schedules a step for the rest. A refused alarm is retried along with
     * its all-clear, so that the all-clear does not arrive alone.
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
     * Chooses a host to pass the turn to when the service refuses this host or makes it wait. Another host may have a valid token, or a
     * different destination.
     *
     * @param held whether the service has asked this host to wait
     */
    Optional<Seen<ChannelOffer>> chooseOtherHost(List<Due> due, ChannelState channel, Seen<ChannelOffer> self, boolean held,
            StepTimer timer) {
        for (Seen<ChannelOffer> other : channel.rotation.after(self.host())) {
            String target = channel.on(other).traits().target();
            boolean sharesHold = held && target.equals(traits.target());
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
     * Tracks whether the host with the turn has stalled: it leaves messages unsent, or it is degraded and responsible for pings.
     *
     * @return the steady time at which this host should take the turn, or {@link Long#MAX_VALUE} for never
     */
    long scheduleTakeover(List<Due> due, ChannelState channel, Seen<ChannelOffer> self, DegradedHosts degraded, StepTimer timer) {
        boolean couldSend = channel.hasUnrefused(due, self);
        if (!couldSend) {
            // A message that the service refused counts as overdue only when both this host and the sender may try it again.
            List<Due> eligibleHere = takeEligible(due, channel, self, timer);
            List<Due> eligibleOnBoth = takeEligible(eligibleHere, channel, channel.rotation.sender(), timer);
            couldSend = !eligibleOnBoth.isEmpty();
        }
        long owedFrom = couldSend ? pauseEndsAt(channel) : StepTimer.NEVER;
        timer.lookAgainAt(owedFrom);
        boolean owes = timer.isDue(owedFrom);
        Takeover.Owed owed = null;
        if (owes) {
            owed = new Takeover.Owed(channel.lastSentClock(), StallDetector.TAKEOVER_MS);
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
     * Starts the next request if it is due, or else schedules a step.
     *
     * @param due all of the channel's due messages
     * @param eligible the due messages that this host may try; not empty
     * @param open the open alarms that the channel was notified of, and that are neither acknowledged nor snoozed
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
            eligible.stream().skip(1).map(Due::notice).takeWhile(notice -> !notice.late()).forEach(queued::add);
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

    /** Rewords the request's notices for people who read them at {@code wallMs}. Programs get the logbook's text unchanged. */
    Delivery.Send worded(Delivery.Send send, long wallMs) {
        UnaryOperator<List<Notice>> asRead = notices -> notices.stream().map(notice -> notice.asReadAt(wallMs)).toList();
        return traits.isReadByPeople() ? new Delivery.Send(spec, asRead.apply(send.notices()), asRead.apply(send.stillOpen()), null) : send;
    }

    /** Returns when to stop waiting for more messages. People get a burst of messages as one notification. */
    private static long burstEndsAt(List<Due> burst) {
        long oldest = burst.stream().mapToLong(Due::at).min().orElseThrow();
        long newest = burst.stream().mapToLong(Due::at).max().orElseThrow();
        return Math.min(newest + QUIET_MS, oldest + BURST_MS);
    }

    /**
     * Returns the reminders to add to a batch. A reminder to people lists every alarm in {@code open}. Also, if a logger's backlog reveals
     * a past alarm while the sensor has another alarm open, the all-clear gets a reminder so that the sensor does not look fine.
     */
    private List<Notice> stillOpen(List<Notice> batch, Supplier<Stream<Notice>> open) {
        boolean isRound = traits.isReadByPeople() && batch.stream().anyMatch(notice -> notice.state() == State.REMINDER);
        Set<String> ended = batch.stream().filter(n -> n.late() && n.state() == State.CLEARED).map(Notice::subject)
                .collect(Collectors.toSet());
        if (!isRound && ended.isEmpty()) {
            return List.of();
        }
        Set<String> included = batch.stream().map(Notice::alarm).collect(Collectors.toSet());
        long number = Long.parseUnsignedLong(batch.get(0).key(), 16); // This gives the reminders unique keys.
        return open.get().filter(n -> !included.contains(n.alarm()) && (isRound || ended.contains(n.subject())))
                .map(n -> n.asReminder(number)).toList();
    }

    /** Starts sending the next message in {@link #queued}, unless a request is running. */
    Optional<Delivery.Send> sendQueued(Predicate<String> silenced) {
        while (sending == null && !queued.isEmpty()) {
            Notice notice = queued.remove();
            if (notice.state() != State.REMINDER || !silenced.test(notice.alarm())) {
                covered = List.of(notice.key());
                sending = new Delivery.Send(spec, List.of(notice));
                return Optional.of(sending);
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the keys of the batch and of earlier due messages on the same subjects, which all count as sent. This keeps a refused message
     * from being retried after a later one, so the last message received shows the current state.
     */
    private static List<String> covered(List<Due> due, List<Due> batch) {
        // Compare keys, not records, so that the first alarm does not wait for the JVM to generate the records' hashCode methods.
        Set<String> sent = batch.stream().map(message -> message.notice().key()).collect(Collectors.toSet());
        Set<String> subjects = new HashSet<>();
        List<String> keys = new ArrayList<>();
        for (int i = due.lastIndexOf(batch.getLast()); i >= 0; i--) {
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
            // Count from the ping's due time, so that neither a slow response nor a late timer stretches the interval.
            notBefore = (notBefore > begunAt - spec.delayMs() / 2 ? notBefore : begunAt) + spec.delayMs();
        }
    }
}
