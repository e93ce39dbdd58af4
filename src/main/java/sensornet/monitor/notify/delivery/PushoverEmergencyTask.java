package sensornet.monitor.notify.delivery;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.monitor.notify.delivery.ChannelSpec.Kind;
import sensornet.monitor.notify.message.ChannelTraits;
import sensornet.monitor.notify.message.Errand;
import sensornet.monitor.notify.message.ServiceAnswer;
import sensornet.replication.logbook.Edit;

/**
 * Synchronizes acknowledgements with Pushover, which repeats a {@code priority=emergency} message until it is acknowledged in the app. This
 * task polls Pushover every five seconds, because an acknowledgement there also applies to the Sensornet alarm. Conversely, the task stops
 * the repeats once all alarms of the message are acknowledged, snoozed or cleared in Sensornet.
 */
final class PushoverEmergencyTask implements BackgroundTask {
    private static final String KIND = "notify.emergency";
    /** The shortest polling interval that Pushover allows. */
    private static final long POLL_MS = 5_000;
    /** The age at which an emergency is removed from the logbook. Pushover repeats a message for at most three hours. */
    private static final long FORGET_MS = 4 * 3_600_000L;

    private final Predicate<String> silenced;
    private final KindReader<ServiceAnswer.Emergency> reader = new KindReader<>(KIND, event -> Optional.of(
            new ServiceAnswer.Emergency(event.field("receipt"), List.of(event.field("alarms").split(" ")))));
    private List<Seen<ServiceAnswer.Emergency>> emergencies = List.of();
    /** The steady time of the next poll, by target. */
    private final Map<String, Long> pollAt = new HashMap<>();
    private final Map<String, Integer> polls = new HashMap<>();

    PushoverEmergencyTask(Predicate<String> silenced) {
        this.silenced = silenced;
    }

    static Edit begun(String target, ServiceAnswer.Emergency emergency) {
        return Edit.put(KIND, target + " " + emergency.receipt(),
                Map.of("receipt", emergency.receipt(), "alarms", String.join(" ", emergency.alarms())));
    }

    private static Edit ended(String target, ServiceAnswer.Emergency emergency) {
        return Edit.remove(KIND, target + " " + emergency.receipt());
    }

    @Override
    public String key(ChannelSpec spec, ChannelTraits traits) {
        return spec.kind() == Kind.PUSHOVER ? "emergency " + traits.target() : null;
    }

    @Override
    public String name() {
        return "following an emergency";
    }

    @Override
    public void read(LogbookRead reading) {
        emergencies = reading.of(reader);
    }

    private List<ServiceAnswer.Emergency> emergenciesFor(String target) {
        return emergencies.stream().filter(emergency -> emergency.key().startsWith(target + " ")).map(Seen::value).toList();
    }

    @Override
    public boolean hasWork(ChannelState channel, ChannelTraits traits, DeliveryState state, long now) {
        return !emergenciesFor(traits.target()).isEmpty();
    }

    @Override
    public Optional<Errand> next(LocalChannel local, DeliveryState state, StepTimer timer) {
        String target = local.traits.target();
        List<ServiceAnswer.Emergency> repeating = emergenciesFor(target);
        Set<String> active = state.alarms.stream().filter(alarm -> !alarm.isOver()).map(AlarmMessages::id).filter(silenced.negate())
                .collect(Collectors.toSet());
        for (ServiceAnswer.Emergency emergency : repeating) {
            if (emergency.alarms().stream().noneMatch(active::contains)) {
                return Optional.of(new Errand.StopRepeats(emergency));
            }
        }
        long dueAt = pollAt.getOrDefault(target, StepTimer.AT_ONCE);
        if (!timer.isDue(dueAt)) {
            timer.lookAgainAt(dueAt);
            return Optional.empty();
        }
        pollAt.put(target, timer.now + POLL_MS);
        return Optional.of(new Errand.AskReceipt(repeating.get(Math.floorMod(polls.merge(target, 1, Integer::sum), repeating.size()))));
    }

    @Override
    public List<Edit> done(LocalChannel local, Errand errand, ServiceAnswer answer, long begunAt) {
        if (errand instanceof Errand.StopRepeats stop) {
            return List.of(ended(local.traits.target(), stop.emergency()));
        }
        if (errand instanceof Errand.AskReceipt ask && answer == null) { // Pushover has stopped repeating the message.
            return List.of(ended(local.traits.target(), ask.emergency()));
        }
        return List.of();
    }

    @Override
    public Stream<Edit> sweep(DeliveryState state, StepTimer timer) {
        return timer.takeDue(emergencies, old -> old.at() + FORGET_MS).stream().map(old -> Edit.remove(KIND, old.key()));
    }
}
