package sensornet.monitor.notify;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.notice.Notice.State;
import sensornet.monitor.notify.channel.Sender;

/** Messages and channels for tests. */
public final class Notices {
    private Notices() {
    }

    /** The sensor is the part of the alarm's id before a slash. */
    public static Notice notice(String alarm, State state, long number) {
        return new Notice(alarm, state, number, "* above -15", alarm.split("/")[0], "", new BigDecimal("-12.5"), 0,
                alarm + " " + state.word() + (number > 0 ? " " + number : ""), "");
    }

    public static Notice raised(String alarm) {
        return notice(alarm, State.RAISED, 0);
    }

    public static Notice cleared(String alarm) {
        return notice(alarm, State.CLEARED, 0);
    }

    public static Notice late(Notice n) {
        return new Notice(n.alarm(), n.state(), 0, n.rule(), n.sensor(), "", null, 0, n.text(), n.to(), true, false, 0, 0,
                n.details());
    }

    public static Notice unresolved(String alarm) {
        Notice n = cleared(alarm);
        return new Notice(alarm, n.state(), 0, n.rule(), n.sensor(), "", null, 0, alarm + " ended", "", false, true, 0, 0,
                n.details());
    }

    public static Notice addressed(Notice n, String to) {
        return new Notice(n.alarm(), n.state(), 0, n.rule(), n.sensor(), "", null, 0, n.text(), to);
    }

    public static Notice saying(String alarm, String text) {
        return new Notice(alarm, State.RAISED, 0, "rule", alarm, "", null, 0, text, "");
    }

    public static NotifySettings settings(String... notify) {
        return NotifySettings.parse(List.of(notify), null, Duration.ofMinutes(1));
    }

    public static Sender sender(String url) {
        return settings(url).destinations().get(0).sender();
    }

    /** Returns a test message for all channels. */
    public static Notice test(String id, long now, String text) {
        return new Notice(id, Notice.State.TEST, 0, "", "", "", null, now, text, "");
    }
}
