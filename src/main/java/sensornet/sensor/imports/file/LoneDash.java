package sensornet.sensor.imports.file;

import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import sensornet.base.text.ZoneNames;

/**
 * The meaning of a dash with spaces between it and a number, as in {@code Freezer: - 20.5}. Where spaces also separate the cells, only the
 * user can know it. A dash directly after the time is always punctuation.
 */
public enum LoneDash {
    UNKNOWN, MINUS, PUNCTUATION;

    private static final String NUMBER_BUT_NO_TIME = "\\.?\\d++(?:[.,]\\d++)?+(?![-/:.]\\d)";
    private static final Pattern BEFORE_NUMBER = Pattern.compile(
            "(?<![^:=\\h])[-\u2212\u2013\u2014](\\h++)(?=([-+\u2212]?)" + NUMBER_BUT_NO_TIME + ")");
    private static final Pattern END_OF_LABEL = Pattern.compile("[:=]\\h*$");
    /** The longest time has four words: {@code 2025-03-01 9:00 AM UTC}. */
    private static final int MAX_TIME_WORDS = 4;
    /** Only this many characters before a dash are searched for the time, so that a line full of dashes takes linear time. */
    private static final int MAX_TIME_LENGTH = 80;

    /** Returns the value of the command-line option that selects this meaning. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether the text has a dash whose meaning only the user can know. */
    public static boolean isIn(String text) {
        return BEFORE_NUMBER.matcher(text).results().anyMatch(dash -> !followsTime(text, dash));
    }

    /** Returns whether such a dash follows a label, as in {@code T= - 20.5}. */
    public static boolean followsLabel(TextRecord row) {
        String text = String.join(" ", row.cells());
        return BEFORE_NUMBER.matcher(text).results()
                .anyMatch(dash -> END_OF_LABEL.matcher(textBefore(text, dash)).find() && !followsTime(text, dash));
    }

    /** Returns whether the cell follows a dash whose meaning only the user can know. */
    public static boolean precedes(TextRecord row, int column) {
        String before = String.join(" ", row.cells().subList(0, column));
        String text = before + ' ' + row.cell(column);
        return BEFORE_NUMBER.matcher(text).results().anyMatch(dash -> dash.end() > before.length() && !followsTime(text, dash));
    }

    /** Returns the line with each such dash joined to its number or replaced by a space. The digits keep their place below the titles. */
    String applyTo(String line) {
        if (this == UNKNOWN) {
            return line;
        }
        return BEFORE_NUMBER.matcher(line).replaceAll(dash -> followsTime(line, dash) ? "$0" : replacement(dash));
    }

    private String replacement(MatchResult dash) {
        String spaces = " ".repeat(dash.group(1).length());
        boolean hasOwnSign = !dash.group(2).isEmpty();
        return spaces + (this == MINUS && !hasOwnSign ? '-' : ' ');
    }

    private static String textBefore(String line, MatchResult dash) {
        return line.substring(Math.max(0, dash.start() - MAX_TIME_LENGTH), dash.start());
    }

    private static boolean followsTime(String line, MatchResult dash) {
        List<String> words = List.of(textBefore(line, dash).replaceAll("[\\[\\]\"]|[:,;]\\h*$", " ").strip().split("\\h+"));
        if (isName(words.getLast())) {
            return false;
        }
        return IntStream.rangeClosed(1, Math.min(MAX_TIME_WORDS, words.size()))
                .mapToObj(count -> String.join(" ", words.subList(words.size() - count, words.size())))
                .anyMatch(end -> CellKinds.isTime(end) || CellKinds.isClock(end));
    }

    /** Whether the word is a label such as "A" or "ULT", which the parser of times would accept as AM or as an unknown zone. */
    private static boolean isName(String word) {
        return word.matches("\\p{L}+") && !word.matches("(?i)[ap]m|z") && ZoneNames.find(word).isEmpty();
    }
}
