package sensornet.domain.health;

import java.util.function.LongFunction;

/**
 * A sensor's running maintenance window, such as a defrost.
 *
 * @param sensor the sensor's name
 * @param reason empty if none was given
 * @param until the latest end, in milliseconds since 1970
 */
public record Maintenance(String sensor, String reason, String author, long until) {
    /** Returns a line such as "Freezer 2: Yearly defrost (by Anna), until 17:30 at the latest". */
    public String line(LongFunction<String> clock) {
        return sensor + ": " + (reason.isEmpty() ? "Maintenance" : reason) + " (by " + author + "), until " + clock.apply(until)
                + " at the latest";
    }
}
