package sensornet.monitor.notify;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.channel.ChannelOption;
import sensornet.monitor.notify.channel.MailLogin;
import sensornet.monitor.notify.channel.NotificationService;
import sensornet.monitor.notify.channel.Sender;
import sensornet.monitor.notify.channel.WebhookSender;
import sensornet.monitor.notify.delivery.ChannelSpec;
import sensornet.monitor.notify.delivery.Person;

/** This host's channels, from {@code --notify} and {@code --ping}. Their URLs stay on the host; the group sees only their specs. */
public record NotifySettings(List<Destination> destinations) {
    public static final NotifySettings NONE = new NotifySettings(List.of());
    /** The limit per host, chosen so that all destinations and the ping fit into one logbook event. */
    public static final int MAX_DESTINATIONS = 24;

    /** A channel's spec, which is shared with the group, and its sender, which holds the secrets and stays on this host. */
    public record Destination(ChannelSpec spec, Sender sender) {
    }

    public NotifySettings {
        destinations = List.copyOf(destinations);
    }

    /**
     * Parses the values of {@code --notify} and {@code --ping}.
     *
     * @param ping the ping URL, or null if there is none
     * @throws IllegalArgumentException if an option is invalid; the message is one line and contains no secret
     */
    public static NotifySettings parse(List<String> notify, String ping, Duration pingInterval) {
        // Sorting makes hosts agree on the ids of a name's destinations (anna, anna#2), whatever the order of their options.
        Map<String, Destination> sorted = new TreeMap<>();
        Map<List<?>, MailLogin> logins = new HashMap<>();
        for (String text : notify) {
            ChannelOption option = ChannelOption.parse(text, logins);
            long afterMs = option.afterMs();
            for (Sender sender : option.senders()) {
                String identity = sender.kind() + " " + sender.destination() + " " + afterMs;
                // A chat given by its https:// URL keeps the name "webhook", because existing rules may refer to that name.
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

    /** Derives the id from a hash of the destination, so that hosts agree on it. Six digits are too few to reveal the destination. */
    private static ChannelSpec unnamed(String word, Sender sender, String identity, long delayMs) {
        return new ChannelSpec(word + "-" + Notice.digest(identity).substring(0, 6), word, sender.kind(), delayMs);
    }

    public List<ChannelSpec> specs() {
        return destinations.stream().map(Destination::spec).toList();
    }

    /** Returns the person's sender, or empty if this host lacks the ntfy channel from which the person's topic is derived. */
    Optional<Sender> senderOf(Person person) {
        return destinations.stream().flatMap(option -> option.sender().forPerson(person).stream()).findFirst();
    }

    /** Splits an environment variable into option values. URLs can contain commas, so it splits only before another URL or command. */
    public static List<String> split(String line) {
        return List.of(line.strip()
                .split(",\\s*(?=(?:[^=:/,]{1,32}=)?(?:[A-Za-z]{1,16}://|" + NotificationService.anyCommandPrefix() + "))"));
    }
}
