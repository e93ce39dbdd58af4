package sensornet.notify.delivery;

import java.util.Locale;
import sensornet.base.Internal;

/**
 * What the group may know of a channel: no address and no secret.
 *
 * @param id one destination; hosts that have the same id stand in for each other. Without blanks
 * @param name what a rule says after {@code to}; several destinations may share it
 * @param delayMs how long an escalation waits for an acknowledgement, 0 for other channels; for a ping, its interval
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

    /** The channel with that id as its owner knows it, who has never seen an id such as {@code ntfy-618df2}. */
    @Internal
    public static String spoken(String id) {
        String service = id.replaceFirst("-[0-9a-f]{6}(#\\d+)?$", "");
        if (service.equals(id)) {
            return "channel " + id;
        }
        return service.equals(Kind.NTFY.word()) ? "the phone" : "the " + service + " channel";
    }
}
