package sensornet.submit;

import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import sensornet.feed.CommittedReading;
import sensornet.feed.CommittedReading.Value;
import sensornet.feed.PastReadings;
import sensornet.internal.quantity.ColumnMeaning;
import sensornet.internal.quantity.UnitOfMeasure;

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
    /** A spreadsheet has 15 digits. */
    private static final double ROUNDING = 1e-14;
    /** Of the readings of one millisecond, so many are compared one by one. */
    private static final int MOST_COMPARED = 16;

    private final PastReadings past;
    private final boolean fromFiles;

    public KnownReadings(PastReadings past) {
        this(past, false);
    }

    /** @param fromFiles whether a reading is also known if it has lost digits in a spreadsheet */
    public KnownReadings(PastReadings past, boolean fromFiles) {
        this.past = past;
        this.fromFiles = fromFiles;
    }

    /** One match for each reading, in their order. */
    public List<Match> match(ReadingBatch batch) throws IOException {
        Match[] matches = new Match[batch.size()];
        Arrays.fill(matches, Match.NEW);
        int[] order = inOrder(batch);
        for (int from = 0, to = 0; from < order.length; from = to) {
            while (to < order.length && batch.sensor(order[to]).equals(batch.sensor(order[from]))) {
                to++;
            }
            match(batch, Arrays.copyOfRange(order, from, to), matches);
        }
        return List.of(matches);
    }

    /** The places of the readings by sensor and time. An import sends them so. */
    private static int[] inOrder(ReadingBatch batch) {
        Comparator<Integer> order = Comparator.<Integer, String>comparing(batch::sensor).thenComparingLong(batch::millis);
        boolean isSorted = true;
        for (int i = 1; i < batch.size() && isSorted; i++) {
            int bySensor = batch.sensor(i - 1).compareTo(batch.sensor(i));
            isSorted = bySensor < 0 || (bySensor == 0 && batch.millis(i - 1) <= batch.millis(i));
        }
        IntStream places = IntStream.range(0, batch.size());
        return isSorted ? places.toArray() : places.boxed().sorted(order).mapToInt(Integer::intValue).toArray();
    }

    /** @param places of one sensor's readings, by time */
    private void match(ReadingBatch batch, int[] places, Match[] matches) throws IOException {
        long[] times = new long[places.length];
        Arrays.setAll(times, i -> batch.millis(places[i]));
        // For each time that has several readings, their places by content.
        Map<Long, Map<String, Integer>> crowded = new HashMap<>();
        for (int i = 0; i < times.length; i++) {
            if (sharesItsTime(times, i)) {
                Map<String, Integer> byContent = crowded.computeIfAbsent(times[i], time -> new HashMap<>());
                Integer earlier = byContent.putIfAbsent(content(batch.reading(places[i])), places[i]);
                if (earlier != null) {
                    matches[places[i]] = Match.KNOWN;
                }
            }
        }
        Set<Long> shared = new HashSet<>();
        past.between(batch.sensor(places[0]), times[0], times[times.length - 1] + 1, recorded -> {
            long time = recorded.millis();
            int at = Arrays.binarySearch(times, time);
            Map<String, Integer> several = at < 0 || crowded.isEmpty() ? null : crowded.get(time);
            if (several != null) {
                shared.add(time);
                Optional.ofNullable(several.get(content(recorded))).ifPresent(place -> matches[place] = Match.KNOWN);
                several.values().stream().limit(fromFiles ? MOST_COMPARED : 0).filter(place -> isCopy(batch.reading(place), recorded))
                        .forEach(place -> matches[place] = Match.KNOWN);
            } else if (at >= 0 && matches[places[at]] != Match.KNOWN) {
                matches[places[at]] = isSame(batch.reading(places[at]), recorded) ? Match.KNOWN : Match.SAME_TIME;
            }
        });
        shared.stream().flatMap(time -> crowded.get(time).values().stream()).filter(place -> matches[place] == Match.NEW)
                .forEach(place -> matches[place] = Match.SAME_TIME);
    }

    private static boolean sharesItsTime(long[] sorted, int i) {
        return (i > 0 && sorted[i - 1] == sorted[i]) || (i + 1 < sorted.length && sorted[i + 1] == sorted[i]);
    }

    private boolean isSame(CommittedReading one, CommittedReading other) {
        boolean isWrittenAlike = one.timestamp().equals(other.timestamp()) && one.values().equals(other.values());
        if (isWrittenAlike || content(one).equals(content(other))) {
            return true;
        }
        return fromFiles && isCopy(one, other);
    }

    /** Whether the row is what a spreadsheet has left of the recorded reading. Both are of one millisecond. */
    private static boolean isCopy(CommittedReading row, CommittedReading recorded) {
        if (row.timestamp().length() > MILLIS_END + 1) {
            return false; // a spreadsheet keeps nothing below milliseconds
        }
        boolean hasRecordedValues = recorded.values().stream()
                .allMatch(value -> Math.abs(row.number(value.quantity()) - value.number()) <= ROUNDING * Math.abs(value.number()));
        return hasRecordedValues && row.values().stream().allMatch(value -> !recorded.digits(value.quantity()).isEmpty() || isState(value));
    }

    /** Such as a door that is open. A row may have states that the record lacks: release 0.3.0 did not read them from words. */
    private static boolean isState(Value value) {
        return value.digits().matches("[01]") && ColumnMeaning.of(value.quantity()).unit() == UnitOfMeasure.NONE;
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
