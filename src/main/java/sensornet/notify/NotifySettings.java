package sensornet.notify;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import sensornet.alarm.Notice;
import sensornet.notify.channel.ChannelOption;
import sensornet.notify.channel.MailLogin;
import sensornet.notify.channel.NotificationService;
import sensornet.notify.channel.Sender;
import sensornet.notify.channel.WebhookSender;
import sensornet.notify.delivery.ChannelSpec;
import sensornet.notify.delivery.Person;

/** The channels of this host: {@code --notify} and {@code --ping}. They never leave it; the group learns only their specs. */
public record NotifySettings(List<Destination> destinations) {
    public static final NotifySettings NONE = new NotifySettings(List.of());
    /** With the ping, they fit into one event of the logbook. */
    public static final int MAX_DESTINATIONS = 24;

    /** What the group knows of a channel, and what only this host knows. */
    public record Destination(ChannelSpec spec, Sender sender) {
    }

    public NotifySettings {
        destinations = List.copyOf(destinations);
    }

    /**
     * Reads the options.
     *
     * @param ping null if there is none
     * @param durations reads the value of {@code after=}
     * @throws IllegalArgumentException with one line, which quotes no secret
     */
    public static NotifySettings parse(List<String> notify, String ping, Duration pingInterval, Function<String, Duration> durations) {
        // Sorted, so that hosts agree on the ids of a name's destinations, in whatever order their options stand.
        Map<String, Destination> sorted = new TreeMap<>();
        Map<List<?>, MailLogin> logins = new HashMap<>();
        for (String text : notify) {
            ChannelOption option = ChannelOption.parse(text, logins);
            long afterMs = option.afterMs(durations);
            for (Sender sender : option.senders()) {
                String identity = sender.kind() + " " + sender.destination() + " " + afterMs;
                // The plain URL of a chat keeps the name that it had as a webhook, which a rule may say.
                String word = text.strip().matches("(?is)http.*") ? sender.kind().word() : sender.traits().service();
                ChannelSpec spec = option.name().isEmpty() ? unnamed(word, sender, identity, afterMs)
                        : ChannelSpec.of(option.name(), sender.kind(), afterMs);
                sorted.put(spec.id() + " " + identity, new Destination(spec, sender));
            }
        }
        if (sorted.size() > MAX_DESTINATIONS) {
            throw new IllegalArgumentException("found " + sorted.size() + " destinations, but the limit per host is " + MAX_DESTINATIONS
                    + ": use a mailing list, a shared topic or a group chat");
        }
        List<Destination> all = new ArrayList<>();
        Map<String, Integer> seen = new HashMap<>();
        for (Destination destination : sorted.values()) {
            ChannelSpec spec = destination.spec();
            int n = seen.merge(spec.id(), 1, Integer::sum);
            String id = n == 1 ? spec.id() : spec.id() + "#" + n;
            all.add(new Destination(new ChannelSpec(id, spec.name(), spec.kind(), spec.delayMs()), destination.sender()));
        }
        if (ping != null) {
            Sender sender = WebhookSender.ping(ping);
            all.add(new Destination(unnamed(sender.kind().word(), sender, sender.destination(), pingInterval.toMillis()), sender));
        }
        return new NotifySettings(all);
    }

    /** Hosts with the same destination get the same id, and six digits are too few to tell what the destination is. */
    private static ChannelSpec unnamed(String word, Sender sender, String identity, long delayMs) {
        return new ChannelSpec(word + "-" + Notice.digest(identity).substring(0, 6), word, sender.kind(), delayMs);
    }

    public List<ChannelSpec> specs() {
        return destinations.stream().map(Destination::spec).toList();
    }

    /** Empty if this host does not have her base. */
    Optional<Sender> senderOf(Person person) {
        return destinations.stream().flatMap(option -> option.sender().forPerson(person).stream()).findFirst();
    }

    /** The values in one line of the environment. A comma separates them only before the next URL, since URLs hold commas too. */
    public static List<String> split(String line) {
        return List.of(line.strip()
                .split(",\\s*(?=(?:[^=:/,]{1,32}=)?(?:[A-Za-z]{1,16}://|" + NotificationService.anyCommandPrefix() + "))"));
    }

    /** A value of {@code --notify} or {@code --ping}, valid or not, without its secrets. */
    public static String redact(String value) {
        return ChannelOption.redact(value);
    }
}
