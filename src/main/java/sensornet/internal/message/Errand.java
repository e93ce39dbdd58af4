package sensornet.internal.message;

import java.io.Closeable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sensornet.base.Internal;

/**
 * A request to a notification service that is no new message of an alarm, such as sending a summary or checking the connection. Such
 * requests run beside the alarms of their channel, and never hold one up.
 */
public sealed interface Errand {

    /** Sends a memo. */
    record Tell(Memo memo) implements Errand {
    }

    /** Sends the open alarms that come with the request a second time. */
    record Repeat() implements Errand {
    }

    /** Reads taps on buttons, until the connection ends. */
    record Listen() implements Errand {
    }

    /**
     * The connection check: it tries whether this host can reach the service and log in, as far as that goes without a message. If it
     * works but has found something that the owner may mend at the server, {@code retryAfterMs} of the result says when to look again.
     */
    record Prove() implements Errand {
    }

    /** Asks how much of the daily quota is left. The answer is a {@link ServiceAnswer.Quota}. */
    record AskQuota() implements Errand {
    }

    /**
     * Moves the message of {@code dark=} further ahead. The answer is a {@link ServiceAnswer.Scheduled}.
     *
     * @param last null for the first
     */
    record Renew(ServiceAnswer.Scheduled last, long darkMs) implements Errand {
    }

    /** Takes the message of {@code dark=} back, unless it has gone out. */
    record Unschedule(ServiceAnswer.Scheduled message) implements Errand {
    }

    /** Asks Pushover whether somebody has acknowledged the message. The answer is the emergency again while it still repeats. */
    record AskReceipt(ServiceAnswer.Emergency emergency) implements Errand {
    }

    /** Tells Pushover to stop repeating the message. */
    record StopRepeats(ServiceAnswer.Emergency emergency) implements Errand {
    }

    /** What a sender may need for an errand or a message. */
    interface Context {
        /** The name of the group. */
        String group();

        /** The title of the group, or empty. */
        @Internal
        default String title() {
            return "";
        }

        /** The address of the page, or empty. */
        String link();

        /** The name and place of the sensor; if the sensor is empty, the name of the host, which may be empty too. */
        SensorLabel label(String sensor, String host);

        /** The open alarms that are neither acknowledged nor snoozed, by id. */
        Map<String, SensorLabel> ringing();

        /** See {@link WatchedSite#lastValues}. */
        default List<String> lastValues() {
            return List.of();
        }

        /** Empty if there is none, or if it cannot be made in time. */
        Optional<SummaryHooks.Attachment> attachment(Memo memo);

        void tapped(ButtonTap tap);

        /** Closes the connection when the errand is called off, also if it has been already. */
        void closeOnAbort(Closeable connection);
    }
}
