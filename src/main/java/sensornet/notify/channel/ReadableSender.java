package sensornet.notify.channel;

import java.util.List;
import sensornet.alarm.Notice;
import sensornet.internal.message.Errand;
import sensornet.notify.delivery.SendResult;

/** A channel that people read, unlike a webhook. Several notices at once, or one memo, become one {@link ReadableMessage}. */
abstract class ReadableSender implements Sender {

    /** @param link the address of the page, or empty */
    abstract SendResult post(ReadableMessage message, String link);

    /** See {@link Errand.Prove}. */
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

    /** A message about one sensor opens that sensor. Ids need no escaping. */
    private static String linkTo(List<Notice> notices, String page) {
        List<String> sensors = notices.stream().map(Notice::sensor).distinct().toList();
        return page.isEmpty() || sensors.size() != 1 || sensors.get(0).isEmpty() ? page : page + "#sensor=" + sensors.get(0);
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
