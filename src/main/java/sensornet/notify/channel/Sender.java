package sensornet.notify.channel;

import java.util.List;
import java.util.Optional;
import sensornet.alarm.Notice;
import sensornet.base.Internal;
import sensornet.internal.health.Finding;
import sensornet.internal.message.ChannelTraits;
import sensornet.internal.message.Errand;
import sensornet.notify.delivery.ChannelSpec;
import sensornet.notify.delivery.Person;
import sensornet.notify.delivery.SendResult;

/** Speaks to one destination. Implementations are classes and not records, so that no {@code toString} shows a secret. */
public interface Sender {

    ChannelSpec.Kind kind();

    /** Equal for two URLs that reach the same receiver. Without passwords, but it may still be secret: never show it. */
    String destination();

    /** The host and port that may be shown, or empty. */
    default String server() {
        return "";
    }

    /**
     * Makes one request, and blocks for a bounded time.
     *
     * @param notices oldest first; several only for channels that people read, none for a ping
     * @param link the address of the page, or empty
     */
    SendResult send(List<Notice> notices, String link);

    /** As {@link #send}, for people: the context has the names and places for the title. */
    default SendResult tell(List<Notice> notices, Errand.Context context) {
        return send(notices, context.link());
    }

    default ChannelTraits traits() {
        return new ChannelTraits(kind().word(), ChannelUrl.fingerprint(destination() + " " + server()), false, 0);
    }

    /** Blocks for a bounded time, except that it listens until the errand is aborted. A sender skips what it does not know. */
    default SendResult perform(Errand errand, Errand.Context context) {
        return SendResult.SENT;
    }

    /** Empty unless this is her base. */
    @Internal
    default Optional<Sender> forPerson(Person person) {
        return Optional.empty();
    }

    /** What the owner should change in a URL that works, or empty. */
    default String advice() {
        return "";
    }

    /** What is wrong beside the way to the service, by its URL and its last connection check. It does not block. */
    default List<Finding> findings(String channel) {
        return List.of();
    }
}
