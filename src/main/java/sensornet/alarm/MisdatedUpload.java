package sensornet.alarm;

import sensornet.feed.SensorClock;

/**
 * A burst of rows from a device whose clock is far off by an unknown amount. The rows are evaluated in their own order, as if the latest
 * one had been measured on arrival. The series' newest value cannot date them, because the device may have set its clock since.
 *
 * @param first the row that arrived first
 * @param from the earliest timestamp
 * @param latest the row with the latest timestamp
 * @param endedAt the steady time at which the last row arrived
 */
record MisdatedUpload(Sample first, long from, Sample latest, long endedAt) {
    MisdatedUpload(Sample first) {
        this(first, first.time(), first, first.arrived());
    }

    /** Returns whether the row is dated by its arrival, although its timestamp is far from that. */
    static boolean mayInclude(Sample row, Now now) {
        boolean isDatedByArrival = row.arrived() - row.heard() <= SensorClock.PUNCTUAL_MS;
        return isDatedByArrival && Math.abs(now.wall() - row.time()) >= SensorClock.LARGE_OFFSET_MS;
    }

    /** Returns whether the row follows at once, and comes from the same setting of the clock. */
    boolean isContinuedBy(Sample row) {
        return row.arrived() - endedAt <= Sample.SETTLE_MS && Math.abs(row.time() - latest.time()) <= SensorClock.MAX_UPLOAD_MS;
    }

    MisdatedUpload with(Sample row) {
        return new MisdatedUpload(first, Math.min(from, row.time()), row.time() >= latest.time() ? row : latest, row.arrived());
    }

    /** Returns the steady time until which more rows may arrive. The wait is limited, since a very fast clock looks like one upload. */
    long settlesAt() {
        return Math.min(endedAt + Sample.SETTLE_MS, first.arrived() + Spans.MINUTE);
    }

    /** Returns false for rows that were sent as they were measured, which need no second look. */
    boolean wasBuffered() {
        return latest.time() - from > 2 * (endedAt - first.arrived()) + SensorClock.PUNCTUAL_MS;
    }
}
