package sensornet.catalog;

import sensornet.alarm.Selector;
import sensornet.logbook.LogbookEvent;

/**
 * One {@code peer hide} that is in force: the sensors that match its pattern are kept out of sight.
 *
 * @param pattern matches ids and names
 * @param stopsRecording whether peers refuse their readings too
 * @param since milliseconds since 1970
 */
public record Hiding(Selector pattern, boolean stopsRecording, String author, long since) {
    static final String KIND = "hide";
    static final String STOPS = "stop-recording";
    /** Those that {@code retire} has removed. */
    static final String RULES = "rules";

    static Hiding of(LogbookEvent event) {
        return new Hiding(new Selector(event.key()), event.field(STOPS).equals("true"), event.author(), event.timeMs());
    }

    /** One whose author and time do not matter. */
    public static Hiding of(String pattern, boolean stopsRecording) {
        return new Hiding(new Selector(pattern), stopsRecording, "", 0);
    }
}
