package sensornet.monitor.notify.channel;

import java.util.List;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.delivery.SendResult;
import sensornet.monitor.notify.message.Errand;

/** The base class for channels that people read. It formats a batch of notices, or one memo, as one {@link ReadableMessage}. */
abstract class ReadableSender implements Sender {

    /** Sends the message. {@code link} is the dashboard's URL, or empty. */
    abstract SendResult post(ReadableMessage message, String link);

    /** Checks that the service is usable, without notifying anybody. See {@link Errand.Prove}. */
    abstract SendResult checkConnection();

    @Override
    public final SendResult send(List<Notice> notices, String link) {
        return post(new ReadableMessage(notices), link);
    }

    @Override
    public final SendResult tell(List<Notice> notices, Errand.Context context) {
        return post(new ReadableMessage(notices, notice -> context.label(notice.sensor(), notice.host()), context::ringing),
                linkTo(notices, context.link()));
    }

    /** Returns the dashboard link. If all notices concern one sensor, the link opens that sensor. Sensor ids need no URL escaping. */
    private static String linkTo(List<Notice> notices, String dashboard) {
        List<String> sensors = notices.stream().map(Notice::sensor).distinct().toList();
        return dashboard.isEmpty() || sensors.size() != 1 || sensors.get(0).isEmpty() ? dashboard : dashboard + "#sensor=" + sensors.get(0);
    }

    @Override
    public SendResult perform(Errand errand, Errand.Context context) {
        if (errand instanceof Errand.Prove) {
            return checkConnection();
        }
        if (errand instanceof Errand.Tell tell) {
            return post(new ReadableMessage(tell.memo(), context::ringing), context.link());
        }
        return SendResult.SENT;
    }
}
