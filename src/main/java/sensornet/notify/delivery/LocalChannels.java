package sensornet.notify.delivery;

import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import sensornet.internal.message.ChannelTraits;

/** The channels of this host. Its options stay until it stops, while people come and go. */
final class LocalChannels {
    private final TaskScheduler errands;
    private final Map<String, LocalChannel> options = new LinkedHashMap<>();
    private final Map<String, LocalChannel> people = new LinkedHashMap<>();
    /** The channel of each request that has not ended. Its id would not do, since a person keeps that when she gets a new topic. */
    private final Map<Delivery.Send, LocalChannel> underWay = new IdentityHashMap<>();

    /** @param traits by id; only the options that have some are given errands */
    LocalChannels(List<ChannelSpec> own, Map<String, ChannelTraits> traits, TaskScheduler errands) {
        this.errands = errands;
        for (ChannelSpec spec : own) {
            ChannelTraits plain = new ChannelTraits(spec.kind().word(), spec.id(), false, 0);
            options.put(spec.id(), new LocalChannel(spec, traits.getOrDefault(spec.id(), plain)));
        }
        options.values().stream().filter(local -> traits.containsKey(local.spec.id())).forEach(errands::add);
    }

    /** By id. */
    Map<String, LocalChannel> options() {
        return options;
    }

    /** Null if this host does not have it. */
    LocalChannel get(String id) {
        return options.getOrDefault(id, people.get(id));
    }

    void forEach(Consumer<LocalChannel> action) {
        options.values().forEach(action);
        people.values().forEach(action);
    }

    /** Adds and drops the channels of people. All others keep their timers, and so does a person whose delay has changed. */
    void follow(List<PersonChannel> ofGroup) {
        Map<String, PersonChannel> wanted = new LinkedHashMap<>();
        ofGroup.stream().filter(this::canServe).forEach(channel -> wanted.put(channel.id(), channel));
        for (LocalChannel local : List.copyOf(people.values())) {
            PersonChannel channel = wanted.get(local.spec.id());
            if (channel != null && channel.entry().traits().equals(local.traits)) {
                local.spec = channel.entry().spec();
            } else {
                people.remove(local.spec.id());
                errands.remove(local);
            }
        }
        wanted.keySet().removeAll(people.keySet());
        wanted.forEach((id, channel) -> {
            LocalChannel local = new LocalChannel(channel.entry().spec(), channel.entry().traits());
            people.put(id, local);
            errands.addPerson(local, baseOf(channel).orElseThrow());
        });
    }

    /** Until the logbook has the offer of this start, a person may have the id of a new option. */
    private boolean canServe(PersonChannel channel) {
        return !options.containsKey(channel.id()) && baseOf(channel).isPresent();
    }

    private Optional<LocalChannel> baseOf(PersonChannel channel) {
        return options.values().stream().filter(option -> channel.hasBase(option.traits)).findFirst();
    }

    void begun(List<Delivery.Send> sends) {
        sends.forEach(send -> underWay.put(send, get(send.channel().id())));
    }

    /** Whether the channel was dropped after the request had begun. */
    boolean isDropped(Delivery.Send send) {
        return underWay.containsKey(send) && underWay.get(send) != get(send.channel().id());
    }

    void ended(Delivery.Send send) {
        underWay.remove(send);
    }
}
