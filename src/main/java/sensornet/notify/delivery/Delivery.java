package sensornet.notify.delivery;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import sensornet.alarm.AlarmRecords;
import sensornet.alarm.Notice;
import sensornet.base.Internal;
import sensornet.internal.health.DegradedHosts;
import sensornet.internal.message.ChannelTraits;
import sensornet.internal.message.Errand;
import sensornet.logbook.Edit;
import sensornet.logbook.Logbook;
import sensornet.logbook.LogbookFullException;
import sensornet.logbook.Roster;
import sensornet.notify.delivery.ChannelState.Due;
import sensornet.notify.delivery.SendResult.Verdict;

/**
 * One member's part in sending messages. On each channel one host has the {@link Turn}. It sends what the logbook does not show
 * as sent, and records that; if it fails, it passes the turn on. If it does neither, the next host takes the turn.
 * All that matters is in the logbook, so any host may die.
 *
 * <p>Only one thread at a time may use it. Call {@link #step} at the start, after each event of the logbook, after {@link #finished}, and
 * when {@link Step#wakeAt} has come. Call it also when the logbook's {@link Roster} changes, which says who is in the group now, whether
 * the group has its quorum, and whether this member has caught up with the others.
 */
public final class Delivery {
    /** Before another try to write to a full logbook. */
    static final long FULL_MS = 1_000;
    private static final long RECORDING_CHECK_MS = 1_000;

    /** After a start, taps that waited on the server get this time to stop an escalation. */
    private static final long REPLAY_MS = 5_000;

    private final Logbook logbook;
    private final TaskScheduler errands;
    private final Predicate<String> hushed;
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
    private final OfferPublisher offer;
    /** What a full logbook did not take, by key. It counts here, or the same message would go out again and again. */
    private final Map<String, Seen<SendRecord>> unrecorded = new LinkedHashMap<>();
    private BooleanSupplier maySend = () -> true;
    private DeliveryState state = DeliveryState.empty();
    private long sendsSince = Long.MAX_VALUE;

    /**
     * One request to begin now. Answer it with {@link #finished}.
     *
     * @param notices oldest first; none for a ping
     * @param stillOpen reminders that go with them, and are not recorded
     * @param errand null, or what to do in place of sending notices
     */
    public record Send(ChannelSpec channel, List<Notice> notices, List<Notice> stillOpen, Errand errand) {
        public Send(ChannelSpec channel, List<Notice> notices) {
            this(channel, notices, List.of(), null);
        }
    }

    /** @param wakeAt when to step again if nothing happens; {@link Long#MAX_VALUE} for never */
    public record Step(List<Send> sends, long wakeAt, DeliveryState state) {
    }

    /**
     * Makes the logic for one start of a peer.
     *
     * @param hushed whether the alarm with that id is acknowledged or snoozed now
     * @param recording whether the group records, as far as that depends on more than its quorum
     */
    public Delivery(Logbook logbook, List<ChannelSpec> own, Predicate<String> hushed, BooleanSupplier recording) {
        this(logbook, own, Map.of(), hushed, recording);
    }

    /** The channels that have traits, by id, are also given errands. */
    public Delivery(Logbook logbook, List<ChannelSpec> own, Map<String, ChannelTraits> traits, Predicate<String> hushed,
            BooleanSupplier recording) {
        this.logbook = logbook;
        this.hushed = hushed;
        this.recording = recording;
        degraded = new DegradedHosts(logbook);
        lost = new LostChannels(logbook);
        errands = new TaskScheduler(logbook, hushed, this::allWellAt);
        localChannels = new LocalChannels(own, traits, errands);
        offer = new OfferPublisher(logbook, localChannels.options(), errands.checksConnections(), lost);
    }

    /** Whether an errand under way should be broken off, as when another host has its turn now. */
    public boolean isCalledOff(Send send) {
        return localChannels.isDropped(send) || errands.isCalledOff(send);
    }

    /** Nothing is sent while this is false. Call {@link #step} when it has become true. */
    public void sendOnlyIf(BooleanSupplier condition) {
        maySend = condition;
    }

