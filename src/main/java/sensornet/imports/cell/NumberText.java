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

    private static final String MINUS_SIGNS = "-\u2212\u2013";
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
        double signed = from == 1 ? -(double) whole : whole;
        if (point < 0) {
            return length == from ? null : new NumberText(cell, Mark.NONE, "", signed);
        }
        double value = signed / POWERS[length - point - 1]; // both are exact, so this rounds as parsing does
        return new NumberText(cell, onlyMark(cell, from, point), "", value);
    }

    /** What the only point or comma of a number shows. The digits begin at {@code from}, and reach to the end of the text. */
    private static Mark onlyMark(String text, int from, int at) {
        int digitsBefore = at - from;
        int digitsBehind = text.length() - at - 1;
        boolean mayGroup = digitsBehind == 3 && digitsBefore >= 1 && digitsBefore <= 3 && text.charAt(from) != '0';
        if (text.charAt(at) == '.') {
            return mayGroup ? Mark.POINT_OR_THOUSANDS : Mark.POINT;
        }
        return mayGroup ? Mark.COMMA_OR_THOUSANDS : Mark.COMMA;
    }

    /** The long way: a sign, digits with marks between them, an exponent and a unit, of which only the digits are needed. */
    private static NumberText any(String cell) {
        if (cell.isEmpty() || cell.length() > LONGEST) {
            return null;
        }
        char first = cell.charAt(0);
        if (first >= '\uff0b' && first <= '\uff19') { // digits and signs of full width
            return parse(Normalizer.normalize(cell, Normalizer.Form.NFKC));
        }
        boolean negative = MINUS_SIGNS.indexOf(first) >= 0;
        int from = negative || first == '+' ? 1 : 0;
        int end = from;
        while (isDigit(cell, end) || isMark(cell, from, end)) {
            end++;
        }
        int after = afterExponent(cell, end);
        String unit = after == cell.length() ? "" : cell.substring(after).replace('\u00a0', ' ').replace('\u202f', ' ').strip();
        NumberText plain = unsigned(cell.substring(from, end), unit);
        return plain == null ? null : plain.completed(negative, cell.substring(end, after));
    }

    /** A blank or an apostrophe is a mark only inside a number and before a digit, as in 1'013. */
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

    /** @param text digits and marks */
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
            return new NumberText(withPoint(text, last), onlyMark(text, 0, last), unit);
        }
        return grouped(text, last, unit);
    }

    /** Makes 21.5 of "21,5", 0.5 of ".5", and 21 of "21.". */
    private static String withPoint(String text, int mark) {
        if (mark == text.length() - 1) {
            return text.substring(0, mark);
        }
        return (mark == 0 ? '0' + text : text).replace(',', '.');
    }

    /** As in 1 013 or 1.013,25. The last mark is the decimal one if it differs from those before it. */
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

    /** With its sign and its exponent; null if the record cannot take that number. */
    private NumberText completed(boolean negative, String exponent) {
        if (exponent.isEmpty()) {
            if (digits.length() >= Numbers.MAX_LENGTH) {
                return null;
            }
            return negative ? new NumberText('-' + digits, mark, unit) : this;
        }
        String all = (negative ? "-" : "") + digits + exponent;
        Mark sure = switch (mark) { // nobody groups thousands in front of an exponent
            case POINT_OR_THOUSANDS -> Mark.POINT;
            case COMMA_OR_THOUSANDS -> Mark.COMMA;
            default -> mark;
        };
        return Numbers.isNumber(all) && Double.isFinite(valueOf(all)) ? new NumberText(all, sure, unit) : null;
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
