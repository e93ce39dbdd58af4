package sensornet.alarm;

import java.util.ArrayList;
import java.util.List;
import sensornet.feed.CommittedReading;
import sensornet.internal.quantity.ColumnMeaning;

/** A gateway that is polled gives a dead probe's last time and values for ever. This tells such a repeat from a sign of life. */
final class RepeatedRows {
    private static final int MOST_VALUES = 64;

    private long time = CommittedReading.NO_TIME;
    /** The last of each quantity at that time, since a device may send them in separate readings. */
    private List<CommittedReading.Value> values = List.of();
    private boolean isRepeat;

    /** Takes the next reading of one id. */
    void take(CommittedReading reading, long millis) {
        if (millis != time || millis == CommittedReading.NO_TIME) {
            time = millis;
            values = reading.values();
            isRepeat = false;
            return;
        }
        List<CommittedReading.Value> news = reading.values().stream().filter(value -> !values.contains(value)).toList();
        isRepeat = news.isEmpty() || (news.size() < reading.values().size() && news.stream().allMatch(value ->
                ColumnMeaning.of(value.quantity()).isHousekeeping()
                    && values.stream().anyMatch(known -> known.quantity().equals(value.quantity()))));
        if (!isRepeat) {
            List<CommittedReading.Value> all = new ArrayList<>(news);
            values.stream().filter(known -> news.stream().noneMatch(value -> value.quantity().equals(known.quantity()))).limit(MOST_VALUES)
                    .forEach(all::add);
            values = all;
        }
    }

    /** Whether the last reading said nothing new. The gateway's own signal and uptime do not count. */
    boolean isRepeating() {
        return isRepeat;
    }
}