    /** Turns on the repeat after five minutes, for the alarms whose id passes the test. */
    @Internal
    public void repeatIf(Predicate<String> needsAnswer) {
        errands.repeats.needsAnswer = needsAnswer;
    }

    /**
     * Decides what to send, and writes to the logbook.
     *
     * @param now milliseconds of a monotonic clock
     * @param wallMs only to estimate the age of events that this peer had missed
     */
    public Step step(long now, long wallMs) {
        StepTimer timer = new StepTimer(now);
        flush(timer);
        List<Send> sends = new ArrayList<>();
        long nextReadAt = expiry.expiresAt(isInUnchangedBurst());
        if (now < nextReadAt && logbook.roster().equals(state.roster) && maySend.getAsBoolean()) {
            localChannels.forEach(local -> local.proceed(hushed).ifPresent(sends::add));
            localChannels.begun(sends);
            return new Step(sends, nextReadAt, state);
        }
        read(now, wallMs);
        expiry.renew(state.alarms.size(), timer);
        // A peer that is behind would send what the others have long sent.
        if (state.roster.caughtUp()) {
            boolean hasWritten = offer.write(state, timer);
            if (hasWritten) {
                read(now, wallMs);
            }
            if (maySend.getAsBoolean()) {
                sendsSince = Math.min(sendsSince, now);
                reachability.observe(state, hushed, timer);
                localChannels.forEach(local -> next(local, timer).map(send -> local.worded(send, wallMs)).ifPresent(sends::add));
                sends.addAll(errands.step(state, offer.clock(), timer));
            }
        }
        if (degraded.sweeps(state.roster) || (state.roster.caughtUp() && !unrecorded.isEmpty())) {
            append(cleanup.sweep(state, hushed, timer), timer);
            append(lost.sweep(logbook, state, timer), timer);
        } else if (state.roster.caughtUp()) {
            cleanup.pause();
        }
        localChannels.begun(sends);
        return new Step(sends, timer.next(), state);
    }

    /** Returns whether a channel has a queue of messages, and no message, recipient or sender has changed since it was filled. */
    private boolean isInUnchangedBurst() {
        return localChannels.options().values().stream().anyMatch(local -> !local.following.isEmpty())
                && Stream.of(messages, offers, people, turns).allMatch(reader -> reader.isUpToDate(logbook));
    }

    private void read(long now, long wallMs) {
        localChannels.forEach(local -> local.following.clear());
        Roster roster = logbook.roster();
        boolean catchingUp = !roster.caughtUp() || !state.roster.caughtUp();
        // Events may arrive between these reads. A turn is written after its record, and a record is removed after its message:
        // in this order no message is seen without the record that it was sent.
        List<Seen<ChannelOffer>> hosts = offers.read(logbook, now, wallMs, catchingUp);
        List<Seen<Turn>> senders = turns.read(logbook, now, wallMs, catchingUp);
        List<Seen<SendRecord>> sent = records.read(logbook, now, wallMs, catchingUp);
        sent.addAll(unrecorded.values());
        List<Seen<Notice>> notices = messages.read(logbook, now, wallMs, catchingUp);
        // People come last, so that no message is seen without the changes that were made before it.
        List<PersonChannel> ofPeople = PersonChannel.of(people.read(logbook, now, wallMs, catchingUp), hosts);
        localChannels.follow(ofPeople);
        List<AlarmMessages> alarms = AlarmMessages.group(notices, alarm -> AlarmRecords.isOpen(logbook, alarm));
        DeliveryState before = state;
        state = new DeliveryState(roster, PersonChannel.layOver(hosts, ofPeople, roster), ofPeople, senders, alarms, sent);
        errands.read(state, new BackgroundTask.Reading(logbook, now, wallMs, catchingUp));
        sharedPause.holdBack(ofPeople, Stream.concat(senders.stream(), errands.turns().stream()).toList(), state);
        state.dateFailures(before, now);
    }

