package sensornet.alarm;

import sensornet.feed.Arrival;
import sensornet.feed.SensorClock;
import sensornet.internal.series.IntervalEstimator;
import sensornet.internal.series.SilenceLimit;
import sensornet.internal.series.UsualInterval;

/**
 * What only the arrival of readings shows about one sensor id, and its CSV file does not: which host they come from, how wrong the device's
 * clock is, and whether it sends them in batches.
 */
final class Arrivals {
    /** Readings that arrive closer together are one upload. */
    private static final long UPLOAD_MS = 5_000;
    /** A sensor whose readings have come live for so long without such a pause collects none, whatever backlog came before. */
    private static final long STREAM_MS = 30_000;
    /** A longer first upload is more likely a file. */
    private static final int MOST_IN_FIRST_BATCH = 8;

    /** The start of the peer that took the last reading; empty until the feed has brought one. */
    private String origin = "";
    /** When one origin last followed another, in steady time. */
    private long originChanged = Now.LONG_AGO;
    /** How far its clock is behind, if that is wrong. Without it, a rule that is added later would take a slow clock for a silence. */
    private long clockError;
    private boolean endsInBacklog;

    /** Of the pauses between its uploads. */
    private final IntervalEstimator pauses = new IntervalEstimator();
    private long rows;
    private long uploads;
    private long lastArrival = Now.LONG_AGO;
    private Batch batch;
    private long coveredBefore;
    private long coveredEarlier;

    private static final class Batch {
        private final long arrival;
        private final long waited;
        private long earliest;
        private long latest;
        private long longestStep;
        private long size = 1;
        private long liveSince;

        Batch(long time, long arrival, long waited) {
            this.arrival = arrival;
            this.waited = waited;
            liveSince = arrival;
            earliest = time;
            latest = time;
        }

        /** The longest step may be an outage. */
        long usualStep() {
            return size <= 2 ? longestStep : (latest - earliest - longestStep) / (size - 2);
        }
    }

    /** @param mayHaveWaited on another host, so that its arrival says nothing about the sensor's habit */
    void take(String from, long time, Arrival arrival, boolean mayHaveWaited, Now now) {
        if (arrival.isPresent()) {
            clockError = Math.abs(arrival.heard() - time) > SensorClock.PUNCTUAL_MS ? arrival.heard() - time : 0;
            endsInBacklog = arrival.kind() == Arrival.Kind.BACKLOG;
        }
        rows++;
        if (from.isEmpty()) {
            return; // from a file
        }
        if (arrival.isPresent() && !from.equals(origin)) {
            originChanged = origin.isEmpty() ? Now.LONG_AGO : now.steady();
            origin = from;
        }
        if (mayHaveWaited) {
            return;
        }
        // A logger may send its present reading at once, and the rest of that upload minutes later.
        if (batch == null || (now.steady() - lastArrival > UPLOAD_MS && arrival.isPresent())) {
            pauses.pause(batch == null ? 0 : now.steady() - lastArrival, now.steady());
            coveredEarlier = coveredBefore;
            coveredBefore = covered();
            batch = new Batch(time, now.steady(), now.steady() - lastArrival);
            uploads++;
        } else {
            batch.longestStep = Math.max(batch.longestStep, Math.max(time - batch.latest, batch.earliest - time));
            batch.earliest = Math.min(batch.earliest, time);
            batch.latest = Math.max(batch.latest, time);
            batch.size++;
        }
        batch.liveSince = arrival.kind() == Arrival.Kind.LIVE ? batch.liveSince : now.steady();
        lastArrival = now.steady();
    }

    private boolean isStreaming() {
        return batch != null && lastArrival - batch.liveSince >= STREAM_MS;
    }

    /** For how long the last upload's readings were collected; 0 if they were sent as they were measured. */
    private long covered() {
        long span = batch == null || isStreaming() ? 0 : batch.latest - batch.earliest;
        return span == 0 || span <= 2 * (lastArrival - batch.arrival) + UPLOAD_MS ? 0
                : Math.min(Math.min(batch.waited, Spans.DAY), batch.size * batch.usualStep());
    }

    /**
     * The time between its uploads, or 0 if it sends each reading at once. Two of the last three must agree, so a backlog sets no habit.
     * Two backlogs may, so until all three agree it is bounded by the pace that the sensor has proven.
     *
     * @param remembered stands for the uploads that this process has not seen
     */
    long uploadMs(long remembered) {
        long a = uploads > 0 ? covered() : remembered;
        long b = uploads > 1 ? coveredBefore : remembered;
        long c = uploads > 2 ? coveredEarlier : remembered;
        long median = Math.max(Math.min(a, b), Math.min(Math.max(a, b), c));
        long least = Math.min(a, Math.min(b, c));
        return isStreaming() || median == 0 ? 0 : Math.max(least, Math.min(median, pauses.limit().mostMs() / UsualInterval.MISSED));
    }

    /** If a new sensor has begun with a small batch of evenly spaced readings, the time until the next such batch; else 0. */
    private long firstBatchMs() {
        boolean isFirst = batch != null && rows - batch.size <= 1 && batch.size <= MOST_IN_FIRST_BATCH && batch.longestStep <= Spans.HOUR;
        return isFirst && batch.longestStep <= 2 * batch.usualStep() ? covered() : 0;
    }

    /** @param remembered as for {@link #uploadMs} */
    SilenceLimit silence(IntervalEstimator estimator, long remembered) {
        long uploadMs = uploadMs(remembered);
        return estimator.limit(uploadMs, uploadMs > 0 ? 0 : firstBatchMs());
    }

    /** @param remembered stands until the feed has brought a reading */
    String host(String remembered) {
        return origin.isEmpty() ? remembered : origin.substring(0, Math.max(0, origin.indexOf('/')));
    }

    boolean hasNewOriginSince(long steady) {
        return originChanged > steady;
    }

    /** Whether its newest reading is the last row of an old file or a merge. */
    boolean endsInBacklog() {
        return endsInBacklog;
    }

    long toWall(long sensorTime) {
        return sensorTime + clockError;
    }
}
