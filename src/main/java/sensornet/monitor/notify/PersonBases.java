package sensornet.monitor.notify;

import java.util.List;
import java.util.function.Predicate;
import sensornet.monitor.notify.NotifySettings.Destination;
import sensornet.monitor.notify.channel.NtfyTopic;
import sensornet.monitor.notify.delivery.ChannelHealth;
import sensornet.monitor.notify.delivery.ChannelOffer;
import sensornet.monitor.notify.delivery.ChannelSpec;
import sensornet.monitor.notify.delivery.Person;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.logbook.Roster;

/**
 * Finds the <i>base</i> of a person's topic: the owner's ntfy channel, from which the topic is derived. Only a host that has the base as a
 * {@code --notify} option can compute the topic.
 */
record PersonBases(Logbook logbook, NotifySettings settings) {
    /**
     * Returns this host's ntfy channels that could be the owner's. It prefers an existing person's base, so that the user chooses only
     * once. Next it prefers channels with {@code dark=}, and then those without a delay, because setup configures the owner's that way.
     */
    List<Destination> candidates() {
        List<String> inUse = Person.all(logbook).stream().map(Person::base).toList();
        List<Destination> found = prefer(ntfyOptions(), option -> inUse.stream().anyMatch(option.sender().traits()::hasTarget));
        found = prefer(found, option -> option.sender().traits().darkMs() > 0);
        return prefer(found, option -> option.spec().delayMs() == 0);
    }

    private static List<Destination> prefer(List<Destination> options, Predicate<Destination> isBetter) {
        List<Destination> better = options.stream().filter(isBetter).toList();
        return better.isEmpty() ? options : better;
    }

    /**
     * Selects the base channel, and returns its target (the fingerprint of its destination).
     *
     * @param chosen the id of one of this host's ntfy channels, or empty to use the only candidate
     * @throws IllegalArgumentException with a one-line message, unless exactly one channel matches
     */
    String choose(String chosen) {
        List<Destination> options = ntfyOptions();
        if (options.isEmpty()) {
            throw missingBase(entry -> entry.spec().kind() == ChannelSpec.Kind.NTFY, "a person's topic is derived from your ntfy channel,"
                    + " but no running host has one: add it with peer setup, or with --notify ntfy://TOPIC");
        }
        List<Destination> found = chosen.isEmpty() ? candidates() : options.stream().filter(o -> o.spec().id().equals(chosen)).toList();
        if (found.isEmpty()) {
            throw new IllegalArgumentException(PersonText.quoted(chosen) + " is not an ntfy channel of this host: choose one of "
                    + String.join(", ", ids(options)));
        }
        if (found.size() > 1) {
            throw new IllegalArgumentException("a person's topic is derived from your ntfy channel, and there are several ("
                    + String.join(", ", ids(found)) + "): choose your own channel with --base (needed only once)");
        }
        return target(found.get(0));
    }

    /** @throws IllegalArgumentException with a one-line message, if this host does not have the person's base channel */
    NtfyTopic topic(Person person) {
        String gone = "no running host has channel " + person.name() + ": " + ChannelHealth.missingBaseAdvice(person.name());
        return settings.senderOf(person).map(NtfyTopic::of)
                .orElseThrow(() -> missingBase(entry -> entry.traits().hasTarget(person.base()), gone));
    }

    private IllegalArgumentException missingBase(Predicate<ChannelOffer.Entry> isBase, String ifNowhere) {
        Roster roster = logbook.roster();
        List<String> hosts = logbook.all(ChannelOffer.KIND).stream().filter(offer -> ChannelOffer.entries(offer).anyMatch(isBase))
                .map(LogbookEvent::key).filter(roster.members()::contains).toList();
        return new IllegalArgumentException(hosts.isEmpty() ? ifNowhere : roster.self() + " does not have the ntfy channel that the"
                + " person's topic is derived from: open the dashboard or run this command on " + String.join(" or ", hosts));
    }

    private List<Destination> ntfyOptions() {
        return settings.destinations().stream().filter(option -> option.spec().kind() == ChannelSpec.Kind.NTFY).toList();
    }

    static List<String> ids(List<Destination> options) {
        return options.stream().map(option -> option.spec().id()).toList();
    }

    private static String target(Destination option) {
        return option.sender().traits().target();
    }
}
