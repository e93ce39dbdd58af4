package sensornet.sensor.imports.file;

import java.util.Optional;
import sensornet.sensor.source.Texts;

/** Counts lines of one kind, and remembers the first. */
public final class LineCount {
    private TextRecord first;
    private long count;

    public void add(TextRecord line) {
        if (count == 0 || line.line() < first.line()) {
            first = line;
        }
        count++;
    }

    public Optional<TextRecord> first() {
        return Optional.ofNullable(first);
    }

    /** Returns a note for the user, or empty if no line was counted. */
    public Optional<String> sentence(String noun, String what) {
        return first().map(line -> count + " " + noun + (count == 1 ? " is " : "s are ") + what
                + (count == 1 ? ": line " : ", starting with line ") + line.line()
                + (line.width() == 0 ? "" : " " + Texts.shown(String.join(" ", line.cells()))));
    }
}
