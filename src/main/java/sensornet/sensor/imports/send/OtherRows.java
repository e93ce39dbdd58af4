package sensornet.sensor.imports.send;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import sensornet.feed.PastReadings;
import sensornet.sensor.submit.KnownReadings.Match;
import sensornet.sensor.submit.ReadingBatch;

/**
 * Counts existing rows that lie in the time range of an import's new rows but are not in its files. Such rows suggest that a file belongs
 * to a different sensor.
 */
final class OtherRows {
    private OtherRows() {
    }

    /** Returns, by sensor id, how many existing rows lie among the batch's new rows but are not in the batch. Omits zero counts. */
    static Map<String, Long> count(ReadingBatch batch, List<Match> matches, PastReadings past) throws IOException {
        Map<String, LongSummaryStatistics> newTimes = new HashMap<>();
        for (int i = 0; i < batch.size(); i++) {
            if (matches.get(i) != Match.KNOWN) {
                newTimes.computeIfAbsent(batch.sensor(i), sensor -> new LongSummaryStatistics()).accept(batch.millis(i));
            }
        }
        Map<String, Long> others = new TreeMap<>();
        for (Map.Entry<String, LongSummaryStatistics> each : newTimes.entrySet()) {
            LongSummaryStatistics times = each.getValue();
            past.between(each.getKey(), times.getMin(), times.getMax() + 1, row -> others.merge(row.sensor(), 1L, Long::sum));
        }
        for (int i = 0; i < batch.size(); i++) {
            LongSummaryStatistics times = newTimes.get(batch.sensor(i));
            if (matches.get(i) == Match.KNOWN && times != null && batch.millis(i) >= times.getMin() && batch.millis(i) <= times.getMax()) {
                others.computeIfPresent(batch.sensor(i), (sensor, count) -> count > 1 ? Long.valueOf(count - 1) : null);
            }
        }
        return others;
    }
}
