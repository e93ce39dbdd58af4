package sensornet.monitor.alarm;

import static sensornet.monitor.alarm.AlarmGroup.MINUTE;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.channel.PhoneScreen;
import sensornet.monitor.notify.delivery.ChannelSpec;
import sensornet.monitor.notify.delivery.Delivery;
import sensornet.monitor.notify.message.SensorLabel;

/** What the owner and her deputy read in an {@link AlarmGroup}, which also has a webhook. The deputy has a delay of 30 minutes. */
final class Phones {
    static final String OWNER = "owner";
    static final String DEPUTY = "deputy";
    static final String WEBHOOK = "ops";

    /** @param at in milliseconds since 1970 */
    record Message(String to, long at, boolean isLoud, String text, List<Notice> notices) {
        /** Such as "03:12:00 loud Alarm | Host c has been missing since 03:10". */
        @Override
        public String toString() {
            return Instant.ofEpochMilli(at).toString().substring(11, 19) + (isLoud ? " loud " : " ") + text;
        }
    }

    private final List<Message> unread = new ArrayList<>();

    /** Call it before the hosts start. */
    Phones(AlarmGroup group) {
        group.channels = List.of(ChannelSpec.of(WEBHOOK, ChannelSpec.Kind.WEBHOOK, 0), ChannelSpec.of(OWNER, ChannelSpec.Kind.NTFY, 0),
                ChannelSpec.of(DEPUTY, ChannelSpec.Kind.NTFY, 30 * MINUTE));
        group.onArrival = send -> note(send, group.wall(""));
    }

    private void note(Delivery.Send send, long now) {
        if (!send.notices().isEmpty()) {
            String text = String.join(" | ", PhoneScreen.of(send, SensorLabel.NONE));
            unread.add(new Message(send.channel().id(), now, PhoneScreen.isLoud(send), text, send.notices()));
        }
    }

    /** The messages about alarms that the channel has got since the last call. */
    List<Message> read(String channel) {
        List<Message> own = unread.stream().filter(message -> message.to().equals(channel)).toList();
        unread.removeAll(own);
        return own;
    }

    List<String> texts(String channel) {
        return read(channel).stream().map(Message::toString).toList();
    }
}
