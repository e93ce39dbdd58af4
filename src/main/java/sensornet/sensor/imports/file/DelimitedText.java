package sensornet.sensor.imports.file;

import com.opencsv.CSVParserBuilder;
import com.opencsv.ICSVParser;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;

/** Splits lines into cells at a separator character. A space as the separator matches any run of spaces. Not thread-safe. */
final class DelimitedText {
    static final char BLANKS = ' ';
    /** A quote that is still open after this many lines is treated as a stray character. */
    private static final int MAX_QUOTED_LINES = 50;
    private static final Pattern GAP = Pattern.compile("\\s+(?![(\\[]|(?:[AP]M|[\u00b0%]\\S*|hPa)(?:\\s|$))");

    private final char separator;
    private final ICSVParser parser;
    private final Pattern openQuote;
    private final Deque<String> lookahead = new ArrayDeque<>();

    DelimitedText(char separator) {
        this.separator = separator;
        parser = new CSVParserBuilder().withSeparator(separator).withEscapeChar(ICSVParser.NULL_CHARACTER).build();
        openQuote = Pattern.compile("(?:^|" + Pattern.quote(String.valueOf(separator)) + ") *\"(?:[^\"]|\"\")*+$");
    }

    void read(TextFile.LineSource lines, RecordSource.Sink sink) throws IOException {
        long number = 0;
        for (String line = next(lines); line != null; line = next(lines)) {
            long first = ++number;
            List<String> cells = separator == BLANKS ? null : splitSimple(line);
            if (cells == null && hasOddQuotes(line)) {
                List<String> rest = openQuote.matcher(line).find() ? restOfRecord(lines, line.length()) : List.of();
                number += rest.size();
                line = rest.isEmpty() ? line.replace("\"", "") : line + ' ' + String.join(" ", rest);
            }
            TextRecord record = TextRecord.of(first, cells != null ? cells : split(line));
            boolean isPlaced = separator == BLANKS && line.indexOf('"') < 0 && line.indexOf('\t') < 0;
            sink.accept(isPlaced ? new TextRecord(first, new PlacedCells(record.cells(), line)) : record);
        }
    }

    private String next(TextFile.LineSource lines) throws IOException {
        return lookahead.isEmpty() ? lines.next() : lookahead.remove();
    }

    /** Returns the following lines up to the closing quote. If none is found, pushes the lines back and returns an empty list. */
    private List<String> restOfRecord(TextFile.LineSource lines, int length) throws IOException {
        List<String> rest = new ArrayList<>();
        int size = length;
        for (String line = next(lines); line != null; line = next(lines)) {
            rest.add(line);
            size += line.length();
            if (closesQuote(line)) {
                return rest;
            }
            if (rest.size() == MAX_QUOTED_LINES || size > FileLimits.LINE) {
                break;
            }
        }
        for (int i = rest.size() - 1; i >= 0; i--) {
            lookahead.addFirst(rest.get(i));
        }
        return List.of();
    }

    /** Returns whether the line closes an open quote. A quote that opens a cell in mid-line counts as another stray quote instead. */
    private boolean closesQuote(String line) {
        if (!hasOddQuotes(line)) {
            return false;
        }
        return line.startsWith("\"") || line.endsWith("\"") || !openQuote.matcher(line).find();
    }

    private static boolean hasOddQuotes(String line) {
        boolean odd = false;
        for (int at = line.indexOf('"'); at >= 0; at = line.indexOf('"', at + 1)) {
            odd = !odd;
        }
        return odd;
    }

    private List<String> split(String line) throws IOException {
        if (separator != BLANKS || line.indexOf('"') >= 0) {
            List<String> cells = splitQuoted(line);
            // A spreadsheet that took the whole line for one cell saves it in quotes.
            boolean isWrapped = cells.size() == 1 && separator != BLANKS && !hasOddQuotes(cells.get(0));
            return isWrapped ? splitQuoted(cells.get(0)) : cells;
        }
        return Arrays.asList(GAP.split(line.startsWith("# ") ? '#' + line.substring(1).strip() : line.strip()));
    }

    /** The fast path: splits a line whose quotes, if any, only enclose whole cells. Returns null if the line needs the full parser. */
    private List<String> splitSimple(String line) {
        List<String> cells = new ArrayList<>();
        int quote = line.indexOf('"');
        int to = -1;
        while (to < line.length()) {
            int from = to + 1;
            if (from == quote) {
                to = line.indexOf('"', from + 1) + 1;
                boolean endsCell = to > 0 && (to == line.length() || line.charAt(to) == separator);
                boolean isWholeLine = from == 0 && to == line.length();
                if (!endsCell || isWholeLine) {
                    return null;
                }
                cells.add(line.substring(from + 1, to - 1));
                quote = line.indexOf('"', to);
            } else {
                int next = line.indexOf(separator, from);
                to = next < 0 ? line.length() : next;
                if (quote >= 0 && quote < to) {
                    return null;
                }
                cells.add(line.substring(from, to));
            }
        }
        return cells;
    }

    private List<String> splitQuoted(String line) throws IOException {
        List<String> cells = new ArrayList<>(Arrays.asList(parser.parseLineMulti(line)));
        if (parser.isPending()) {
            cells.addAll(Arrays.asList(parser.parseLineMulti("\"")));
        }
        if (separator == BLANKS) {
            cells.removeIf(String::isEmpty);
        }
        return cells;
    }
}
