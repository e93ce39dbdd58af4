package sensornet.monitor.notify.channel;

import java.time.Instant;
import sensornet.base.json.JsonWriter;
import sensornet.monitor.alarm.notice.Memo;
import sensornet.monitor.alarm.notice.Notice;

/** Formats a notification as JSON, for a webhook's body or a command's standard input. */
final class NoticeJson {
    private NoticeJson() {
    }

    static String of(Memo summary) {
        return new JsonWriter().beginObject().member("key", summary.key()).member("state", "summary").member("text", summary.text())
                .endObject().toString();
    }

    /** @param link the dashboard's URL, or empty */
    static String of(Notice notice, String link) {
        JsonWriter json = new JsonWriter().beginObject().member("key", notice.key()).member("alarm", notice.alarm())
                .member("state", notice.state().word()).member("rule", notice.rule());
        if (notice.host().isEmpty() || !notice.sensor().isEmpty()) {
            json.member("sensor", notice.sensor());
        }
        if (!notice.host().isEmpty()) {
            json.member("host", notice.host());
        }
        json.member("value", notice.value() == null ? Double.NaN : notice.value().doubleValue());
        json.member("since", Instant.ofEpochMilli(notice.since()).toString()).member("text", notice.text());
        if (notice.late()) {
            json.member("late", true);
        }
        if (notice.unresolved()) {
            json.member("unresolved", true);
        }
        if (!link.isEmpty()) {
            json.member("link", link);
        }
        return json.endObject().toString();
    }
}
