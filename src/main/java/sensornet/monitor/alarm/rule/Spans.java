package sensornet.monitor.alarm.rule;

import java.time.Duration;
import sensornet.base.text.DurationText;

/** Parses and formats the durations in rules and messages. Durations are in milliseconds. */
public final class Spans {
    public static final long MINUTE = 60_000;
    public static final long HOUR = 60 * MINUTE;
    public static final long DAY = 24 * HOUR;

    private Spans() {
    }

    /** Reads {@code 1h30m} or {@code 20 min}. A bare number other than 0 is refused: {@code for 20} could mean seconds or minutes. */
    public static long parse(String text) throws RuleException {
        Duration length = DurationText.withUnit(text.equals("0") ? "0s" : text).orElseThrow(
                () -> new RuleException("\"" + text + "\" is not a valid duration: write it with a unit, as in 30s, 20m, 1h30m or 2d"));
        if (length.compareTo(DurationText.YEAR) > 0) {
            throw new RuleException(text + " is longer than a year: choose a shorter time");
        }
        return DurationText.millis(length);
    }
}
