package sensornet.monitor.notify.delivery;

import static sensornet.monitor.notify.message.ServiceAnswer.Quota.SCARCE;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.base.BoundedMap;
import sensornet.domain.choice.GroupSetting;
import sensornet.domain.health.StallDetector;
import sensornet.monitor.alarm.notice.Memo;
import sensornet.monitor.notify.message.ChannelTraits;
import sensornet.monitor.notify.message.Errand;
import sensornet.monitor.notify.message.ServiceAnswer;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;

/** Sends a {@link Drill} to each channel with buttons, ignoring escalation delays, and records which phones it was sent to. */
final class DrillTask implements BackgroundTask {
    /** How long a delayed drill may still be sent. Any later, it would arrive at a time that nobody chose. */
    private static final long SEND_WINDOW_MS = 3_600_000;
    /** The interval between the messages to two phones. A server may accept a burst but push only its first messages. */
    private static final long SPACING_MS = 60_000;
    /** If a phone's message has not succeeded in this time, the next phone goes ahead. */
    private static final long HEAD_START_MS = 5_000;
    /** The limit on remembered phones. It is far more than a group has at one time, to allow for people who have left. */
    private static final int MAX_PHONES = 200;

    private final Logbook logbook;
    private final Predicate<String> silenced;
    private final KindReader<Drill> drillReader = new KindReader<>(Drill.KIND, Drill::of);
    private final KindReader<DrillSent> sentReader = new KindReader<>(DrillSent.KIND, DrillSent::of);
    /** The drill that this host is sending, by channel id. */
    private final Map<String, Drill> inFlight = BoundedMap.of(MAX_PHONES);
    /** The drill in progress, or null if there is none. */
    private Seen<Drill> drill;
    /** The steady time from which the group may send to the next phone. */
    private long nextAt;
    /** The steady time until which other phones wait for this host's running request; see {@link #HEAD_START_MS}. */
    private long busyUntil = StepTimer.AT_ONCE;

    DrillTask(Logbook logbook, Predicate<String> silenced) {
        this.logbook = logbook;
        this.silenced = silenced;
    }

    @Override
    public String key(ChannelSpec spec, ChannelTraits traits) {
        return traits.hasButtons() ? "drill " + spec.id() : null;
    }

    @Override
    public String name() {
        return "a drill";
    }

    @Override
    public void read(LogbookRead reading) {
        drill = reading.of(drillReader).stream().filter(seen -> !seen.value().isPostponed()
                && reading.now() < seen.since() + SEND_WINDOW_MS)
                .findAny().orElse(null);
        if (drill != null) {
            nextAt = reading.of(sentReader).stream().filter(asked -> asked.value().drill().equals(drill.value().key()))
                    .mapToLong(asked -> asked.at() + SPACING_MS).max().orElse(drill.at());
        }
    }

    /** A drill waits while an alarm needs attention, because on an iPhone the drill's button would replace the alarm's. */
    @Override
    public boolean hasWork(ChannelState channel, ChannelTraits traits, DeliveryState state, long now) {
        if (drill == null || !drill.value().phones().containsKey(traits.target())) {
            return false;
        }
        boolean wasSent = DrillSent.last(logbook, traits.target()).filter(asked -> asked.drill().equals(drill.value().key())).isPresent();
        return !wasSent && !state.isAnyRinging(silenced);
    }

    /**
     * Returns whether this host has enough quota and was running when the drill began. It skips earlier drills because it cannot know their
     * age: after a power failure, a board without a clock battery resumes at the time of the failure.
     */
    private boolean maySend(LocalChannel local, DeliveryState state) {
        boolean hasSeenItBegin = state.offers.stream()
                .anyMatch(offer -> offer.host().equals(state.roster.self()) && offer.clock() < drill.clock());
        return hasSeenItBegin && local.throttle.quotaLeft >= SCARCE;
    }

    /** Returns whether this phone is due, or else schedules a step. All hosts use the same order, with failing phones last. */
    private boolean isNext(LocalChannel local, DeliveryState state, StepTimer timer) {
        int place = state.channels.values().stream().filter(other -> other.isRunning() && hasWork(other, other.traits, state, timer.now))
                .map(other -> other.spec.id()).sorted(Comparator.comparing(state.failedErrands::containsKey)).toList()
                .indexOf(local.spec.id());
        long at = Math.max(busyUntil, nextAt + Math.max(0, place) * HEAD_START_MS);
        timer.lookAgainAt(at);
        return timer.isDue(at);
    }

    @Override
    public Optional<Errand> next(LocalChannel local, DeliveryState state, StepTimer timer) {
        local.quotaWantedAt = drill.at(); // Refresh the quota: an escalation channel may not have queried it for months.
        if (local.quotaCheckedAt < drill.at() || !maySend(local, state) || !isNext(local, state, timer)) {
            return Optional.empty();
        }
        busyUntil = timer.now + HEAD_START_MS;
        inFlight.put(local.spec.id(), drill.value());
        return Optional.of(new Errand.Tell(Memo.drill(drill.value().key(), GroupSetting.TITLE.valueIn(logbook))));
    }

    @Override
    public Optional<Takeover.Owed> trackOwedWork(LocalChannel local, DeliveryState state, StepTimer timer) {
        boolean isOwed = maySend(local, state) && isNext(local, state, timer);
        return isOwed ? Optional.of(new Takeover.Owed(drill.value().key(), StallDetector.TAKEOVER_MS)) : Optional.empty();
    }

    @Override
    public void ended(LocalChannel local, SendResult result, long now) {
        busyUntil = StepTimer.AT_ONCE;
    }

    @Override
    public List<Edit> done(LocalChannel local, Errand errand, ServiceAnswer answer, long begunAt) {
        local.requests++;
        Drill sent = inFlight.remove(local.spec.id());
        String target = local.traits.target();
        long acceptedAt = answer instanceof ServiceAnswer.Taken taken ? taken.atMs() : sent.at();
        long unansweredSince = Phone.of(logbook, local.spec.id(), false, target).unanswered().map(DrillSent::unansweredSince)
                .orElse(sent.at());
        return List.of(new DrillSent(target, sent.key(), sent.at(), acceptedAt, unansweredSince).edit());
    }

    /** Removes the entries of unknown phones only above {@link #MAX_PHONES}, because their hosts may just be offline. */
    @Override
    public Stream<Edit> sweep(DeliveryState state, StepTimer timer) {
        Set<String> current = state.channels.values().stream().map(channel -> channel.traits.target()).collect(Collectors.toSet());
        return Stream.of(DrillSent.KIND, PhoneAnswer.KIND).flatMap(kind -> {
            List<String> gone = logbook.all(kind).stream().map(LogbookEvent::key).filter(target -> !current.contains(target)).toList();
            return gone.stream().limit(Math.max(0, gone.size() - MAX_PHONES)).map(target -> Edit.remove(kind, target));
        });
    }
}
