package sensornet.monitor.notify.delivery;

import java.util.Locale;

/**
 * The description of a channel that is shared with the group. It contains no address and no secret.
 *
 * @param id identifies one destination, and contains no spaces. Hosts with the same channel id can take over from each other
 * @param name the name that a rule uses after {@code to}; several destinations may share it
 * @param delayMs how long an escalation waits for an acknowledgement, or the interval of a ping; 0 for other channels
 */
public record ChannelSpec(String id, String name, Kind kind, long delayMs) {

    /** The service behind a channel. */
    public enum Kind {
        NTFY, TELEGRAM, PUSHOVER, MAIL, WEBHOOK, RUN, PING;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static ChannelSpec of(String name, Kind kind, long delayMs) {
        return new ChannelSpec(name, name, kind, delayMs);
    }

    /** Returns a label such as "the phone" for a channel id, because users do not know generated ids like {@code ntfy-618df2}. */
    public static String spoken(String id) {
        String service = id.replaceFirst("-[0-9a-f]{6}(#\\d+)?$", "");
        if (service.equals(id)) {
            return "channel " + id;
        }
        return service.equals(Kind.NTFY.word()) ? "the phone" : "the " + service + " channel";
    }
}
