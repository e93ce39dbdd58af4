package sensornet.sensor.imports.file;

import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Keeps a padded number such as {@code - 20.5} in one cell of a table that is separated by spaces. A lone dash may also be an empty cell or
 * a separator, but a lone plus may not. So a dash counts as a sign at a position where some row has a padded plus.
 * {@link LoneDash} covers the other dashes.
 */
final class PaddedSigns {
    private static final Pattern ROW = Pattern.compile("^ *+\\d");
    private static final Pattern PADDED_PLUS = Pattern.compile("(?<= )\\+ ++\\d++[.,]\\d");
    private static final Pattern PADDED_SIGN = Pattern.compile("(?<= )([-+\u2212])( ++)(?=\\d)");
    /** This dash may be punctuation. After a tab or before a non-breaking space, it would share the number's cell and become a minus. */
    private static final Pattern DASH_AFTER_LABEL = Pattern.compile("[:=]\\h++-\\p{Zs}++(?=\\.?\\d)");

    private PaddedSigns() {
    }

    /** Returns the lines with each sign moved next to its digits, which keep their place below the titles. */
    static TextFile.LineSource joined(TextFile.LineSource lines, char separator, List<String> sample, LoneDash dash) {
        if (separator != DelimitedText.BLANKS) {
            return lines;
        }
        Set<Integer> positions = signPositions(sample);
        return () -> {
            String line = lines.next();
            return line == null ? null : dash.applyTo(moveSigns(line, positions));
        };
    }

    private static String moveSigns(String line, Set<Integer> positions) {
        String plain = DASH_AFTER_LABEL.matcher(line).replaceAll(dash -> dash.group().replaceAll("\\h", " "));
        if (positions.isEmpty()) {
            return plain;
        }
        return PADDED_SIGN.matcher(plain).replaceAll(sign -> positions.contains(sign.start()) ? "$2$1" : "$0");
    }

    private static Set<Integer> signPositions(List<String> sample) {
        return sample.stream().filter(ROW.asPredicate()).flatMap(row -> PADDED_PLUS.matcher(row).results()).map(MatchResult::start)
                .collect(Collectors.toSet());
    }
}
