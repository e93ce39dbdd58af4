package sensornet.sensor.text;

import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Map;
import java.util.SortedMap;
import sensornet.base.BoundedMap;
import sensornet.sensor.source.Reading;
import sensornet.sensor.source.Reception;

/**
 * Recognises repeats: radio sensors send the same values several times in order to be heard, and some send two kinds of message in turn.
 * Compares a reading with the last one of its sensor that had the same quantities, without what describes the {@link Reception}. Compares the times in the
 * readings, so that a recorded file gives the same result as the live sensor. Not thread-safe.
 */
final class Repeats {
    /** How many kinds of message are remembered. The ones that did not come for longest are forgotten first. */
    private static final int MOST = 1000;

    private record Recorded(String values, OffsetDateTime at) {
    }

    private final Map<String, Recorded> last = BoundedMap.lru(MOST);
    private long count;

    boolean isRepeat(Reading reading, Duration window) {
        SortedMap<String, String> measured = Reception.measured(reading);
        String values = String.join("|", measured.values());
        OffsetDateTime at = OffsetDateTime.parse(reading.timestamp());
        String kind = reading.sensor() + '|' + measured.keySet();
        Recorded before = last.get(kind);
        if (before != null && before.values.equals(values) && Duration.between(before.at, at).abs().compareTo(window) < 0) {
            count++;
            return true;
        }
        last.put(kind, new Recorded(values, at));
        return false;
    }

    long count() {
        return count;
    }
}
