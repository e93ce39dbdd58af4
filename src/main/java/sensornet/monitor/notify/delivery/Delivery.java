package sensornet.monitor.notify.delivery;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import sensornet.domain.health.DegradedHosts;
import sensornet.monitor.alarm.book.AlarmRecords;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.delivery.ChannelState.Due;
import sensornet.monitor.notify.delivery.SendResult.Verdict;
import sensornet.monitor.notify.message.ChannelTraits;
import sensornet.monitor.notify.message.Errand;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.Roster;

/**
 * Decides which notifications this host sends, and when. On each channel, the host with the {@link Turn} sends the messages that the
 * logbook does not show as sent, and records them. If sending fails, that host passes the turn on. If it stalls, the next host takes over.
 * All essential state is in the logbook, so any host may fail. An instance serves one run of a peer.
 *
 * <p>Not thread-safe. Call {@link #step} at startup, after each logbook event, after {@link #finished}, and at {@link Step#wakeAt}. Also
 * call it when the {@link Roster} changes (the members, the quorum, or whether this member has caught up).
 */
public final class Delivery {
    /** The delay before retrying a write to a full logbook. */
    static final long FULL_RETRY_MS = 1_000;
    private static final long RECORDING_CHECK_MS = 1_000;

    /** How long escalations and reminders wait after startup, so that button taps queued on the server can still stop them. */
    private static final long TAP_REPLAY_MS = 5_000;

    private final Logbook logbook;
    private final TaskScheduler errands;
    private final Predicate<String> silenced;
    private final BooleanSupplier recording;
    private final LocalChannels localChannels;
    private final KindReader<Notice> messages = new KindReader<>(Notice.KIND,
            event -> Notice.of(event).filter(notice -> notice.key().equals(event.key())));
    private final KindReader<ChannelOffer> offers = new KindReader<>(ChannelOffer.KIND, ChannelOffer::of);
    private final KindReader<Person> people = new KindReader<>(Person.KIND, Person::of);
    private final KindReader<Turn> turns = new KindReader<>(Turn.KIND, Turn::of);
    private final KindReader<SendRecord> records = new KindReader<>(SendRecord.KIND, SendRecord::of);
    private final DeliveryCleanup cleanup = new DeliveryCleanup();
    private final SharedPause sharedPause = new SharedPause();
    private final Reachability reachability = new Reachability();
    private final StateExpiry expiry = new StateExpiry();
    private final DegradedHosts degraded;
    private final LostChannels lost;
    private final AbsentChannels absent;
    private final OfferPublisher offer;
    private final DeliveryWriter writer;
    private BooleanSupplier maySend = () -> true;
    private BooleanSupplier knowsOpenAlarms = () -> false;
    private DeliveryState state = DeliveryState.empty();
    private long sendsSince = Long.MAX_VALUE;

    /**
     * A request that the caller must start now. Report its result with {@link #finished}.
     *
     * @param notices the messages to send, oldest first; empty for a routine ping or an errand
     * @param stillOpen reminders of open alarms to include; they are not recorded as sent
     * @param errand the background request to make instead of sending notices, or null
     */
    public record Send(ChannelSpec channel, List<Notice> notices, List<Notice> stillOpen, Errand errand) {
        public Send(ChannelSpec channel, List<Notice> notices) {
            this(channel, notices, List.of(), null);
        }
    }

    /** @param wakeAt the steady time of the next step if no event comes first, or {@link Long#MAX_VALUE} for never */
    public record Step(List<Send> sends, long wakeAt, DeliveryState state) {
    }

    /** @param traits the traits by channel id. A channel in {@code own} without traits runs no background tasks or checks */
    public Delivery(Logbook logbook, List<ChannelSpec> own, Map<String, ChannelTraits> traits, Predicate<String> silenced,
            BooleanSupplier recording) {
        this.logbook = logbook;
        this.silenced = silenced;
        this.recording = recording;
        degraded = new DegradedHosts(logbook);
        writer = new DeliveryWriter(logbook);
        lost = new LostChannels(logbook);
        absent = new AbsentChannels(logbook);
        errands = new TaskScheduler(logbook, silenced, this::allWellAt);
        localChannels = new LocalChannels(own, traits, errands);
        offer = new OfferPublisher(logbook, localChannels.options(), lost, absent);
    }

    /** Returns whether a running request should be cancelled, for example because another host has taken over its task. */
    public boolean isCalledOff(Send send) {
        return localChannels.isDropped(send) || errands.isCancelled(send);
    }

