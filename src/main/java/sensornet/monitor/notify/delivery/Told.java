package sensornet.monitor.notify.delivery;

import java.util.Locale;

/**
 * Whether and when one channel is notified of an open alarm.
 *
 * @param channel the channel's id, such as {@code anna} or {@code ntfy-1a2b3c}
 * @param at when the notification was sent, or else its due time, in milliseconds since 1970; 0 in the state {@code STOPPED}
 */
public record Told(String channel, State state, long at) {
    /** The notification's state, as documented in docs/reference/http-api.md. */
    public enum State {
        SENT,
        /** The notification is overdue, and the channel is failing or has no running host. */
        FAILING,
        DUE,
        /** The alarm was acknowledged or snoozed before the channel's delay had passed. */
        STOPPED;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
