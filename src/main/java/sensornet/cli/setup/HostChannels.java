package sensornet.cli.setup;

import java.time.Duration;
import java.util.List;
import sensornet.cli.common.Opt;
import sensornet.monitor.notify.NotifySettings;
import sensornet.monitor.notify.NotifySettings.Destination;
import sensornet.monitor.notify.delivery.Person;

/** Finds the destinations of a {@code --notify} value, and checks or adds its URL parameters. */
public final class HostChannels {
    private HostChannels() {
    }

    /** Returns the destinations of one {@code --notify} value, or an empty list if the value is invalid. */
    public static List<Destination> destinations(String channel) {
        try {
            return NotifySettings.parse(List.of(channel), null, Duration.ofMinutes(1)).destinations();
        } catch (IllegalArgumentException e) {
            return List.of();
        }
    }

    static List<Destination> all(HostOptions options) {
        return options.all(Opt.NOTIFY).stream().flatMap(channel -> destinations(channel).stream()).toList();
    }

    static boolean hasImmediateChannel(HostOptions options) {
        return all(options).stream().anyMatch(each -> each.spec().delayMs() == 0);
    }

    static boolean hasBaseOf(Person person, HostOptions options) {
        return all(options).stream().anyMatch(each -> each.sender().traits().hasTarget(person.base()));
    }

    static boolean isReadByPeople(String channel) {
        return destinations(channel).stream().anyMatch(each -> each.sender().traits().isReadByPeople());
    }

    static boolean has(String url, String parameter) {
        return url.matches("(?is).*[?&]" + parameter + "=.*");
    }

    /** Returns the URL with the query parameter added, or unchanged if it already has that parameter. */
    static String with(String url, String parameter, String value) {
        String separator = url.contains("?") ? "&" : "?";
        return has(url, parameter) ? url : url.strip() + separator + parameter + "=" + value;
    }

    static List<String> ids(String channel) {
        return destinations(channel).stream().map(each -> each.spec().id()).toList();
    }

    /** Returns the destinations of {@code channel} that no channel in {@code options} sends to. */
    static List<Destination> lost(String channel, HostOptions options) {
        List<String> kept = all(options).stream().map(HostChannels::target).toList();
        return destinations(channel).stream().filter(each -> !kept.contains(target(each))).toList();
    }

    /** Returns the channels that have lost a destination or their name. A changed parameter or password does not count. */
    static List<String> removed(HostOptions before, HostOptions after) {
        List<String> names = all(after).stream().map(each -> each.spec().name()).toList();
        return before.all(Opt.NOTIFY).stream().filter(channel -> !lost(channel, after).isEmpty()
                || destinations(channel).stream().noneMatch(each -> names.contains(each.spec().name()))).toList();
    }

    static String target(Destination destination) {
        return destination.sender().traits().target();
    }
}