    private Optional<Send> next(LocalChannel local, StepTimer timer) {
        ChannelState channel = state.channels.get(local.spec.id());
        Seen<ChannelOffer> sender = channel == null ? null : channel.rotation.sender();
        local.reconnectDelay.observe(state, timer.now);
        if (local.sending != null || sender == null) {
            return Optional.empty();
        }
        if (local.traits.isReadByPeople()) {
            local.throttle.observe(state, channel, hushed, timer.now);
        }
        if (!isSelf(sender)) {
            takeFromOldRelease(local, channel, sender, timer);
            channel.rotation.hosts.stream().filter(this::isSelf).forEach(self -> standBy(local, channel, self, timer));
            return Optional.empty();
        }
        local.takeover.rest();
        return useTurn(local, channel, sender, timer);
    }

    /** This host has the turn: it sends what it may, or passes the turn to a host that may, or pings. */
    private Optional<Send> useTurn(LocalChannel local, ChannelState channel, Seen<ChannelOffer> self, StepTimer timer) {
        List<Due> due = takeDueMessages(local, channel, timer);
        List<Due> eligible = local.takeEligible(due, channel, self, timer);
        long holdEndsAt = local.holdEndsAt(channel);
        timer.lookAgainAt(holdEndsAt);
        boolean held = !timer.isDue(holdEndsAt);
        if (!eligible.isEmpty() && !held) {
            return local.begin(channel, due, eligible, () -> state.alarms.stream()
                    .filter(alarm -> !alarm.isOver() && channel.wasTold(alarm) && !hushed.test(alarm.id()))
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

    /** A ping waits until the pause after the last one has ended, and after that until all is well. */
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

    /** Returns the messages that the channel should get now, and asks for a step for the rest. */
    private List<Due> takeDueMessages(LocalChannel local, ChannelState channel, StepTimer timer) {
        List<Due> due = local.reconnectDelay.admit(timer.takeDue(channel.unsent(state, hushed, timer.now), Due::at), local.spec, timer);
        boolean hasButtons = state.channels.values().stream().anyMatch(any -> any.traits.hasButtons());
        if (hasButtons && !timer.isDue(sendsSince + REPLAY_MS)) {
            timer.lookAgainAt(sendsSince + REPLAY_MS);
            due = due.stream().filter(message -> local.spec.delayMs() == 0 && message.notice().state() != Notice.State.REMINDER).toList();
        }
        return local.traits.isReadByPeople() ? local.throttle.admit(due, timer) : due;
    }

    /**
     * Takes the turn from a member of release 0.3.0, while that has nothing to send. It would show every end as an all-clear, and knows
     * neither stand-ins, nor several names after {@code to}, nor a test of the ping.
     */
    private void takeFromOldRelease(LocalChannel local, ChannelState channel, Seen<ChannelOffer> sender, StepTimer timer) {
        if (!channel.on(sender).isOfEarlierRelease()) {
            return;
        }
        List<Due> due = timer.takeDue(channel.unsent(state, hushed, timer.now), Due::at);
        boolean ping = local.spec.kind() == ChannelSpec.Kind.PING;
        boolean busy = !ping && due.stream().map(Due::notice).filter(notice -> channel.refusal(notice, sender) == null)
                .anyMatch(notice -> notice.to().isEmpty() || channel.names().contains(notice.to()));
        Optional<Seen<ChannelOffer>> self = channel.rotation.after(sender.host()).stream()
                .filter(host -> !channel.on(host).isOfEarlierRelease()).findFirst().filter(this::isSelf);
        if (busy || self.isEmpty()) {
            return;
        }
        List<Due> eligible = local.takeEligible(due, channel, self.get(), timer);
        if (due.isEmpty() ? !ping : !eligible.isEmpty()) {
            handTurnTo(local, channel, self.get(), timer);
        }
    }

    private void standBy(LocalChannel local, ChannelState channel, Seen<ChannelOffer> self, StepTimer timer) {
        List<Due> due = takeDueMessages(local, channel, timer);
        long takeoverAt = local.timeTakeover(due, channel, self, degraded, timer);
        timer.lookAgainAt(takeoverAt);
        if (timer.isDue(takeoverAt) && unrecorded.isEmpty()) {
            handTurnTo(local, channel, self, timer);
            // Hosts may differ on what can wait, and on the pauses of a channel that fails. That is no fault of the other.
            if (channel.isUrgent(due) && !channel.rotation.isFailing()) {
                String idleHost = channel.rotation.sender().host();
                append(List.of(DegradedHosts.relieved(idleHost, self.host(), "a message to " + local.spec.id())), timer);
            }
        }
    }

    private void handTurnTo(LocalChannel local, ChannelState channel, Seen<ChannelOffer> host, StepTimer timer) {
        pass(local, channel.rotation.handedTo(host, timer.now), timer);
    }

    /** The earliest time at which a ping, or a renewal of {@code dark=}, might tell a service outside that all works. */
    private long allWellAt(long now) {
        if (!state.roster.recording() || reachability.isLost()) {
            return StepTimer.NEVER;
        }
        return recording.getAsBoolean() ? now : now + RECORDING_CHECK_MS; // no event says that sensors are heard again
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
        if (!result.isSent() || local.following.isEmpty()) {
            expiry.expire();
        }
        StepTimer timer = new StepTimer(now);
        String self = state.roster.self();
        Verdict verdict = verdictOn(send, result);
        if (verdict != Verdict.FAILED && !send.notices().isEmpty()) {
            List<String> keys = result.isSent() ? local.covered : send.notices().stream().map(Notice::key).toList();
            String problem = Notice.line(result.problem(), Turn.MAX_PROBLEM);
            String receiver = state.nameInRecords(local.spec.id());
            for (int i = 0; i < keys.size(); i += SendRecord.MAX_KEYS) {
                List<String> some = keys.subList(i, Math.min(keys.size(), i + SendRecord.MAX_KEYS));
                SendRecord record = new SendRecord(receiver, local.spec.id(), some, verdict, problem, offer.clock());
                String key = record.edit(self).key();
                unrecorded.put(key, new Seen<>(key, self, 0, record, now, now));
            }
            flush(timer);
        }
        ChannelState channel = state.channels.get(local.spec.id());
        if (!result.isSent()) {
            failed(local, channel, result, timer);
            return;
        }
        local.succeeded(send, now);
        if (channel != null && channel.rotation.turn != null && !channel.rotation.isWithAnother(self)
                && !channel.rotation.turn.value().equals(Turn.working(self, offer.clock()))) {
            pass(local, Turn.working(self, offer.clock()), timer);
        }
    }

    /** Each host tries a test once, so that the person who waits for it gets an answer. A busy server is worth a short wait. */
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
        local.notBefore = timer.now + backoff;
        local.heldUntil = timer.now + Turn.holdMs(result);
        rotation.afterFailure(self, local.failures, backoff, result, local.traits.target()).ifPresent(turn -> pass(local, turn, timer));
    }

    /** The next host would repeat what is not recorded, so the turn stays here until it is. */
    private void pass(LocalChannel local, Turn turn, StepTimer timer) {
        expiry.expire();
        if (unrecorded.isEmpty()) {
            append(List.of(turn.edit(Turn.KIND, local.spec.id())), timer);
        }
    }

    private void flush(StepTimer timer) {
        for (Seen<SendRecord> record : List.copyOf(unrecorded.values())) {
            boolean swept = record.at() < timer.now && record.value().keys().stream().allMatch(k -> logbook.get(Notice.KIND, k).isEmpty());
            if (!swept && !append(List.of(record.value().edit(record.host())), timer)) {
                return;
            }
            unrecorded.remove(record.key());
        }
    }

    private boolean append(List<Edit> edits, StepTimer timer) {
        try {
            if (!edits.isEmpty()) {
                logbook.append("", edits, outcome -> { });
            }
            return true;
        } catch (LogbookFullException e) {
            timer.lookAgainAt(timer.now + FULL_MS);
            return false;
        }
    }
}
