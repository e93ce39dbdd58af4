package sensornet.bench;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Locale;
import java.util.stream.Stream;

/** A table for the documentation. */
final class MarkdownTable {
    private final StringBuilder lines = new StringBuilder();
    private final int columns;

    MarkdownTable(String... titles) {
        columns = titles.length;
        row(titles);
        lines.append("| --- ".repeat(columns)).append("|\n");
    }

    /** Missing cells at the end are empty. */
    void row(String... cells) {
        String line = "| " + String.join(" | ", cells) + " |".repeat(1 + columns - cells.length);
        lines.append(line.replaceAll(" +", " ")).append('\n');
    }

    void row(String first, Stream<String> others) {
        row(Stream.concat(Stream.of(first), others).toArray(String[]::new));
    }

    /** Three digits at most: no more of them would be the same in the next run. What was not measured is a dash. */
    static String number(double value) {
        if (!Double.isFinite(value)) {
            return "-";
        }
        BigDecimal rounded = new BigDecimal(value).round(new MathContext(value < 1 ? 2 : 3));
        return String.format(Locale.ROOT, "%,." + Math.max(0, rounded.stripTrailingZeros().scale()) + "f", rounded);
    }

    @Override
    public String toString() {
        return lines.toString();
    }
}
