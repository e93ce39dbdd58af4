package sensornet.monitor.notify.delivery;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import sensornet.monitor.notify.message.ChannelTraits;

/**
 * The channel of a {@link Person}. It is not listed in any {@link ChannelOffer} in the logbook; each host derives which hosts can send on
 * it. If it were listed, a failed host's offer would keep a removed person for seven days.
 */
record PersonChannel(Person person, ChannelOffer.Entry entry) {
    /**
     * Returns a channel for each person. A channel counts as new after each change to the person's entry, so that a person whose delay is
     * removed does not get last week's summaries.
     *
     * @param offers the hosts' offers. If one has a {@code --notify} channel called Anna, the person Anna gets the id {@code Anna#2}
     */
    static List<PersonChannel> of(List<Seen<Person>> people, List<Seen<ChannelOffer>> offers) {
        Set<String> taken = new HashSet<>();
        offers.forEach(offer -> taken.addAll(offer.value().channels().keySet()));
        List<PersonChannel> channels = new ArrayList<>();
        for (Seen<Person> seen : people.stream().sorted(Comparator.comparing(Seen::key)).toList()) {
            Person person = seen.value();
            String id = person.name();
            for (int n = 2; taken.contains(id); n++) {
                id = person.name() + "#" + n;
            }
            taken.add(id);
            ChannelSpec spec = new ChannelSpec(id, person.name(), ChannelSpec.Kind.NTFY, person.afterMs());
            channels.add(new PersonChannel(person, new ChannelOffer.Entry(spec, seen.clock(), person.traits())));
        }
        return channels;
    }

    /** Adds each person's channel to the offers that contain its base channel. */
    static List<Seen<ChannelOffer>> addTo(List<Seen<ChannelOffer>> offers, List<PersonChannel> people) {
        return offers.stream().map(offer -> addTo(offer, people)).toList();
    }

    private static Seen<ChannelOffer> addTo(Seen<ChannelOffer> seen, List<PersonChannel> people) {
        ChannelOffer offer = seen.value();
        Map<String, ChannelOffer.Entry> channels = new LinkedHashMap<>(offer.channels());
        for (PersonChannel channel : people) {
            if (offer.channels().values().stream().anyMatch(option -> channel.hasBase(option.traits()))) {
                channels.put(channel.id(), channel.entry);
            }
        }
        ChannelOffer withPeople = new ChannelOffer(channels);
        return new Seen<>(seen.key(), seen.host(), seen.clock(), withPeople, seen.at(), seen.since());
    }

    String id() {
        return entry.spec().id();
    }

    boolean hasBase(ChannelTraits option) {
        return option.service().equals(ChannelSpec.Kind.NTFY.word()) && option.hasTarget(person.base());
    }
}
