package sensornet.cli;

import java.time.Duration;
import sensornet.base.text.DurationText;

/** Lengths of time as people write them: {@code 500ms}, {@code 1.5s}, {@code 1m30s}, {@code 1d}; a bare number is seconds. */
public final class Durations {
    private Durations() {
    }

    /** Reads a duration of at most a year, as {@link #parse(String, Duration)} does. */
    public static Duration parse(String text) {
        return DurationText.parse(text);
    }

    /**
     * Reads a duration, which may be 0.
     *
     * @throws IllegalArgumentException its message continues a sentence that begins with the value
     */
    static Duration parse(String text, Duration longest) {
        return DurationText.parse(text, longest);
    }
}
