package sensornet.submit;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import sensornet.feed.CommittedReading;
import sensornet.feed.CommittedReading.Value;
import sensornet.feed.PastReadings;

/**
 * Finds the readings of a batch that this peer's files have already: the same sensor, time and quantities, with values that are equal as
 * numbers. Memory follows the batch, and time follows the span that the batch covers for each sensor. Any thread; reads files.
 */
public final class KnownReadings {
    /** What the record has of one reading. */
    public enum Match {
        NEW,
        /** New as well, but the record has other values of that sensor at that time. */
        SAME_TIME,
        /** The record has it, or it stands earlier in the batch. */
        KNOWN
    }

    /** The length of a time up to its milliseconds. */
    private static final int MILLIS_END = "0000-00-00T00:00:00.000".length();

    /** The readings of one sensor in a batch. */
    private static final class Series {
        private final Map<Long, List<Integer>> byTime = new HashMap<>();
        private long from = Long.MAX_VALUE;
        private long to = Long.MIN_VALUE;
    }

    private final PastReadings past;

    public KnownReadings(PastReadings past) {
        this.past = past;
    }

    /** One match for each reading, in their order. */
    public List<Match> match(ReadingBatch batch) throws IOException {
        Match[] matches = new Match[batch.size()];
        Arrays.fill(matches, Match.NEW);
        Map<String, Series> bySensor = new HashMap<>();
        for (int i = 0; i < batch.size(); i++) {
            Series series = bySensor.computeIfAbsent(batch.sensor(i), sensor -> new Series());
            series.byTime.computeIfAbsent(batch.millis(i), time -> new ArrayList<>(1)).add(i);
            series.from = Math.min(series.from, batch.millis(i));
            series.to = Math.max(series.to, batch.millis(i));
        }
        for (Map.Entry<String, Series> each : bySensor.entrySet()) {
            match(batch, each.getKey(), each.getValue(), matches);
        }
        return List.of(matches);
    }

    private void match(ReadingBatch batch, String sensor, Series series, Match[] matches) throws IOException {
        Map<Long, Map<String, Integer>> crowded = new HashMap<>();
        series.byTime.forEach((time, places) -> {
            if (places.size() > 1) {
                crowded.put(time, byContent(batch, places, matches));
            }
        });
        Set<Long> shared = new HashSet<>();
        past.between(sensor, series.from, series.to + 1, recorded -> {
            long time = recorded.millis();
            List<Integer> places = series.byTime.get(time);
            if (places != null) {
                shared.add(time);
                int same = places.size() > 1 ? crowded.get(time).getOrDefault(content(recorded), -1)
                        : isSame(batch.reading(places.get(0)), recorded) ? places.get(0) : -1;
                if (same >= 0) {
                    matches[same] = Match.KNOWN;
                }
            }
        });
        for (Long time : shared) {
            series.byTime.get(time).stream().filter(place -> matches[place] == Match.NEW).forEach(at -> matches[at] = Match.SAME_TIME);
        }
    }

    /** Several readings of one time, by their content. Repeats are marked. */
    private static Map<String, Integer> byContent(ReadingBatch batch, List<Integer> places, Match[] matches) {
        Map<String, Integer> first = new HashMap<>();
        for (int place : places) {
            if (first.putIfAbsent(content(batch.reading(place)), place) != null) {
                matches[place] = Match.KNOWN;
            }
        }
        return first;
    }

    private static boolean isSame(CommittedReading one, CommittedReading other) {
        return one.timestamp().equals(other.timestamp()) && one.values().equals(other.values()) || content(one).equals(content(other));
    }

    /** Equal for equal readings of one sensor and millisecond, however their digits are written. */
    private static String content(CommittedReading reading) {
        String time = reading.timestamp();
        int end = time.length() - 1;
        while (end > MILLIS_END && time.charAt(end - 1) == '0') {
            end--;
        }
        StringBuilder text = new StringBuilder(end > MILLIS_END ? time.substring(MILLIS_END, end) : "");
        for (Value value : reading.values()) {
            text.append('|').append(value.quantity()).append('=').append(value.number() + 0.0); // -0.0 becomes 0.0
        }
        return text.toString();
    }
}
