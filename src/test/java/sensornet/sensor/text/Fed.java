package sensornet.sensor.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import sensornet.domain.health.Measuring;
import sensornet.sensor.TakenReadings;
import sensornet.sensor.guard.Gate;
import sensornet.sensor.guard.Ranges;
import sensornet.sensor.guard.Spells;
import sensornet.sensor.source.FormerIds;
import sensornet.sensor.source.SensorOption;
import sensornet.sensor.source.SensorOptions;

/**
 * What a source of the id {@code own} makes of a text.
 *
 * @param readings payloads without {@code DATA|}, with {@code now} for the present time
 * @param said messages, and the reasons of bad lines
 */
record Fed(List<String> readings, List<String> said) {
    static Fed follow(String text, String... options) {
        List<String> said = new ArrayList<>();
        Gate gate = new Gate("own", "own", () -> Ranges.PROGRAM, options(options), new Spells("own", said::add, said::add));
        return of(text, new ProgramLines("own", options(options), Measuring.CLOCK, gate, said::add, said::add, FormerIds.NONE), said);
    }

    static Fed stdin(String text, String... options) {
        List<String> said = new ArrayList<>();
        return of(text, new StdinParser("own", true, options(options), Measuring.CLOCK, new Remarks(said::add, said::add), FormerIds.NONE),
                said);
    }

    static SensorOptions options(String... options) {
        return new SensorOptions(Stream.of(options).map(SensorOption::parse).toList());
    }

    boolean says(String part) {
        return said.stream().anyMatch(line -> line.contains(part));
    }

    private static Fed of(String text, LinePump.Lines lines, List<String> said) {
        TakenReadings taken = new TakenReadings();
        try {
            new LinePump("test", new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), (line, from, to, out) -> {
                try {
                    return lines.parse(line, from, to, out);
                } catch (IllegalArgumentException e) {
                    said.add(e.getMessage());
                    return false;
                }
            }).run(taken);
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
        return new Fed(taken.payloads().stream().map(p -> p.substring(5).replace("2026-03-01T06:00:00.000Z", "now")).toList(), said);
    }
}
