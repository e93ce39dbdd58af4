package sensornet.monitor.catalog;

import sensornet.monitor.alarm.rule.Selector;
import sensornet.replication.logbook.LogbookEvent;

/**
 * An active {@code peer hide} entry, which hides the sensors that match its pattern.
 *
 * @param pattern matches ids and names
 * @param stopsRecording whether peers also refuse the sensors' readings
 * @param since when the entry was written, in milliseconds since the epoch
 */
public record Hiding(Selector pattern, boolean stopsRecording, String author, long since) {
    static final String KIND = "hide";
    static final String STOPS = "stop-recording";
    /** The logbook field that stores the rules that {@code retire} removed. */
    static final String RULES = "rules";

    static Hiding of(LogbookEvent event) {
        return new Hiding(new Selector(event.key()), event.field(STOPS).equals("true"), event.author(), event.timeMs());
    }

    /** Creates an entry that hides the matching sensors, with an empty author and a time of 0. */
    public static Hiding of(String pattern, boolean stopsRecording) {
        return new Hiding(new Selector(pattern), stopsRecording, "", 0);
    }
}
