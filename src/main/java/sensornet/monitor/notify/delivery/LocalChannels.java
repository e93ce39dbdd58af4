package sensornet.monitor.notify.delivery;

import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import sensornet.monitor.notify.message.ChannelTraits;

/** This host's channels: the fixed ones from {@code --notify} and {@code --ping}, and those of people, which change at run time. */
final class LocalChannels {
    private final TaskScheduler scheduler;
    private final Map<String, LocalChannel> options = new LinkedHashMap<>();
    private final Map<String, LocalChannel> people = new LinkedHashMap<>();
    /** The channel of each running request. The channel id is not enough, since a person keeps it when getting a new topic. */
    private final Map<Delivery.Send, LocalChannel> inFlight = new IdentityHashMap<>();

    /** @param traits the traits by channel id. A channel without an entry runs no background tasks or connection checks */
    LocalChannels(List<ChannelSpec> own, Map<String, ChannelTraits> traits, TaskScheduler scheduler) {
        this.scheduler = scheduler;
        for (ChannelSpec spec : own) {
            ChannelTraits plain = new ChannelTraits(spec.kind().word(), spec.id(), false, 0);
            options.put(spec.id(), new LocalChannel(spec, traits.getOrDefault(spec.id(), plain)));
        }
        options.values().stream().filter(local -> traits.containsKey(local.spec.id())).forEach(scheduler::add);
    }

    /** Returns this host's {@code --notify} and {@code --ping} channels, by channel id. */
    Map<String, LocalChannel> options() {
        return options;
    }

    LocalChannel get(String id) {
        return options.getOrDefault(id, people.get(id));
    }

    void forEach(Consumer<LocalChannel> action) {
        options.values().forEach(action);
        people.values().forEach(action);
    }

    /** Adds and removes people's channels to match the group's list. The remaining channels keep their timers, even if a delay changed. */
    void syncPeople(List<PersonChannel> ofGroup) {
        Map<String, PersonChannel> wanted = new LinkedHashMap<>();
        ofGroup.stream().filter(this::canServe).forEach(channel -> wanted.put(channel.id(), channel));
        for (LocalChannel local : List.copyOf(people.values())) {
            PersonChannel channel = wanted.get(local.spec.id());
            if (channel != null && channel.entry().traits().equals(local.traits)) {
                local.spec = channel.entry().spec();
            } else {
                people.remove(local.spec.id());
                scheduler.remove(local);
            }
        }
        wanted.keySet().removeAll(people.keySet());
        wanted.forEach((id, channel) -> {
            LocalChannel local = new LocalChannel(channel.entry().spec(), channel.entry().traits());
            people.put(id, local);
            scheduler.addPerson(local, baseOf(channel).orElseThrow());
        });
    }

    /**
     * Returns whether this host has the channel on which the person's channel is based, and none of its {@code --notify} channels uses the
     * person's channel id. The ids can collide until this host has published its current channels in the logbook.
     */
    private boolean canServe(PersonChannel channel) {
        return !options.containsKey(channel.id()) && baseOf(channel).isPresent();
    }

    private Optional<LocalChannel> baseOf(PersonChannel channel) {
        return options.values().stream().filter(option -> channel.hasBase(option.traits)).findFirst();
    }

    void begun(List<Delivery.Send> sends) {
        sends.forEach(send -> inFlight.put(send, get(send.channel().id())));
    }

    /** Returns whether the request's channel was removed or replaced after the request began. */
    boolean isDropped(Delivery.Send send) {
        return inFlight.containsKey(send) && inFlight.get(send) != get(send.channel().id());
    }

    void ended(Delivery.Send send) {
        inFlight.remove(send);
    }
}
