package sensornet.monitor.notify.message;

import java.util.List;

/**
 * A channel's service and URL options, which the group shares in addition to its name, kind and delay.
 *
 * @param service the service's name, such as {@code ntfy} or {@code slack}
 * @param target a six-digit hash that is equal for URLs that reach the same recipient through the same server
 * @param hasButtons whether the URL has {@code reply=yes}
 * @param darkMs the delay of the dead man's switch ({@code dark=}), or 0 if it is off
 * @param aliases the targets that an ntfy topic may have with TLS switched on or off; empty for other services
 */
public record ChannelTraits(String service, String target, boolean hasButtons, long darkMs, List<String> aliases) {
    public ChannelTraits {
        aliases = List.copyOf(aliases);
    }

    public ChannelTraits(String service, String target, boolean hasButtons, long darkMs) {
        this(service, target, hasButtons, darkMs, List.of());
    }

    /** Returns whether a stored target, such as a person's base, means this channel. The URL may have been switched to TLS since. */
    public boolean hasTarget(String stored) {
        return stored.equals(target) || aliases.contains(stored);
    }

    /** Whether people read this channel. They get a burst of alarms as one message, while programs get each one immediately. */
    public boolean isReadByPeople() {
        return !List.of("webhook", "run", "ping").contains(service);
    }
}
