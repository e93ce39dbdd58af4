package sensornet.alarm;

import sensornet.logbook.LogbookEvent;

/**
 * A parsed logbook event, with its time on this host's steady clock. Hosts' wall clocks may differ by hours, so an event that this host
 * received live is dated by its arrival, not by its timestamp.
 *
 * @param seen the steady time at which this host first had the event
 * @param wasWitnessed false if the event came from disk or from catching up, so that only its author's timestamp gives its age
 */
record LogbookEntry<T>(T value, LogbookEvent event, long seen, boolean wasWitnessed) {
    /** This long after an event arrives, every reading that its author had evaluated is assumed to have reached this host's feed. */
    private static final long FEED_LAG_MS = 2_000;

    /** Returns the steady time at which the event happened. */
    long at(Now now) {
        return wasWitnessed ? seen : Math.min(seen, now.toSteady(event.timeMs()));
    }

    /**
     * Compares the sample with the reading that caused this event: positive if newer, 0 if the same. The logbook and the readings replicate
     * separately, so a member can receive a decision first. Older readings must not undo that decision.
     */
    int compare(Sample sample, Alarm.Mark mark) {
        int order = Alarm.Mark.ORDER.compare(sample.mark(), mark);
        // A live sample that arrives this late is newer despite its timestamp: the sensor's clock was set back.
        return order < 0 && sample.isLive() && sample.arrived() > seen + FEED_LAG_MS ? 1 : order;
    }
}
