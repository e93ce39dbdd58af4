package sensornet.imports.plan;

import sensornet.imports.file.TextRecord;
import sensornet.sensor.source.Texts;

/** Counts lines of one kind, and remembers the first. */
final class LineCount {
    private TextRecord first;
    private long count;

    void add(TextRecord line) {
        if (count == 0 || line.line() < first.line()) {
            first = line;
        }
        count++;
    }

    boolean isEmpty() {
        return count == 0;
    }

    String sentence(String noun, String what) {
        return count + " " + noun + (count == 1 ? " is " : "s are ") + what + (count == 1 ? ": line " : ", starting with line ")
                + first.line() + (first.width() == 0 ? "" : " " + Texts.shown(String.join(" ", first.cells())));
    }
}
