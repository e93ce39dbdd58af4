package sensornet.monitor.notify.channel;

import java.util.List;
import java.util.Map;
import sensornet.monitor.alarm.notice.Memo;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.delivery.Delivery;
import sensornet.monitor.notify.message.Errand;
import sensornet.monitor.notify.message.SensorLabel;

/** What a person reads of a request, for the tests of other packages. */
public final class PhoneScreen {
    private PhoneScreen() {
    }

    /** The title and then the lines of the text. There are none for a request that shows nothing, such as a connection check. */
    public static List<String> of(Delivery.Send send, SensorLabel label) {
        if (send.errand() instanceof Errand.Tell tell) {
            return linesOf(new ReadableMessage(tell.memo(), Map::of));
        }
        List<Notice> notices = send.notices();
        return notices.isEmpty() ? List.of() : linesOf(new ReadableMessage(notices, notice -> label, Map::of));
    }

    /** Whether the request wakes its reader. */
    public static boolean isLoud(Delivery.Send send) {
        return !send.notices().isEmpty() && new ReadableMessage(send.notices()).isUrgent();
    }

    private static List<String> linesOf(ReadableMessage message) {
        return (message.title() + "\n" + message.text(Memo.MAX_BYTES)).lines().toList();
    }
}
