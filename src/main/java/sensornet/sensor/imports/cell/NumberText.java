package sensornet.sensor.imports.cell;

import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import sensornet.domain.quantity.UnitsInText;
import sensornet.model.payload.Numbers;

/**
 * A number parsed from a cell, in any locale's notation. A "mark" is a decimal or thousands separator.
 *
 * @param digits the number in the history's format, such as "-21.5"; an ambiguous separator is read as a decimal point
 * @param unit the unit after the number, or an empty string
 */
public record NumberText(String digits, Mark mark, String unit, double value) {
    /** What a cell reveals about its file's decimal separator. */
    public enum Mark {
        NONE, POINT, COMMA,
        /** A point that may be a decimal or a thousands separator, as in {@code 1.013}. */
        POINT_OR_THOUSANDS,
        /** A comma that may be a decimal or a thousands separator, as in {@code 1,013}. */
        COMMA_OR_THOUSANDS
    }

    private static final String MINUS_SIGNS = "-\u2212\u2013";
    private static final String GROUPING = " '\u00a0\u202f\u2019";
    private static final Pattern GROUPED = Pattern.compile("[1-9]\\d{0,2}([.," + GROUPING + "])\\d{3}(?:\\1\\d{3})*(?:(?!\\1)[.,]\\d+)?");
    private static final double[] POWERS = {1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15};
    private static final int MAX_CACHED_UNITS = 1_000;
    private static final int MAX_CELL_LENGTH = 48;
    /** Caches whether a text is a unit. That check costs more than the rest of the parsing, and a file has few distinct units. */
    private static final Map<String, Boolean> UNITS = new ConcurrentHashMap<>();

    private NumberText(String digits, Mark mark, String unit) {
        this(digits, mark, unit, valueOf(digits));
    }

    /** Returns the cell's number, or null if it is not a number. */
    public static NumberText parse(String cell) {
        NumberText plain = parsePlain(cell);
        return plain != null ? plain : parseGeneral(cell);
    }

    /** The fast path for plain numbers such as -21.5, which covers nearly all cells. Returns null for anything else. */
    private static NumberText parsePlain(String cell) {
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
        double signed = from == 1 ? -(double) whole : whole;
        if (point < 0) {
            return length == from ? null : new NumberText(cell, Mark.NONE, "", signed);
        }
        double value = signed / POWERS[length - point - 1]; // Both operands are exact, so the result is rounded as in Double.parseDouble.
        return new NumberText(cell, classifyMark(cell, from, point), "", value);
    }

    /** Classifies a number's only point or comma, at index {@code at}. The number runs from {@code from} to the end of the text. */
    private static Mark classifyMark(String text, int from, int at) {
        int digitsBefore = at - from;
        int digitsAfter = text.length() - at - 1;
        boolean mayGroup = digitsAfter == 3 && digitsBefore >= 1 && digitsBefore <= 3 && text.charAt(from) != '0';
        if (text.charAt(at) == '.') {
            return mayGroup ? Mark.POINT_OR_THOUSANDS : Mark.POINT;
        }
        return mayGroup ? Mark.COMMA_OR_THOUSANDS : Mark.COMMA;
    }

    /** The slow path: parses digits with an optional sign, separators, exponent and unit. Returns null if the cell is not a number. */
    private static NumberText parseGeneral(String cell) {
        if (cell.isEmpty() || cell.length() > MAX_CELL_LENGTH) {
            return null;
        }
        char first = cell.charAt(0);
        if (first >= '\uff0b' && first <= '\uff19') { // Convert full-width digits and signs to ASCII.
            return parse(Normalizer.normalize(cell, Normalizer.Form.NFKC));
        }
        boolean negative = MINUS_SIGNS.indexOf(first) >= 0;
        int from = negative || first == '+' ? 1 : 0;
        while (from > 0 && from < cell.length() && Character.isSpaceChar(cell.charAt(from))) { // Some loggers pad: "- 20.50".
            from++;
        }
        int end = from;
        while (isDigit(cell, end) || isMark(cell, from, end)) {
            end++;
        }
        int after = afterExponent(cell, end);
        String unit = after == cell.length() ? "" : cell.substring(after).replace('\u00a0', ' ').replace('\u202f', ' ').strip();
        NumberText plain = unsigned(cell.substring(from, end), unit);
        return plain == null ? null : plain.withSignAndExponent(negative, cell.substring(end, after));
    }

