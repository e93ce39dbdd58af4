package sensornet.notify.channel;

import java.util.List;
import sensornet.alarm.Notice;
import sensornet.notify.delivery.ChannelSpec;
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
}
