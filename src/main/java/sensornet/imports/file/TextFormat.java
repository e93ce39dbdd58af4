package sensornet.imports.file;

import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import sensornet.imports.cell.Title;

/** Finds out how a text is built, by trying each separator on its first lines: the right one gives the most values in rows of a table. */
final class TextFormat {
    /** The first wins a tie. A comma may as well be a decimal mark. */
    private static final String SEPARATORS = "\t;|,";
    private static final Map<Character, String> NAMES = Map.of('\t', "tabs", ';', "semicolons", '|', "bars", ',', "commas",
            DelimitedText.BLANKS, "blanks");
    /** A table under a title of time beats any number of lines that only look like one. */
    private static final long SURE = 1L << 32;

    private record Trial(char separator, long score) {
    }

    private TextFormat() {
    }

    static Sheet open(TextFile text, InputFile.Scratch scratch) throws IOException {
        if (JsonRows.isJson(text)) {
            return new JsonRows(text, new CellFile(scratch.get())).read();
        }
        List<String> sample = text.sample();
        if (sample.stream().anyMatch(line -> line.startsWith("DATA|")) && LabelledLines.fit(sample)) {
            return LabelledLines.read(text, new CellFile(scratch.get()));
        }
        Trial best = best(sample, SEPARATORS, true);
        if (best.score() < SURE) {
            Trial blanks = best(sample, String.valueOf(DelimitedText.BLANKS), true);
            if (blanks.score() < SURE && LabelledLines.fit(sample)) {
                return LabelledLines.read(text, new CellFile(scratch.get()));
            }
            best = blanks.score() >= SURE || best.score() == 0 ? blanks : best;
        }
        if (best.score() == 0) { // no table with times, so one of numbers alone has to do
            best = best(sample, SEPARATORS + DelimitedText.BLANKS, false);
        }
        return separated(text, best.separator());
    }

    static Sheet separated(TextFile text, char separator) {
        String name = NAMES.getOrDefault(separator, "'" + separator + "'");
        return Sheet.searched("", () -> text.encoding() + ", separated by " + name, sink -> {
            try (TextFile.Cursor lines = text.open()) {
                new DelimitedText(separator).read(lines, sink);
            }
        });
    }

    private static Trial best(List<String> sample, String separators, boolean timed) throws IOException {
        Trial best = new Trial(separators.charAt(0), 0);
        UnreadableFile failure = null;
        for (char separator : separators.toCharArray()) {
            try {
                long score = score(sample, separator, timed);
                best = score > best.score() ? new Trial(separator, score) : best;
            } catch (UnreadableFile e) { // perhaps only with this separator
                failure = e;
            }
        }
        if (failure != null && best.score() == 0) {
            throw failure;
        }
        return best;
    }

    private static long score(List<String> sample, char separator, boolean timed) throws IOException {
        Score score = new Score(separator);
        Iterator<String> lines = sample.iterator();
        new TableFinder(timed, TableFinder.ANY_LINE, score)
                .walk(sink -> new DelimitedText(separator).read(() -> lines.hasNext() ? lines.next() : null, sink));
        return score.values + (score.hasTitleOfTime ? SURE : 0);
    }

    /** Counts what one separator makes of the rows of the sample. */
    private static final class Score implements Sheet.Visitor {
        private final char separator;
        private long values;
        private boolean hasTitleOfTime;
        private TableHead last;

        Score(char separator) {
            this.separator = separator;
        }

        @Override
        public void row(TableHead table, TextRecord row) {
            long withOtherSeparator = row.cells().stream().filter(cell -> cell.indexOf(';') >= 0 || cell.indexOf('\t') >= 0).count();
            values += Math.max(0, CellKinds.values(row) - withOtherSeparator);
            if (separator == DelimitedText.BLANKS && CellKinds.values(row) < 2 && row.cell(row.width() - 1).contains(",")) {
                return; // only the blank between date and time has split it
            }
            boolean isFirstRow = table != last;
            if (isFirstRow && row.width() <= table.titles().size() && Title.of(table.title(table.anchor())).namesTime()) {
                hasTitleOfTime = true;
            }
            last = table;
        }
    }
}
