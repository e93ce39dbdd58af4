package sensornet.imports.cell;

import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import sensornet.payload.Numbers;

/**
 * A cell that holds a number, in the spelling of any country.
 *
 * @param digits as the record takes them; a mark that may group thousands is taken as the decimal one here
 * @param unit what stands behind the number, or empty
 */
public record NumberText(String digits, Mark mark, String unit, double value) {
    /** What the cell shows about the decimal mark of its file. */
    public enum Mark {
        NONE, POINT, COMMA,
        /** As in {@code 1.013}. */
        POINT_OR_THOUSANDS,
        /** As in {@code 1,013}. */
        COMMA_OR_THOUSANDS
    }

    private static final String GROUPING = " '\u00a0\u202f\u2019";
    private static final Pattern GROUPED = Pattern.compile("[1-9]\\d{0,2}([.," + GROUPING + "])\\d{3}(?:\\1\\d{3})*(?:(?!\\1)[.,]\\d+)?");
    private static final double[] POWERS = {1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15};
    private static final int MOST_UNITS = 1_000;
    private static final int LONGEST = 48;
    /** Matching a unit costs more than all the rest, and a file has few. */
    private static final Map<String, Boolean> UNITS = new ConcurrentHashMap<>();

    private NumberText(String digits, Mark mark, String unit) {
        this(digits, mark, unit, valueOf(digits));
    }

    /** Null if the cell holds no number. */
    public static NumberText parse(String cell) {
        NumberText usual = usual(cell);
        return usual != null ? usual : any(cell);
    }

    /** The short way for a cell such as -21.5, which nearly all are; null for any other. */
    private static NumberText usual(String cell) {
        int length = cell.length();
        if (length == 0 || length >= POWERS.length) {
            return null;
        }
        int from = cell.charAt(0) == '-' ? 1 : 0;
        int point = -1;
        long whole = 0;
        for (int i = from; i < length; i++) {
            char c = cell.charAt(i);
            if (c >= '0' && c <= '9') {
                whole = whole * 10 + c - '0';
            } else if (c == '.' && point < 0 && i > from && i < length - 1) {
                point = i;
            } else {
                return null;
            }
        }
        double value = point < 0 ? whole : whole / POWERS[length - point - 1]; // both are exact, so this rounds as parsing does
        Mark mark = point < 0 ? Mark.NONE
                : length - point == 4 && point - from <= 3 && cell.charAt(from) != '0' ? Mark.POINT_OR_THOUSANDS : Mark.POINT;
        return length == from ? null : new NumberText(cell, mark, "", from == 1 ? -value : value);
    }

    private static NumberText any(String cell) {
        if (cell.isEmpty() || cell.length() > LONGEST) {
            return null;
        }
        char first = cell.charAt(0);
        if (first >= '\uff0b' && first <= '\uff19') { // digits and signs of full width
            return  parse(Normalizer.normalize(cell, Normalizer.Form.NFKC));
        }
        boolean negative = first == '-' || first == '\u2212' || first == '\u2013';
        int from = negative || first == '+' ? 1 : 0;
        int end = from;
        int marks = 0;
        int last = -1;
        for (; end < cell.length(); end++) {
            char c = cell.charAt(end);
            if (c == '.' || c == ',' || end > from && isDigit(cell, end + 1) && GROUPING.indexOf(c) >= 0) {
                marks++;
                last = end;
            } else if (!isDigit(cell, end)) {
                break;
            }
        }
        int after = afterExponent(cell, end);
        String unit = after == cell.length() ? "" : cell.substring(after).replace('\u00a0', ' ').replace('\u202f', ' ').strip();
        if (end - from == marks || !unit.isEmpty() && !isUnit(unit)) {
            return null;
        }
        NumberText plain = marks == 0 ? new NumberText(cell.substring(from, end), Mark.NONE, unit)
                : withMarks(cell.substring(from, end), marks, last - from, unit);
        return plain == null ? null : plain.completed(negative, cell.substring(end, after));
    }

    private NumberText completed(boolean negative, String exponent) {
        if (exponent.isEmpty()) {
            return digits.length() >= Numbers.MAX_LENGTH ? null : negative ? new NumberText('-' + digits, mark, unit) : this;
        }
        String all = (negative ? "-" : "") + digits + exponent;
        Mark sure = mark == Mark.POINT_OR_THOUSANDS ? Mark.POINT : mark == Mark.COMMA_OR_THOUSANDS ? Mark.COMMA : mark;
        return Numbers.isNumber(all) && Double.isFinite(valueOf(all)) ? new NumberText(all, sure, unit) : null;
    }

    private static NumberText withMarks(String text, int marks, int last, String unit) {
        char mark = text.charAt(last);
        if (marks == 1 && (mark == '.' || mark == ',')) {
            boolean isOpen = text.length() - last == 4 && last >= 1 && last <= 3 && text.charAt(0) != '0';
            String digits = last == text.length() - 1 ? text.substring(0, last) : (last == 0 ? '0' + text : text).replace(',', '.');
            return new NumberText(digits, mark == '.' ? isOpen ? Mark.POINT_OR_THOUSANDS : Mark.POINT
                    : isOpen ? Mark.COMMA_OR_THOUSANDS : Mark.COMMA, unit);
        }
        if (!GROUPED.matcher(text).matches()) {
            return null;
        }
        boolean hasFraction = text.indexOf(mark) == last && (mark == '.' || mark == ',');
        String whole = (hasFraction ? text.substring(0, last) : text).replaceAll("\\D", "");
        return hasFraction ? new NumberText(whole + '.' + text.substring(last + 1), mark == '.' ? Mark.POINT : Mark.COMMA, unit)
                : new NumberText(whole, Mark.NONE, unit);
    }

    private static int afterExponent(String cell, int at) {
        if (at + 1 >= cell.length() || Character.toLowerCase(cell.charAt(at)) != 'e') {
            return at;
        }
        int digits = cell.charAt(at + 1) == '-' || cell.charAt(at + 1) == '+' ? at + 2 : at + 1;
        int end = digits;
        while (isDigit(cell, end)) {
            end++;
        }
        return end > digits ? end : at;
    }

    private static boolean isUnit(String text) {
        if ("-/:+".indexOf(text.charAt(0)) >= 0) {
            return false;
        }
        if (UNITS.size() > MOST_UNITS) {
            UNITS.clear();
        }
        return UNITS.computeIfAbsent(text, UnitText::isUnit);
    }

    private static boolean isDigit(String text, int at) {
        return at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9';
    }

    /** Whether its one mark may as well group thousands. */
    public boolean isOpen() {
        return mark == Mark.POINT_OR_THOUSANDS || mark == Mark.COMMA_OR_THOUSANDS;
    }

    /** The same cell, if that mark groups thousands. */
    public NumberText asThousands() {
        return new NumberText(digits.replace(".", ""), Mark.NONE, unit);
    }

    /** @param digits a number as the record takes it */
    public static double valueOf(String digits) {
        return Numbers.value(digits.getBytes(StandardCharsets.ISO_8859_1), 0, digits.length());
    }
}
