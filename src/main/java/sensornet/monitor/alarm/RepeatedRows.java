package sensornet.monitor.alarm;

import java.util.ArrayList;
import java.util.List;
import sensornet.domain.quantity.ColumnMeaning;
import sensornet.feed.CommittedReading;

/** Detects readings that only repeat earlier ones. A polled gateway keeps returning a failed probe's last timestamp and values. */
final class RepeatedRows {
    private static final int MAX_VALUES = 64;

    private long time = CommittedReading.NO_TIME;
    /** The latest value of each quantity with the timestamp {@link #time}. A device may send them in separate readings. */
    private List<CommittedReading.Value> values = List.of();
    private boolean isRepeat;

    void take(CommittedReading reading, long millis) {
        if (millis != time || millis == CommittedReading.NO_TIME) {
            time = millis;
            values = reading.values();
            isRepeat = false;
            return;
        }
        List<CommittedReading.Value> changed = reading.values().stream().filter(value -> !values.contains(value)).toList();
        isRepeat = changed.isEmpty() || (changed.size() < reading.values().size() && changed.stream().allMatch(value ->
                ColumnMeaning.of(value.quantity()).isHousekeeping()
                    && values.stream().anyMatch(known -> known.quantity().equals(value.quantity()))));
        if (!isRepeat) {
            List<CommittedReading.Value> all = new ArrayList<>(changed);
            values.stream().filter(known -> changed.stream().noneMatch(value -> value.quantity().equals(known.quantity())))
                    .limit(MAX_VALUES)
                    .forEach(all::add);
            values = all;
        }
    }

    /** Returns whether the last reading repeated an earlier timestamp and values. Its battery, signal or uptime may have changed. */
    boolean isRepeating() {
        return isRepeat;
    }
}
