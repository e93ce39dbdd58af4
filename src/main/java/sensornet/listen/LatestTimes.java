package sensornet.listen;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import sensornet.feed.PastReadings;

/**
 * Tells from memory that a reading is no repeat: most are later than all that the record has of their sensor. A sensor's file is asked
 * once, and the journal keeps the answer up to date. Not thread-safe.
 */
final class LatestTimes {
    private static final int MOST_SENSORS = 20_000;
    /** How far a look into a file reaches beyond the request. Without a bound, an old reading would have the whole file read. */
    private static final long REACH_MS = TimeUnit.HOURS.toMillis(1);
    /** A look into a file costs about as much as so many rows of the journal. */
    private static final int ROWS_FOR_A_LOOK = 200;

    /** No reading of the sensor has been recorded or submitted with a time between the two. */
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
    private long own;

    LatestTimes(PastReadings past, RecordTail tail) {
        this.past = past;
        this.tail = tail;
    }

    /** Call it when the record has all that was submitted, before {@link #claim}. */
    void catchUp() throws IOException {
        boolean isWhole = tail.readNew(ROWS_FOR_A_LOOK * (spans.size() + 1), own, row -> {
            EmptySpan span = spans.get(row.sensor());
            if (span != null) {
                span.exclude(row.millis());
            }
        });
        own = 0;
        if (!isWhole || spans.size() > MOST_SENSORS) {
            spans.clear();
        }
    }

    /**
     * Marks that time of the sensor as taken. Returns true if no reading had it, and false if one may have it.
     *
     * @param latest the greatest time of the request
     */
    boolean claim(String sensor, long time, long latest) throws IOException {
        EmptySpan span = spans.get(sensor);
        if (span == null || time >= span.before) {
            EmptySpan found = new EmptySpan(time - 1, latest + REACH_MS);
            past.between(sensor, time, found.before, row -> found.exclude(row.millis()));
            spans.put(sensor, found);
            span = found;
        }
        boolean isNew = time > span.after;
        span.exclude(time);
        return isNew;
    }

    /** So many readings that have passed {@link #claim} are now rows. */
    void recorded(int count) {
        own += count;
    }

    void forget() {
        own = 0;
        spans.clear();
        tail.release();
    }
}