    /** Suspends sending while the condition is false. Call {@link #step} when it becomes true. */
    public void sendOnlyIf(BooleanSupplier condition) {
        maySend = condition;
    }

    /** Enables repeating an alarm once after five minutes, for the alarms whose id matches the predicate. */
    public void repeatIf(Predicate<String> needsAnswer) {
        errands.repeats.needsAnswer = needsAnswer;
    }

    /**
     * While the condition holds, a message whose alarm is not open in the logbook a minute later counts as ended. The condition must be
     * false while this host lags behind the logbook, so that it still escalates.
     */
    public void trustOpenAlarmsIf(BooleanSupplier condition) {
        knowsOpenAlarms = condition;
    }

    /**
     * Decides what to send, and writes to the logbook.
     *
     * @param now the time on this host's steady (monotonic) clock, in milliseconds
     * @param wallMs the wall-clock time, used to estimate the age of missed events and to word messages
     */
    public Step step(long now, long wallMs) {
        StepTimer timer = new StepTimer(now);
        writer.flush(timer);
        List<Send> sends = new ArrayList<>();
        long nextReadAt = expiry.expiresAt(isInUnchangedBurst());
        if (now < nextReadAt && logbook.roster().equals(state.roster) && maySend.getAsBoolean()) {
            localChannels.forEach(local -> local.sendQueued(silenced).ifPresent(sends::add));
            localChannels.begun(sends);
            return new Step(sends, nextReadAt, state);
        }
        read(timer, wallMs);
        expiry.renew(state.alarms.size(), timer);
        // A peer that has not caught up would resend messages that other hosts have already sent.
        if (state.roster.caughtUp()) {
            boolean hasWritten = offer.write(state, writer, timer);
            if (hasWritten) {
                read(timer, wallMs);
            }
            if (maySend.getAsBoolean()) {
                sendsSince = Math.min(sendsSince, now);
                reachability.observe(state, silenced, timer);
                localChannels.forEach(local -> next(local, timer).map(send -> local.worded(send, wallMs)).ifPresent(sends::add));
                sends.addAll(errands.step(state, offer.clock(), timer));
            }
        }
        if (degraded.sweeps(state.roster) || (state.roster.caughtUp() && !writer.isFlushed())) {
            writer.append(cleanup.sweep(state, silenced, timer), timer);
            writer.append(cleanup.sweepOffers(state, absent, timer), timer);
            writer.append(lost.sweep(logbook, state, timer), timer);
        } else if (state.roster.caughtUp()) {
            cleanup.pause();
        }
        localChannels.begun(sends);
        return new Step(sends, timer.next(), state);
    }

    /** Returns whether a channel has a queue of messages, and no message, recipient or sender has changed since it was filled. */
    private boolean isInUnchangedBurst() {
        return localChannels.options().values().stream().anyMatch(local -> !local.queued.isEmpty())
                && Stream.of(messages, offers, people, turns).allMatch(reader -> reader.isUpToDate(logbook));
    }

    private void read(StepTimer timer, long wallMs) {
        long now = timer.now;
        localChannels.forEach(local -> local.queued.clear());
        Roster roster = logbook.roster();
        boolean catchingUp = !roster.caughtUp() || !state.roster.caughtUp();
        // Events may arrive between these reads. A turn is written after its send record, and that record is removed after its message, so
        // reading in this order never shows a sent message without its record.
        List<Seen<ChannelOffer>> hosts = offers.read(logbook, now, wallMs, catchingUp);
        List<ChannelOffer.Entry> remembered = absent.read(hosts, now);
        List<Seen<Turn>> senders = turns.read(logbook, now, wallMs, catchingUp);
        List<Seen<SendRecord>> sent = records.read(logbook, now, wallMs, catchingUp);
        sent.addAll(writer.unrecorded());
        // An alarm is removed after its all-clear is written, so in this order an alarm that is just ending does not look forgotten.
        Set<String> open = AlarmRecords.openIds(logbook);
        List<Seen<Notice>> notices = messages.read(logbook, now, wallMs, catchingUp);
        // Read people last, so that each message is routed with all changes to people that preceded it.
        List<PersonChannel> personChannels = PersonChannel.of(people.read(logbook, now, wallMs, catchingUp), hosts);
        localChannels.syncPeople(personChannels);
        List<AlarmMessages> alarms = AlarmMessages.group(notices, open, roster.caughtUp() && knowsOpenAlarms.getAsBoolean(), timer);
        DeliveryState before = state;
        state = new DeliveryState(roster, PersonChannel.addTo(hosts, personChannels), remembered, personChannels, senders, alarms, sent);
        localChannels.forEach(local -> local.noteLastFailure(state));
        errands.read(state, new BackgroundTask.LogbookRead(logbook, now, wallMs, catchingUp));
        sharedPause.holdBack(personChannels, Stream.concat(senders.stream(), errands.turns().stream()).toList(), state);
        state.trackFailures(before, now);
    }

