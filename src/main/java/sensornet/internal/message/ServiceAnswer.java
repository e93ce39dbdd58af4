package sensornet.internal.message;

import java.util.List;

/** What a service has answered that matters later. It holds no secret, so it may go into the logbook. */
public sealed interface ServiceAnswer {

    /** @param left the share of today's messages that may still be sent, from 0 to 1 */
    record Quota(double left) implements ServiceAnswer {
        /** The share of the quota below which messages are saved. */
        public static final double SCARCE = 0.5;
        /** The share that is kept for new alarms. */
        public static final double RESERVE = 0.25;
    }

    /** @param atMs when the server took a message, by its own clock */
    record Taken(long atMs) implements ServiceAnswer {
    }

    /**
     * A message that waits on an ntfy server.
     *
     * @param dueMs when it goes out, by the server's clock: after a power cut ours may be wrong
     * @param renewMs the longer time between renewals while the quota is short; else 0
     */
    record Scheduled(String id, long dueMs, long renewMs) implements ServiceAnswer {
    }

    /**
     * A message that Pushover repeats until it is acknowledged.
     *
     * @param alarms the ids of the open alarms that it shows
     */
    record Emergency(String receipt, List<String> alarms) implements ServiceAnswer {
        public Emergency {
            alarms = List.copyOf(alarms);
        }
    }
}