    /** Returns whether a separator is at {@code at}. A space or apostrophe counts only inside a number and before a digit: 1'013. */
    private static boolean isMark(String cell, int from, int at) {
        if (at == cell.length()) {
            return false;
        }
        char c = cell.charAt(at);
        return isPointOrComma(c) || (at > from && isDigit(cell, at + 1) && GROUPING.indexOf(c) >= 0);
    }

    private static boolean isPointOrComma(char c) {
        return c == '.' || c == ',';
    }

    /** Parses a text that contains only digits and separators. Returns null if the text or the unit is invalid. */
    private static NumberText unsigned(String text, String unit) {
        int marks = 0;
        int last = -1;
        for (int i = 0; i < text.length(); i++) {
            if (!isDigit(text, i)) {
                marks++;
                last = i;
            }
        }
        if (marks == text.length() || (!unit.isEmpty() && !isUnit(unit))) {
            return null;
        }
        if (marks == 0) {
            return new NumberText(text, Mark.NONE, unit);
        }
        if (marks == 1 && isPointOrComma(text.charAt(last))) {
            return new NumberText(withPoint(text, last), classifyMark(text, 0, last), unit);
        }
        return grouped(text, last, unit);
    }

    /** Normalizes the decimal separator: "21,5" becomes "21.5", ".5" becomes "0.5", and "21." becomes "21". */
    private static String withPoint(String text, int mark) {
        if (mark == text.length() - 1) {
            return text.substring(0, mark);
        }
        return (mark == 0 ? '0' + text : text).replace(',', '.');
    }

    /** Parses "1 013" or "1.013,25". A last point or comma is the decimal separator if it differs from the earlier separators. */
    private static NumberText grouped(String text, int last, String unit) {
        if (!GROUPED.matcher(text).matches()) {
            return null;
        }
        char mark = text.charAt(last);
        boolean hasFraction = text.indexOf(mark) == last && isPointOrComma(mark);
        if (!hasFraction) {
            return new NumberText(text.replaceAll("\\D", ""), Mark.NONE, unit);
        }
        String whole = text.substring(0, last).replaceAll("\\D", "");
        return new NumberText(whole + '.' + text.substring(last + 1), mark == '.' ? Mark.POINT : Mark.COMMA, unit);
    }

    /** Returns this number with the sign and exponent applied, or null if the history cannot store the result. */
    private NumberText withSignAndExponent(boolean negative, String exponent) {
        if (exponent.isEmpty()) {
            if (digits.length() >= Numbers.MAX_LENGTH) {
                return null;
            }
            return negative ? new NumberText('-' + digits, mark, unit) : this;
        }
        String all = (negative ? "-" : "") + digits + exponent;
        Mark decimalMark = switch (mark) { // A number with an exponent has no thousands separators.
            case POINT_OR_THOUSANDS -> Mark.POINT;
            case COMMA_OR_THOUSANDS -> Mark.COMMA;
            default -> mark;
        };
        return Numbers.isNumber(all) && Double.isFinite(valueOf(all)) ? new NumberText(all, decimalMark, unit) : null;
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
        if (UNITS.size() > MAX_CACHED_UNITS) {
            UNITS.clear();
        }
        return UNITS.computeIfAbsent(text, UnitsInText::isUnit);
    }

    private static boolean isDigit(String text, int at) {
        return at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9';
    }

    /** Returns whether the number's only separator could be either a decimal or a thousands separator. */
    public boolean isOpen() {
        return mark == Mark.POINT_OR_THOUSANDS || mark == Mark.COMMA_OR_THOUSANDS;
    }

    /** Returns this number with its ambiguous separator read as a thousands separator: 1.013 becomes 1013. */
    public NumberText asThousands() {
        return new NumberText(digits.replace(".", ""), Mark.NONE, unit);
    }

    /** Returns the value of a number in the history's format, such as "-21.5". */
    public static double valueOf(String digits) {
        return Numbers.value(digits.getBytes(StandardCharsets.ISO_8859_1), 0, digits.length());
    }
}