    private Optional<Send> next(LocalChannel local, StepTimer timer) {
        ChannelState channel = state.channels.get(local.spec.id());
        Seen<ChannelOffer> sender = channel == null ? null : channel.rotation.sender();
        local.reconnectDelay.observe(state, timer.now);
        if (local.sending != null || sender == null) {
            return Optional.empty();
        }
        if (local.traits.isReadByPeople()) {
            local.throttle.observe(state, channel, silenced, timer.now);
        }
        if (!isSelf(sender)) {
            channel.rotation.hosts.stream().filter(this::isSelf).forEach(self -> standBy(local, channel, self, timer));
            return Optional.empty();
        }
        local.takeover.reset();
        return useTurn(local, channel, sender, timer);
    }

    /** Uses this host's turn: sends the eligible messages, passes the turn to a host that can send them, or sends a ping. */
    private Optional<Send> useTurn(LocalChannel local, ChannelState channel, Seen<ChannelOffer> self, StepTimer timer) {
        List<Due> due = takeDueMessages(local, channel, timer);
        List<Due> eligible = local.takeEligible(due, channel, self, timer);
        long holdEndsAt = local.holdEndsAt(channel);
        timer.lookAgainAt(holdEndsAt);
        boolean held = !timer.isDue(holdEndsAt);
        if (!eligible.isEmpty() && !held) {
            return local.begin(channel, due, eligible, () -> state.alarms.stream()
                    .filter(alarm -> !alarm.isOver() && channel.wasNotified(alarm) && !silenced.test(alarm.id()))
                    .map(alarm -> alarm.last().value()), timer);
        }
        Optional<Seen<ChannelOffer>> other = local.chooseOtherHost(due, channel, self, held, timer);
        if (other.isPresent()) {
            handTurnTo(local, channel, other.get(), timer);
            return Optional.empty();
        }
        long pingAt = nextPingAt(local, channel, timer.now);
        timer.lookAgainAt(pingAt);
        return timer.isDue(pingAt) ? local.begin(new Send(local.spec, List.of()), timer.now) : Optional.empty();
    }

    /** Returns the earliest time for the next ping: the pause after the last ping must be over, and the group must be healthy. */
    private long nextPingAt(LocalChannel local, ChannelState channel, long now) {
        if (local.spec.kind() != ChannelSpec.Kind.PING) {
            return StepTimer.NEVER;
        }
        long pauseEndsAt = local.pauseEndsAt(channel);
        return now < pauseEndsAt ? pauseEndsAt : allWellAt(now);
    }

    private boolean isSelf(Seen<ChannelOffer> host) {
        return host.host().equals(state.roster.self()) && host.clock() == offer.clock();
    }

    /** Returns the messages that the channel should get now, and schedules a step for the later ones. */
    private List<Due> takeDueMessages(LocalChannel local, ChannelState channel, StepTimer timer) {
        List<Due> due = local.reconnectDelay.admit(timer.takeDue(channel.unsent(state, silenced, timer.now), Due::at), local.spec, timer);
        boolean hasButtons = state.channels.values().stream().anyMatch(any -> any.traits.hasButtons());
        if (hasButtons && !timer.isDue(sendsSince + TAP_REPLAY_MS)) {
            timer.lookAgainAt(sendsSince + TAP_REPLAY_MS);
            due = due.stream().filter(message -> local.spec.delayMs() == 0 && message.notice().state() != Notice.State.REMINDER).toList();
        }
        return local.traits.isReadByPeople() ? local.throttle.admit(due, timer) : due;
    }

    private void standBy(LocalChannel local, ChannelState channel, Seen<ChannelOffer> self, StepTimer timer) {
        List<Due> due = takeDueMessages(local, channel, timer);
        long takeoverAt = local.scheduleTakeover(due, channel, self, degraded, timer);
        timer.lookAgainAt(takeoverAt);
        if (timer.isDue(takeoverAt) && writer.isFlushed()) {
            handTurnTo(local, channel, self, timer);
            // Mark the other host as degraded only for a clear stall, since hosts may disagree on what can wait and on backoff times.
            if (channel.isUrgent(due) && !channel.rotation.isFailing()) {
                String idleHost = channel.rotation.sender().host();
                writer.append(List.of(DegradedHosts.relieved(idleHost, self.host(), "a message to " + local.spec.id())), timer);
            }
        }
    }

