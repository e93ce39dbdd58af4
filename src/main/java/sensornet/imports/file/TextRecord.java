package sensornet.imports.file;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The cells of one line, or of several if a cell has line breaks.
 *
 * @param line where it begins, from 1 on
 * @param cells without blanks around them, and without the empty ones at the end
 */
public record TextRecord(long line, List<String> cells) {
    /** Cells that had empty ones behind them. */
    private static final class Trimmed extends AbstractList<String> {
        private final List<String> cells;
        private final int written;

        Trimmed(List<String> cells, int written) {
            this.cells = cells;
            this.written = written;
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

    /** Cleans the cells in place. */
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

    /** Also without what keeps a spreadsheet from converting a cell: {@code ="007"} and {@code '007}. */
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

    /** Empty if the record is shorter. */
    public String cell(int column) {
        return column >= 0 && column < cells.size() ? cells.get(column) : "";
    }

    /** With the cells outside {@code from..to} empty, {@code to} among them. */
    TextRecord only(int from, int to) throws UnreadableFile {
        List<String> some = new ArrayList<>(cells.subList(0, Math.min(to, cells.size())));
        Collections.fill(some.subList(0, Math.min(from, some.size())), "");
        return of(line, some);
    }

    /** Whether any blank ended a cell, also one inside a title. */
    public boolean isSplitAtBlanks() {
        return cells instanceof PlacedCells;
    }

    /** With the empty cells at the end: in a header, they are columns without a title. */
    int written() {
        return cells instanceof Trimmed trimmed ? trimmed.written : cells.size();
    }

    public int width() {
        return cells.size();
    }
}
