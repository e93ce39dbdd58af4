package sensornet.sensor.imports.file;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The cells of one line, or of several lines if a cell contains line breaks.
 *
 * @param line the 1-based number of the record's first line
 * @param cells the cells, stripped of surrounding whitespace and without trailing empty cells
 */
public record TextRecord(long line, List<String> cells) {
    /** A list of cells whose trailing empty cells were removed. It remembers the original count. */
    private static final class Trimmed extends AbstractList<String> {
        private final List<String> cells;
        private final int rawWidth;

        Trimmed(List<String> cells, int rawWidth) {
            this.cells = cells;
            this.rawWidth = rawWidth;
        }

        @Override
        public String get(int index) {
            return cells.get(index);
        }

        @Override
        public int size() {
            return cells.size();
        }
    }

    /** Creates a record, cleaning the cells of the given list in place. */
    static TextRecord of(long line, List<String> cells) throws UnreadableFile {
        cells.replaceAll(TextRecord::clean);
        int size = cells.size();
        while (size > 0 && cells.get(size - 1).isEmpty()) {
            size--;
        }
        FileLimits.checkColumns(size, line);
        return new TextRecord(line, size == cells.size() ? cells
                : new Trimmed(List.copyOf(cells.subList(0, size)), Math.min(cells.size(), FileLimits.COLUMNS)));
    }

    /** Strips whitespace, and the quoting that stops a spreadsheet from converting a cell, as in {@code ="007"} and {@code '007}. */
    private static String clean(String cell) {
        if (cell.isEmpty() || (isDigit(cell.charAt(0)) && isDigit(cell.charAt(cell.length() - 1)))) {
            return cell;
        }
        String text = (cell.indexOf('\u00a0') < 0 ? cell : cell.replace('\u00a0', ' ')).strip();
        if (text.startsWith("=\"")) {
            return text.substring(2).replace("\"", "").strip();
        }
        if (text.length() >= 2 && text.charAt(0) == '\'') {
            int end = text.endsWith("'") ? text.length() - 1 : text.length();
            return text.substring(1, end).strip();
        }
        return text;
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    /** Returns the cell in this column, or an empty string if the index is out of range. */
    public String cell(int column) {
        return column >= 0 && column < cells.size() ? cells.get(column) : "";
    }

    /** Returns a copy that keeps the cells from {@code from} to {@code to} (exclusive), and empties all others. */
    TextRecord only(int from, int to) throws UnreadableFile {
        List<String> kept = new ArrayList<>(cells.subList(0, Math.min(to, cells.size())));
        Collections.fill(kept.subList(0, Math.min(from, kept.size())), "");
        return of(line, kept);
    }

    /** Returns whether the line was split at spaces and has no quotes or tabs, so a title of several words may span several cells. */
    public boolean isSplitAtBlanks() {
        return cells instanceof PlacedCells;
    }

    /** Returns the number of cells including trailing empty ones, which in a header are untitled columns. */
    int rawWidth() {
        return cells instanceof Trimmed trimmed ? trimmed.rawWidth : cells.size();
    }

    public int width() {
        return cells.size();
    }
}
