package sensornet.sensor.imports.file;

import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import sensornet.sensor.imports.cell.Title;

/** Detects a text file's format. Tries each separator on the first lines, and picks the one that yields the most values in table rows. */
final class TextFormat {
    /** The candidate separators. The earlier one wins a tie, so the comma, which may also be a decimal separator, comes last. */
    private static final String SEPARATORS = "\t;|,";
    private static final Map<Character, String> NAMES = Map.of('\t', "tabs", ';', "semicolons", '|', "bars", ',', "commas",
            DelimitedText.BLANKS, "blanks");
    /** The score bonus for a table with a title such as "Time". It outweighs any number of lines that only look like a table. */
    private static final long TIME_TITLE_BONUS = 1L << 32;

    private record Trial(char separator, long score) {
    }

    private final TextFile text;
    private final LoneDash dash;

    TextFormat(TextFile text, LoneDash dash) {
        this.text = text;
        this.dash = dash;
    }

    Sheet open(InputFile.Scratch scratch) throws IOException {
        if (JsonRows.isJson(text)) {
            return new JsonRows(text, new CellFile(scratch.get())).read();
        }
        List<String> sample = text.sample();
        if (sample.stream().anyMatch(line -> line.startsWith("DATA|")) && LabelledLines.fit(sample, dash)) {
            return LabelledLines.read(text, dash, new CellFile(scratch.get()));
        }
        Trial best = best(sample, SEPARATORS, true);
        if (best.score() < TIME_TITLE_BONUS) {
            Trial blanks = best(sample, String.valueOf(DelimitedText.BLANKS), true);
            if (blanks.score() < TIME_TITLE_BONUS && LabelledLines.fit(sample, dash)) {
                return LabelledLines.read(text, dash, new CellFile(scratch.get()));
            }
            best = blanks.score() >= TIME_TITLE_BONUS || best.score() == 0 ? blanks : best;
        }
        if (best.score() == 0) { // No table has timestamps, so fall back to a table of plain numbers.
            best = best(sample, SEPARATORS + DelimitedText.BLANKS, false);
        }
        return separated(best.separator());
    }

    Sheet separated(char separator) {
        String name = NAMES.getOrDefault(separator, "'" + separator + "'");
        Sheet sheet = Sheet.searched("", () -> text.encoding() + ", separated by " + name, sink -> {
            try (TextFile.Cursor lines = text.open()) {
                new DelimitedText(separator).read(PaddedSigns.joined(lines, separator, text.sample(), dash), sink);
            }
        });
        return separator == DelimitedText.BLANKS && dash == LoneDash.UNKNOWN ? sheet.withLoneDashes() : sheet;
    }

    private Trial best(List<String> sample, String separators, boolean timed) throws IOException {
        Trial best = new Trial(separators.charAt(0), 0);
        UnreadableFile failure = null;
        for (char separator : separators.toCharArray()) {
            try {
                long score = score(sample, separator, timed);
                best = score > best.score() ? new Trial(separator, score) : best;
            } catch (UnreadableFile e) { // Another separator may still work.
                failure = e;
            }
        }
        if (failure != null && best.score() == 0) {
            throw failure;
        }
        return best;
    }

    private long score(List<String> sample, char separator, boolean timed) throws IOException {
        Score score = new Score(separator);
        Iterator<String> lines = sample.iterator();
        TextFile.LineSource joined = PaddedSigns.joined(() -> lines.hasNext() ? lines.next() : null, separator, sample, dash);
        new TableFinder(timed, TableFinder.ANY_LINE, score).walk(sink -> new DelimitedText(separator).read(joined, sink));
        return score.values + (score.hasTimeTitle ? TIME_TITLE_BONUS : 0);
    }

    /** Scores one separator by counting the values that it yields in the sample's rows. */
    private static final class Score implements Sheet.Visitor {
        private final char separator;
        private long values;
        private boolean hasTimeTitle;
        private TableHead last;

        Score(char separator) {
            this.separator = separator;
        }

        @Override
        public void row(TableHead table, TextRecord row) {
            long withOtherSeparator = row.cells().stream().filter(cell -> cell.indexOf(';') >= 0 || cell.indexOf('\t') >= 0).count();
            values += Math.max(0, CellKinds.countValues(row) - withOtherSeparator);
            if (separator == DelimitedText.BLANKS && CellKinds.countValues(row) < 2 && row.cell(row.width() - 1).contains(",")) {
                return; // This is a comma-separated row that was split only at the space between date and time.
            }
            boolean isFirstRow = table != last;
            if (isFirstRow && row.width() <= table.titles().size() && Title.of(table.title(table.anchor())).namesTime()) {
                hasTimeTitle = true;
            }
            last = table;
        }
    }
}
