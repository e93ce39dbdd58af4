package sensornet.internal.message;

import java.util.List;

/**
 * What the group knows of a channel besides its name, kind and delay: the service behind it, and what its URL has switched on. Members of
 * release 0.3.0 do not read this, and take a chat for a webhook.
 *
 * @param service such as {@code ntfy} or {@code slack}
 * @param target six digits of a hash: equal where two URLs reach the same receiver through the same server
 * @param hasButtons {@code reply=yes}
 * @param darkMs {@code dark=}, or 0
 */
public record ChannelTraits(String service, String target, boolean hasButtons, long darkMs) {

    /** People get a burst as one message, and programs get each message at once. */
    public boolean isReadByPeople() {
        return !List.of("webhook", "run", "ping").contains(service);
    }
}
