package sensornet.sensor.text;

import java.time.Clock;
import java.util.function.Consumer;
import sensornet.sensor.source.FormerIds;
import sensornet.sensor.source.SensorOptions;

/** Creates a {@link StdinParser} for tests. */
final class StdinParsers {
    private StdinParsers() {
    }

    /** Returns a parser for lines that must have an id. All its messages go to {@code log}. */
    static StdinParser needingIds(Clock clock, Consumer<String> log) {
        return new StdinParser("", true, SensorOptions.NONE, clock, new Remarks(log, log), FormerIds.NONE);
    }
}
