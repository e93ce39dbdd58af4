package sensornet.sensor.listen;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import sensornet.feed.PastReadings;

/**
 * Rules out duplicate readings from memory, using the fact that most readings are newer than all recorded ones of their sensor. The result
 * of a lookup in a sensor's file is cached, and kept up to date from the journal. Not thread-safe.
 */
final class LatestTimes {
    private static final int MAX_SENSORS = 20_000;
    /** How far a file lookup extends past the request's latest time. Without a bound, an old reading would cause a full file scan. */
    private static final long LOOKAHEAD_MS = TimeUnit.HOURS.toMillis(1);
    /** One lookup in a sensor's file costs about as much as reading this many journal rows. */
    private static final int ROWS_PER_LOOKUP = 200;

    /** A time range, exclusive at both ends, in which the sensor has no recorded or submitted reading. */
    private static final class EmptySpan {
        private long after;
        private final long before;

        EmptySpan(long after, long before) {
            this.after = after;
            this.before = before;
        }

        void exclude(long time) {
            after = time < before ? Math.max(after, time) : after;
        }
    }

    private final PastReadings past;
    private final RecordTail tail;
    private final Map<String, EmptySpan> spans = new HashMap<>();
    private long ownRows;

    LatestTimes(PastReadings past, RecordTail tail) {
        this.past = past;
        this.tail = tail;
    }

    /** Updates the cache from new journal rows. Call it before {@link #claim}, once all submitted readings have been recorded. */
    void catchUp() throws IOException {
        boolean isWhole = tail.readNew(ROWS_PER_LOOKUP * (spans.size() + 1), ownRows, row -> {
            EmptySpan span = spans.get(row.sensor());
            if (span != null) {
                span.exclude(row.millis());
            }
        });
        ownRows = 0;
        if (!isWhole || spans.size() > MAX_SENSORS) {
            spans.clear();
        }
    }

    /**
     * Marks a sensor's timestamp as used. Returns true if it is certainly new, and false if another reading may have it.
     *
     * @param latest the latest timestamp in the request
     */
    boolean claim(String sensor, long time, long latest) throws IOException {
        EmptySpan span = spans.get(sensor);
        if (span == null || time >= span.before) {
            EmptySpan found = new EmptySpan(time - 1, latest + LOOKAHEAD_MS);
            past.between(sensor, time, found.before, row -> found.exclude(row.millis()));
            spans.put(sensor, found);
            span = found;
        }
        boolean isNew = time > span.after;
        span.exclude(time);
        return isNew;
    }

    /** Notes that {@code count} readings that went through {@link #claim} have been recorded. */
    void recorded(int count) {
        ownRows += count;
    }

    void forget() {
        ownRows = 0;
        spans.clear();
        tail.release();
    }
}
