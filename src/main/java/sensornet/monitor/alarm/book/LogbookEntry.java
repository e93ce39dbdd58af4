package sensornet.monitor.alarm.book;

import sensornet.monitor.alarm.judge.Sample;
import sensornet.monitor.alarm.rule.Alarm;
import sensornet.monitor.alarm.rule.Now;
import sensornet.replication.logbook.LogbookEvent;

/**
 * A parsed logbook event, with its time on this host's steady clock. Hosts' wall clocks may differ by hours, so an event that this host
 * received live is dated by its arrival, not by its timestamp.
 *
 * @param seen the steady time at which this host first had the event
 * @param wasWitnessed false if the event came from disk or from catching up, so that only its author's timestamp gives its age
 */
public record LogbookEntry<T>(T value, LogbookEvent event, long seen, boolean wasWitnessed) {
    /** How far readings may lag behind the logbook. This long after an event, the readings that led to it should have arrived too. */
    private static final long FEED_LAG_MS = 2_000;

    /** Returns the steady time at which the event happened. */
    public long at(Now now) {
        return wasWitnessed ? seen : Math.min(seen, now.toSteady(event.timeMs()));
    }

    /**
     * Compares the sample with {@code mark}, the reading that caused this event. The result is positive if the sample is newer, and 0 if it
     * is that reading. The logbook and the readings replicate separately, so an alarm can arrive before the readings that preceded it.
     * Those older readings must not clear the alarm.
     */
    public int compare(Sample sample, Alarm.Mark mark) {
        int order = Alarm.Mark.ORDER.compare(sample.mark(), mark);
        // If a live sample arrives well after this event but has an older timestamp, the sensor's clock was set back: the sample is newer.
        return order < 0 && sample.isLive() && sample.arrived() > seen + FEED_LAG_MS ? 1 : order;
    }
}