    private void handTurnTo(LocalChannel local, ChannelState channel, Seen<ChannelOffer> host, StepTimer timer) {
        writeTurn(local, channel.rotation.handedTo(host, timer.now), timer);
    }

    /** Returns the earliest steady time at which a ping or a {@code dark=} renewal might report the group as healthy. */
    private long allWellAt(long now) {
        if (!state.roster.recording() || reachability.isUnreachable()) {
            return StepTimer.NEVER;
        }
        return recording.getAsBoolean() ? now : now + RECORDING_CHECK_MS; // Poll: no event signals that readings resumed.
    }

    /** Records how a request ended. */
    public void finished(Send send, SendResult result, long now) {
        boolean isDropped = localChannels.isDropped(send);
        localChannels.ended(send);
        if (!isDropped) {
            record(send, result, now);
        }
    }

    private void record(Send send, SendResult result, long now) {
        errands.finished(send, result, now);
        if (send.errand() != null) {
            expiry.expire();
            return;
        }
        LocalChannel local = localChannels.get(send.channel().id());
        local.sending = null;
        local.reconnectDelay.messageEnded(result, now);
        if (!result.isSent() || local.queued.isEmpty()) {
            expiry.expire();
        }
        StepTimer timer = new StepTimer(now);
        String self = state.roster.self();
        Verdict verdict = verdictOn(send, result);
        if (verdict != Verdict.FAILED && !send.notices().isEmpty()) {
            List<String> keys = result.isSent() ? local.covered : send.notices().stream().map(Notice::key).toList();
            SendProblem problem = result.problem().shortened();
            String receiver = state.nameInRecords(local.spec.id());
            for (int i = 0; i < keys.size(); i += SendRecord.MAX_KEYS) {
                List<String> some = keys.subList(i, Math.min(keys.size(), i + SendRecord.MAX_KEYS));
                SendRecord record = new SendRecord(receiver, local.spec.id(), some, verdict, problem, offer.clock());
                String key = record.edit(self).key();
                writer.add(new Seen<>(key, self, 0, record, now, now));
            }
            writer.flush(timer);
        }
        ChannelState channel = state.channels.get(local.spec.id());
        if (!result.isSent()) {
            failed(local, channel, result, timer);
            return;
        }
        local.succeeded(send, now);
        if (channel != null && channel.rotation.turn != null && !channel.rotation.isWithAnother(self)
                && !channel.rotation.turn.value().equals(Turn.working(self, offer.clock()))) {
            writeTurn(local, Turn.working(self, offer.clock()), timer);
        }
    }

    /** Treats a failed test as final on this host, so that the waiting user gets an answer. A briefly busy server is retried. */
    private static Verdict verdictOn(Send send, SendResult result) {
        boolean isTest = send.notices().stream().anyMatch(notice -> notice.state() == Notice.State.TEST);
        return isTest && !result.isSent() && !Turn.isBriefPause(result) ? Verdict.FORBIDDEN : result.verdict();
    }

    private void failed(LocalChannel local, ChannelState channel, SendResult result, StepTimer timer) {
        String self = state.roster.self();
        HostRotation rotation = channel == null ? new HostRotation() : channel.rotation;
        Turn last = rotation.failure();
        List<Seen<ChannelOffer>> others = rotation.after(self);
        local.failures = Math.max(others.isEmpty() ? local.failures : 0, last.failures()) + 1;
        long longest = local.spec.kind() == ChannelSpec.Kind.PING ? local.spec.delayMs() : Long.MAX_VALUE;
        long backoff = Math.min(longest, Turn.backoffMs(local.failures, others.size() + 1));
        local.failedAt = timer.now;
        local.notBefore = timer.now + backoff;
        local.heldUntil = timer.now + Turn.holdMs(result);
        rotation.afterFailure(self, local.failures, backoff, result, local.traits.target())
                .ifPresent(turn -> writeTurn(local, turn, timer));
    }

    /** Writes the turn to the logbook, unless send records are still unwritten: the next host would send those messages again. */
    private void writeTurn(LocalChannel local, Turn turn, StepTimer timer) {
        expiry.expire();
        if (writer.isFlushed()) {
            writer.append(List.of(turn.edit(Turn.KIND, local.spec.id())), timer);
        }
    }
}
