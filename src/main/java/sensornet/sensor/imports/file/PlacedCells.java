package sensornet.sensor.imports.file;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;

/** The cells of a line that was split at spaces. Keeps the original line, because only positions show which words share a column. */
final class PlacedCells extends AbstractList<String> {
    /** A piece of text and its character range in the line; {@code to} is exclusive. */
    record Placed(String text, int from, int to) {
        /** Returns the number of positions that the two ranges share, or a negative number if there is a gap between them. */
        int overlap(Placed other) {
            return Math.min(to, other.to) - Math.max(from, other.from);
        }

        Placed joined(Placed other) {
            return new Placed((text + ' ' + other.text).strip(), Math.min(from, other.from), Math.max(to, other.to));
        }
    }

    private final List<String> cells;
    private final String line;

    PlacedCells(List<String> cells, String line) {
        this.cells = cells;
        this.line = line;
    }

    /** Returns the record's words with their positions, or an empty list if its cells are not {@code PlacedCells}. */
    static List<Placed> of(TextRecord record) {
        List<Placed> words = new ArrayList<>();
        if (record.cells() instanceof PlacedCells placed) {
            int end = 0;
            for (String cell : placed.cells) {
                // DelimitedText attaches a unit to the previous word even across a wide gap, so split such cells again.
                for (String word : cell.replaceFirst("^#(?=.)", "").split("\\s{2,}")) {
                    int from = Math.max(end, placed.line.indexOf(word, end));
                    end = from + word.length();
                    words.add(new Placed(word, from, end));
                }
            }
        }
        return words;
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
