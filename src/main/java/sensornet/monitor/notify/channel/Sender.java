package sensornet.monitor.notify.channel;

import java.util.List;
import java.util.Optional;
import sensornet.domain.health.Finding;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.delivery.ChannelSpec;
import sensornet.monitor.notify.delivery.Person;
import sensornet.monitor.notify.delivery.SendResult;
import sensornet.monitor.notify.message.ChannelTraits;
import sensornet.monitor.notify.message.Errand;

/** Sends notifications to one destination. Implementations must not be records, whose {@code toString} would reveal secrets. */
public interface Sender {

    ChannelSpec.Kind kind();

    /** Returns a string that is equal for URLs with the same recipient. It may contain a token or a whole command: never show it. */
    String destination();

    /** Returns the server's host and port for display, or "" if there is none to show. */
    default String server() {
        return "";
    }

    /**
     * Sends the notices in one request, and blocks for a bounded time.
     *
     * @param notices oldest first; several only for channels that people read, and none for a routine ping
     * @param link the dashboard's URL, or empty
     */
    SendResult send(List<Notice> notices, String link);

    /** Like {@link #send}, but for channels that people read. The context supplies the sensors' names and places for the title. */
    default SendResult tell(List<Notice> notices, Errand.Context context) {
        return send(notices, context.link());
    }

    default ChannelTraits traits() {
        return new ChannelTraits(kind().word(), ChannelUrl.fingerprint(destination() + " " + server()), false, 0);
    }

    /**
     * Runs a background request, or returns SENT if the sender does not support it. Blocks for a bounded time, except that
     * {@link Errand.Listen} can block until it is aborted.
     */
    default SendResult perform(Errand errand, Errand.Context context) {
        return SendResult.SENT;
    }

    /** Returns a sender for the person's ntfy topic, or empty unless that topic is derived from this sender's topic. */
    default Optional<Sender> forPerson(Person person) {
        return Optional.empty();
    }

    /**
     * Returns why a peer must not start with this channel, or "" if it may. The parser accepts such a URL, so that setup can recognize and
     * replace it.
     */
    default String refusal() {
        return "";
    }

    /** Returns a recommended change to this channel's otherwise valid URL, or "" if there is none. */
    default String advice() {
        return "";
    }

    /** Returns problems other than connection failures, based on the URL and the last connection check. It does not block. */
    default List<Finding> findings(String channel) {
        return List.of();
    }
}
