package sensornet.sensor.imports.file;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import sensornet.sensor.imports.cell.Title;
import sensornet.sensor.imports.file.PlacedCells.Placed;

/**
 * The column positions of a space-aligned table. Splitting such a table at spaces fails for two-word titles and empty cells.
 *
 * @param columns each column's title and character range
 */
record ColumnPlaces(List<Placed> columns) {
    /** The maximum number of words or cells in a line, because matching titles to cells takes quadratic time. */
    private static final int MAX_WIDTH = 200;

    /** Matches the header's titles to the row's cells. Returns empty if their positions do not determine the match. */
    static Optional<ColumnPlaces> of(TextRecord header, TextRecord row) {
        List<Placed> words = PlacedCells.of(header);
        List<Placed> cells = PlacedCells.of(row);
        if (words.isEmpty() || cells.size() != row.width() || Math.max(words.size(), cells.size()) > MAX_WIDTH) {
            return Optional.empty();
        }
        List<Placed> phrases = phrases(words);
        if (phrases.size() == 1 && phrases(cells).size() == 1) {
            return Optional.empty(); // Both lines use only single spaces, so the table is not aligned.
        }
        return inOrder(phrases, cells).or(() -> words.size() == cells.size() ? inOrder(words, cells) : byPosition(words, phrases, cells))
                .map(ColumnPlaces::new);
    }

    /** Takes the columns from a divider line with one run of dashes per cell. Returns empty if the header or the row does not fit. */
    static Optional<ColumnPlaces> fromDivider(TextRecord header, TextRecord divider, TextRecord row) {
        List<Placed> runs = PlacedCells.of(divider);
        if (runs.size() != row.width() || runs.size() > MAX_WIDTH) {
            return Optional.empty();
        }
        List<Placed> columns = new ArrayList<>(runs.stream().map(run -> titled(run, "")).toList());
        for (Placed word : PlacedCells.of(header)) {
            int at = nearest(runs, word);
            if (runs.get(at).overlap(word) < word.text().length()) {
                return Optional.empty();
            }
            columns.set(at, columns.get(at).joined(word));
        }
        return Optional.of(new ColumnPlaces(columns));
    }

    /** Joins words that are separated by a single space into phrases. */
    private static List<Placed> phrases(List<Placed> words) {
        List<Placed> phrases = new ArrayList<>();
        for (Placed word : words) {
            int last = phrases.size() - 1;
            phrases.add(last >= 0 && word.from() - phrases.get(last).to() <= 1 ? phrases.remove(last).joined(word) : word);
        }
        return phrases;
    }

    /** Assigns titles to cells from left to right; a date and its time of day may share a title. Returns empty if the counts differ. */
    private static Optional<List<Placed>> inOrder(List<Placed> titles, List<Placed> cells) {
        List<Placed> columns = new ArrayList<>();
        int next = 0;
        for (int i = 0; i < cells.size(); i++) {
            if (next == titles.size()) {
                return Optional.empty();
            }
            Placed title = titles.get(next);
            boolean isShared = isClockOfDate(cells, i) && title.overlap(cells.get(i)) <= 0 && !Title.of(title.text()).namesTime();
            columns.add(titled(cells.get(i), isShared ? HeaderLines.TIME_OF_DAY : titles.get(next++).text()));
        }
        return next == titles.size() ? Optional.of(columns) : Optional.empty();
    }

    /** Assigns each word of the header to the cell below it. Returns empty if the layout is ambiguous. */
    private static Optional<List<Placed>> byPosition(List<Placed> words, List<Placed> phrases, List<Placed> cells) {
        List<String> titles = new ArrayList<>(Collections.nCopies(cells.size(), ""));
        List<Placed> columns = new ArrayList<>();
        for (Placed phrase : phrases) {
            List<Placed> below = cells.stream().filter(cell -> cell.overlap(phrase) > 0).toList();
            if (below.isEmpty()) {
                columns.add(phrase); // This title's cell is empty in this row.
                continue;
            }
            for (Placed word : words.stream().filter(each -> each.overlap(phrase) > 0).toList()) {
                int at = cells.indexOf(below.get(nearest(below, word)));
                if (isInGap(word, cells.get(at), below) && CellKinds.isNumber(cells.get(at).text())) {
                    return Optional.empty(); // The word could belong to the cell on either side.
                }
                titles.set(at, (titles.get(at) + ' ' + word.text()).strip());
            }
        }
        for (int i = 0; i < cells.size(); i++) {
            String title = titles.get(i).isEmpty() ? impliedTitle(cells, i) : titles.get(i);
            if (title.isEmpty() && i > 0) {
                return Optional.empty(); // Only the first column, which may be a row number, can be untitled.
            }
            columns.add(titled(cells.get(i), title));
        }
        columns.sort(Comparator.comparingInt(Placed::from));
        return Optional.of(columns);
    }

    /** Returns whether the word lies above a gap between the cells below its phrase, without overlapping the nearest cell. */
    private static boolean isInGap(Placed word, Placed nearest, List<Placed> below) {
        if (below.size() < 2 || word.overlap(nearest) > 0) {
            return false;
        }
        return word.from() > below.get(0).from() && word.to() < below.getLast().to();
    }

    /** Returns the default title for either cell of a date and time-of-day pair, or an empty string for any other cell. */
    private static String impliedTitle(List<Placed> cells, int i) {
        if (isClockOfDate(cells, i)) {
            return HeaderLines.TIME_OF_DAY;
        }
        return isClockOfDate(cells, i + 1) ? "date" : "";
    }

    private static boolean isClockOfDate(List<Placed> cells, int i) {
        return i > 0 && i < cells.size() && CellKinds.isDate(cells.get(i - 1).text()) && CellKinds.isClock(cells.get(i).text());
    }

    private static Placed titled(Placed cell, String title) {
        return new Placed(title, cell.from(), cell.to());
    }

    private static int nearest(List<Placed> columns, Placed word) {
        return IntStream.range(0, columns.size()).boxed().max(Comparator.comparingInt(i -> columns.get(i).overlap(word))).orElseThrow();
    }

    List<String> titles() {
        return columns.stream().map(Placed::text).toList();
    }

    /**
     * Inserts empty cells into a row or line of units, so that each word is in its column. Returns the line unchanged if it already fills
     * all columns or does not fit them.
     */
    TextRecord spread(TextRecord line) {
        List<Placed> words = line.width() >= columns.size() ? List.of() : PlacedCells.of(line);
        List<String> cells = new ArrayList<>();
        for (Placed word : words) {
            int at = words.size() == columns.size() ? cells.size() : nearest(columns, word);
            if (at < cells.size()) {
                return line;
            }
            cells.addAll(Collections.nCopies(at - cells.size(), ""));
            cells.add(word.text());
        }
        return cells.isEmpty() ? line : new TextRecord(line.line(), cells);
    }
}
