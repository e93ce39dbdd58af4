package sensornet.monitor.query;

import java.util.Arrays;
import java.util.List;
import sensornet.domain.series.UsualInterval;
import sensornet.feed.Arrival;
import sensornet.feed.CommittedReading;
import sensornet.feed.CommittedReading.Value;
import sensornet.model.payload.QuantityNames;
import sensornet.monitor.query.SensorTable.Last;
import sensornet.replication.csvfile.SensorFile;

/**
 * The current value of one sensor. Many sensors alternate between their quantities, so a value that the newest reading lacks is carried
 * forward for a few intervals. The values share one string, because a peer may have 20,000 sensors in a small heap. Not thread-safe.
 */
final class CurrentValue {
    private static final int FIRST_QUANTITY = 3;
    /** A value is carried forward for five of the sensor's intervals, or three of its own quantity's intervals if that is longer. */
    private static final int SENSOR_INTERVALS = 5;
    private static final int OWN_INTERVALS = 3;
    /** The caps on a sensor's and a quantity's interval when it is based on a single pause, which may really have been an outage. */
    private static final long MAX_SINGLE_INTERVAL_MS = 60_000;
    private static final int MAX_OWN_INTERVAL_MS = 20 * 60_000;

    private final String id;
    private List<String> columns = QuantityNames.COLUMNS;
    /** The highest sequence number of the sensor's rows, including rows that never became its current value. */
    private long highestSequence;
    private long sequence;
    private String timestamp;
    private boolean imported;
    /** A CSV row with the last value of each quantity, however old; null while there is none. */
    private String line;
    /** For each quantity, the wall time of its last value. {@link #intervals} holds the milliseconds between its last two values. */
    private long[] measuredAt = new long[0];
    private int[] intervals = new int[0];
    private UsualInterval usual = new UsualInterval();
    /** The wall time of the newest reading. */
    private long newest;
    private long distinctTimes;
    /** The cached result of {@link #last()}, or null after a change. */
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

    boolean isMeasuredLive() {
        return isKnown() && !imported;
    }

    boolean hasRowsAfter(long number) {
        return highestSequence > number;
    }

    boolean lacksColumnFor(CommittedReading reading) {
        boolean lacks = false;
        for (Value value : reading.values()) {
            lacks |= !columns.contains(value.quantity());
        }
        return lacks && columns.size() < QuantityNames.MOST_COLUMNS;
    }

    /** Adds empty columns. {@code wider} must begin with the current columns. */
    void widen(List<String> wider) {
        if (line != null) {
            line += ",".repeat(wider.size() - columns.size());
        }
        columns = wider;
        measuredAt = Arrays.copyOf(measuredAt, wider.size() - FIRST_QUANTITY);
        intervals = Arrays.copyOf(intervals, measuredAt.length);
        last = null;
    }

    /** Updates the current value. An imported row never replaces a value that was measured live. */
    void take(CommittedReading reading, Arrival arrival) {
        highestSequence = Math.max(highestSequence, reading.sequence());
        boolean isImported = arrival.kind() == Arrival.Kind.IMPORTED;
        boolean hasNothingBetter = line == null || (imported && arrival.heard() >= newest);
        boolean isShown = arrival.isPresent() || (isImported && hasNothingBetter);
        if (!isShown) {
            return;
        }
        if (imported && !isImported) {
            usual = new UsualInterval(); // An imported file's interval says nothing about how often the live sensor reports.
        }
        imported = isImported;
        sequence = reading.sequence();
        timestamp = reading.timestamp();
        String[] cells = (line == null ? ",".repeat(columns.size() - 1) : line).split(",", -1);
        for (Value value : reading.values()) {
            int column = columns.indexOf(value.quantity());
            if (column >= FIRST_QUANTITY) {
                int quantity = column - FIRST_QUANTITY;
                long since = cells[column].isEmpty() ? 0 : arrival.heard() - measuredAt[quantity];
                intervals[quantity] = since > 0 ? (int) Math.min(since, MAX_OWN_INTERVAL_MS) : intervals[quantity];
                measuredAt[quantity] = arrival.heard();
                cells[column] = value.digits();
            }
        }
        cells[0] = Long.toString(sequence);
        cells[1] = timestamp;
        cells[2] = id;
        line = String.join(",", cells);
        distinctTimes += arrival.heard() == newest ? 0 : 1;
        newest = arrival.heard();
        usual.take(newest);
        last = null;
    }

    /** Returns whether the current value was measured live and precedes the reading, by timestamp and then sequence number. */
    boolean isMeasuredBefore(CommittedReading reading) {
        if (!isMeasuredLive()) {
            return false;
        }
        int ahead = Long.compare(reading.millis(), SensorFile.millis(timestamp));
        return ahead > 0 || (ahead == 0 && reading.sequence() > sequence);
    }

    /** Returns the current value without its stale quantities. Requires {@link #isKnown}. */
    Last last() {
        if (last == null) {
            last = new Last(id, sequence, timestamp, columns, withoutStaleValues(), new Pace(newest, usual.millis()));
        }
        return last;
    }

    /** Whether the newest reading itself has a value in that column. */
    boolean isInNewest(String column) {
        int quantity = columns.indexOf(column) - FIRST_QUANTITY;
        return quantity >= 0 && measuredAt[quantity] == newest;
    }

    private String withoutStaleValues() {
        long interval = distinctTimes > 2 ? usual.millis() : Math.min(usual.millis(), MAX_SINGLE_INTERVAL_MS);
        long carryMs = Math.max(UsualInterval.MIN_QUIET_MS, SENSOR_INTERVALS * interval);
        String[] cells = line.split(",", -1);
        boolean any = false;
        for (int quantity = 0; quantity < measuredAt.length; quantity++) {
            long limit = Math.max(carryMs, (long) OWN_INTERVALS * intervals[quantity]);
            if (!cells[FIRST_QUANTITY + quantity].isEmpty() && Math.abs(newest - measuredAt[quantity]) > limit) {
                cells[FIRST_QUANTITY + quantity] = "";
                any = true;
            }
        }
        return any ? String.join(",", cells) : line;
    }
}
