package sensornet.query;

import java.util.Arrays;
import java.util.List;
import sensornet.feed.Arrival;
import sensornet.feed.CommittedReading;
import sensornet.feed.CommittedReading.Value;
import sensornet.payload.QuantityNames;
import sensornet.query.SensorTable.Last;

/**
 * The present value of one sensor. Many sensors report their quantities by turns, so a value that the newest reading lacks is carried, but
 * only for a few intervals. The values are kept in one string: a peer may have 20,000 of these in a small heap. Not thread-safe.
 */
final class CurrentValue {
    private static final int FIRST_QUANTITY = 3;
    /** So many times of readings give the pace. */
    private static final int TIMES = 9;
    /** A value is carried for so many of the sensor's intervals, or of its own if that is longer. */
    private static final int SENSOR_INTERVALS = 5;
    private static final int OWN_INTERVALS = 3;
    /** A single interval may be an outage, so it is believed only up to these lengths. */
    private static final long MOST_ONLY_INTERVAL_MS = 60_000;
    private static final int MOST_OWN_INTERVAL_MS = 20 * 60_000;

    private final String id;
    private List<String> columns = QuantityNames.COLUMNS;
    /** The highest number of its rows, old ones included. */
    private long highest;
    private long sequence;
    private String timestamp;
    private boolean imported;
    /** A CSV row with the last value of each quantity, however old; null while there is none. */
    private String line;
    /** For each quantity, when it was last heard, and how long before that. */
    private long[] heard = new long[0];
    private int[] intervals = new int[0];
    /** When the last readings were heard, ascending. */
    private long[] times = new long[0];
    /** Null if something has changed since it was made. */
    private Last last;

    CurrentValue(String id) {
        this.id = id;
    }

    String id() {
        return id;
    }

    List<String> columns() {
        return columns;
    }

    boolean isKnown() {
        return line != null;
    }

    boolean hasRowsAfter(long number) {
        return highest > number;
    }

    boolean lacksColumnFor(CommittedReading reading) {
        boolean lacks = false;
        for (Value value : reading.values()) {
            lacks |= !columns.contains(value.quantity());
        }
        return lacks && columns.size() < QuantityNames.MOST_COLUMNS;
    }

    /** @param wider begins with the present columns */
    void widen(List<String> wider) {
        if (line != null) {
            line += ",".repeat(wider.size() - columns.size());
        }
        columns = wider;
        heard = Arrays.copyOf(heard, wider.size() - FIRST_QUANTITY);
        intervals = Arrays.copyOf(intervals, heard.length);
        last = null;
    }

    /** An imported row is shown only for a sensor that has nothing else. */
    void take(CommittedReading reading, Arrival arrival) {
        highest = Math.max(highest, reading.sequence());
        boolean isImported = arrival.kind() == Arrival.Kind.IMPORTED;
        if (!arrival.isPresent() && !(isImported && (line == null || imported && arrival.heard() >= newest()))) {
            return;
        }
        imported = isImported;
        sequence = reading.sequence();
        timestamp = reading.timestamp();
        String[] cells = (line == null ? ",".repeat(columns.size() - 1) : line).split(",", -1);
        for (Value value : reading.values()) {
            int column = columns.indexOf(value.quantity());
            if (column >= FIRST_QUANTITY) {
                int quantity = column - FIRST_QUANTITY;
                long since = cells[column].isEmpty() ? 0 : arrival.heard() - heard[quantity];
                intervals[quantity] = since > 0 ? (int) Math.min(since, MOST_OWN_INTERVAL_MS) : intervals[quantity];
                heard[quantity] = arrival.heard();
                cells[column] = value.digits();
            }
        }
        cells[0] = Long.toString(sequence);
        cells[1] = timestamp;
        cells[2] = id;
        line = String.join(",", cells);
        note(arrival.heard());
        last = null;
    }

    private long newest() {
        return times[times.length - 1];
    }

    /** Later times are forgotten: this host's clock has stepped back. */
    private void note(long time) {
        int kept = times.length;
        while (kept > 0 && times[kept - 1] >= time) {
            kept--;
        }
        times = Arrays.copyOfRange(times, Math.max(0, kept + 1 - TIMES), kept + 1);
        times[times.length - 1] = time;
    }

    /** Only if it {@link #isKnown}. */
    Last last() {
        if (last == null) {
            last = new Last(id, sequence, timestamp, columns, withoutStaleValues(), Pace.of(times));
        }
        return last;
    }

    private String withoutStaleValues() {
        long carried = Math.max(Pace.LEAST_MILLIS, SENSOR_INTERVALS * interval());
        String[] cells = line.split(",", -1);
        boolean any = false;
        for (int quantity = 0; quantity < heard.length; quantity++) {
            long limit = Math.max(carried, (long) OWN_INTERVALS * intervals[quantity]);
            if (!cells[FIRST_QUANTITY + quantity].isEmpty() && Math.abs(newest() - heard[quantity]) > limit) {
                cells[FIRST_QUANTITY + quantity] = "";
                any = true;
            }
        }
        return any ? String.join(",", cells) : line;
    }

    /** The second longest of the last intervals: the longest may be an outage, and most may lie within bursts. */
    private long interval() {
        long longest = 0;
        long second = 0;
        for (int i = 1; i < times.length; i++) {
            long interval = times[i] - times[i - 1];
            second = Math.max(second, Math.min(longest, interval));
            longest = Math.max(longest, interval);
        }
        return times.length == 2 ? Math.min(longest, MOST_ONLY_INTERVAL_MS) : second;
    }
}
