package sensornet.notify;

import java.util.Locale;
import sensornet.base.Internal;

/**
 * What one channel has heard of an open alarm, or when it will.
 *
 * @param channel the name that people see
 * @param at when it was told, or is or was due, in milliseconds since 1970; 0 if it is stopped
 */
@Internal
public record Told(String channel, State state, long at) {
    /** See docs/reference/http-api.md. */
    public enum State {
        SENT,
        /** It is overdue, and the channel fails or has no running host. */
        FAILING,
        DUE,
        /** The alarm was acknowledged or snoozed before its delay was over. */
        STOPPED;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
