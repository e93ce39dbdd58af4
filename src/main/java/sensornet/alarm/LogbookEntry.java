package sensornet.alarm;

import sensornet.logbook.LogbookEvent;

/**
 * What a logbook event says, and when it happened on this host's steady clock. Hosts' wall clocks may differ by hours, so a timer that
 * began on one host cannot simply be read on another: an event that this host saw happen is dated by its arrival.
 *
 * @param seen when this host first had it, in steady time
 * @param wasWitnessed false if it came from the disk or from catching up; only its author's wall clock then tells its age
 */
record LogbookEntry<T>(T value, LogbookEvent event, long seen, boolean wasWitnessed) {
    /** By then, every reading that the event's author had judged has reached this host's feed. */
    private static final long FEED_LAG_MS = 2_000;

    /** When it happened, in steady time. */
    long at(Now now) {
        return wasWitnessed ? seen : Math.min(seen, now.toSteady(event.timeMs()));
    }

    /**
     * Above 0 if the sample is newer than the reading behind this event, 0 if it is that one. Logbook and record travel apart, so a
     * member can know a decision before the readings that led to it; it must not undo the decision with older ones.
     */
    int compare(Sample sample, Alarm.Mark mark) {
        int order = Alarm.Mark.ORDER.compare(sample.mark(), mark);
        return order < 0 && sample.isLive() && sample.arrived() > seen + FEED_LAG_MS ? 1 : order; // the sensor's clock was set back
    }
}
