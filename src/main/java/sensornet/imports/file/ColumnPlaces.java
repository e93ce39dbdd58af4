package sensornet.imports.file;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import sensornet.imports.cell.Title;
import sensornet.imports.file.PlacedCells.Placed;

/**
 * The columns of a table that is laid out with blanks. Counting words fails there for a title of two words and for an empty cell.
 *
 * @param columns each with its title
 */
record ColumnPlaces(List<Placed> columns) {
    /** Placing takes time in the square of the width. */
    private static final int WIDEST = 200;

    /** Empty unless the places of the titles tell which cells of the row they stand for. */
    static Optional<ColumnPlaces> of(TextRecord header, TextRecord row) {
        List<Placed> words = PlacedCells.of(header);
        List<Placed> cells = PlacedCells.of(row);
        if (words.isEmpty() || cells.size() != row.width() || Math.max(words.size(), cells.size()) > WIDEST) {
            return Optional.empty();
        }
        List<Placed> phrases = phrases(words);
        if (phrases.size() == 1 && phrases(cells).size() == 1) {
            return Optional.empty(); // single blanks everywhere: nothing is laid out
        }
        return inOrder(phrases, cells).or(() -> words.size() == cells.size() ? inOrder(words, cells) : byPlace(words, phrases, cells))
                .map(ColumnPlaces::new);
    }

    /** By a line with a run of dashes for each cell of the row. */
    static Optional<ColumnPlaces> ruled(TextRecord header, TextRecord rule, TextRecord row) {
        List<Placed> runs = PlacedCells.of(rule);
        if (runs.size() != row.width() || runs.size() > WIDEST) {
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

    /** Joins the words that have a single blank between them. */
    private static List<Placed> phrases(List<Placed> words) {
        List<Placed> phrases = new ArrayList<>();
        for (Placed word : words) {
            int last = phrases.size() - 1;
            phrases.add(last >= 0 && word.from() - phrases.get(last).to() <= 1 ? phrases.remove(last).joined(word) : word);
        }
        return phrases;
    }

    /** A title for each cell, where a date and its time of day may share one. */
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

    /** Gives each word of the header to the cell that stands below it. */
    private static Optional<List<Placed>> byPlace(List<Placed> words, List<Placed> phrases, List<Placed> cells) {
        List<String> titles = new ArrayList<>(Collections.nCopies(cells.size(), ""));
        List<Placed> columns = new ArrayList<>();
        for (Placed phrase : phrases) {
            List<Placed> below = cells.stream().filter(cell -> cell.overlap(phrase) > 0).toList();
            if (below.isEmpty()) {
                columns.add(phrase); // its cell is empty in this row
                continue;
            }
            for (Placed word : words.stream().filter(each -> each.overlap(phrase) > 0).toList()) {
                int at = cells.indexOf(below.get(nearest(below, word)));
                if (isInGap(word, cells.get(at), below) && CellKinds.isNumber(cells.get(at).text())) {
                    return Optional.empty(); // it may belong to either neighbour
                }
                titles.set(at, (titles.get(at) + ' ' + word.text()).strip());
            }
        }
        for (int i = 0; i < cells.size(); i++) {
            String title = titles.get(i).isEmpty() ? impliedTitle(cells, i) : titles.get(i);
            if (title.isEmpty() && i > 0) {
                return Optional.empty(); // only the number of the row goes without a title
            }
            columns.add(titled(cells.get(i), title));
        }
        columns.sort(Comparator.comparingInt(Placed::from));
        return Optional.of(columns);
    }

    /** Whether the word stands between two of the cells below its phrase, and not even above the nearest one. */
    private static boolean isInGap(Placed word, Placed nearest, List<Placed> below) {
        if (below.size() < 2 || word.overlap(nearest) > 0) {
            return false;
        }
        return word.from() > below.get(0).from() && word.to() < below.get(below.size() - 1).to();
    }

    /** A date and its time of day need no word above them. Empty for any other cell. */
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

    /** A line of units or a row, with empty cells where it has nothing. One that is full, or fits no columns, keeps its order. */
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
