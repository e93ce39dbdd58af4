package sensornet.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.report.DailyCheck;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.EventId;
import sensornet.replication.logbook.EventText;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.logbook.LogbookState;
import sensornet.replication.store.directory.RealDisk;
import sensornet.replication.store.logbook.LogbookFile;

/**
 * The logbook of a group with {@code dark=45m}. Each day has a check, and an alarm of a sensor of the {@link YearRecord} that is
 * acknowledged and told on two channels. Each week has a restart. Four of five events are renewals.
 */
final class YearsLogbook {
    private static final long RENEWAL_MS = Duration.ofMinutes(15).toMillis();
    private static final int RENEWALS_A_DAY = 96;
    private static final String RULE = "probe-* temperature above 40";

    private final LogbookState state = new LogbookState();
    private final Random random = new Random(1);
    private final List<String> texts = new ArrayList<>();
    private long origin;
    private long counter;
    private long time;

    private YearsLogbook() {
    }

    static void write(Path directory, int years, Instant end) throws IOException {
        YearsLogbook made = new YearsLogbook();
        made.time = end.minus(Duration.ofDays(365L * years)).toEpochMilli();
        try (LogbookFile file = new LogbookFile(new RealDisk(directory))) {
            for (int day = 0; day < 365 * years; day++) {
                made.day(day);
                if (day % 365 == 364) {
                    file.append(made.texts);
                    made.texts.clear();
                }
            }
        }
    }

    private void day(int day) {
        if (day % 7 == 0) {
            origin = random.nextLong();
            counter = 0;
        }
        if (day == 0) {
            add("ann", Edit.put("rule", RULE, Map.of(Edit.SUMMARY, "Added the rule " + RULE)));
        }
        add("ann", new DailyCheck(time, "ann").edit());
        alarm(Notice.digest("alarm " + time), YearRecord.SENSORS.get(day % YearRecord.SENSORS.size()));
        for (int i = 0; i < RENEWALS_A_DAY; i++) {
            add("", Edit.put("notify.dark", "3fa2c1 dark-0123456789abcdef",
                    Map.of("id", "dark-0123456789abcdef", "due", Long.toString(time + 3 * RENEWAL_MS), "renew", "0")));
            time += RENEWAL_MS;
        }
    }

    private void alarm(String id, String sensor) {
        String since = Long.toString(time);
        String text = sensor + " is at 41.5 °C, above 40 °C";
        Map<String, String> fields = new HashMap<>(Map.of("alarm", id, "type", "limit", "rule", RULE, "sensor", sensor,
                "quantity", "temperature", "since", since, "from", since, "time", since, Edit.SUMMARY, text));
        fields.putAll(Map.of("lasted", "600000", "value", "41.5", "worst", "41.5", "sequence", "1"));
        List<Edit> puts = new ArrayList<>(List.of(Edit.put("alarm.raised", id, fields), Edit.put("alarm.ack", id, fields),
                Edit.put("alarm.cleared", id, fields)));
        for (Notice.State each : List.of(Notice.State.RAISED, Notice.State.CLEARED)) {
            Notice notice = new Notice(id, each, 0, RULE, sensor, "", null, time, text, "");
            puts.add(notice.edit());
            List.of("phone", "mail").forEach(channel ->
                    puts.add(Edit.put("delivery", channel + " " + notice.key(), Map.of("channel", channel, "keys", notice.key()))));
        }
        puts.forEach(put -> add(put.kind().equals("alarm.ack") ? "ann" : "", put));
        puts.forEach(put -> add("", Edit.remove(put.kind(), put.key())));
    }

    private void add(String author, Edit edit) {
        LogbookEvent event = state.next(new EventId(origin, ++counter), time, "attic", author, edit);
        state.add(event);
        texts.add(EventText.encode(event));
    }
}
