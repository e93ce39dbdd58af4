package sensornet.imports.file;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Keeps a padded number such as {@code - 20.5} in one cell of a table that is separated by spaces. A lone dash may also be an empty cell,
 * but a lone plus may not. So this applies only to a file that has a padded plus in a row.
 */
final class PaddedSigns {
    private static final Pattern ROW_WITH_PLUS = Pattern.compile("^ *+\\d.* \\+ ++\\d++[.,]\\d");
    private static final Pattern PADDED_SIGN = Pattern.compile("(?<= )([-+])( ++)(?=\\d)");

    private PaddedSigns() {
    }

    /** Returns the lines with each sign moved next to its digits, which keep their place below the titles. */
    static TextFile.LineSource joined(TextFile.LineSource lines, char separator, List<String> sample) {
        if (separator != DelimitedText.BLANKS || sample.stream().noneMatch(ROW_WITH_PLUS.asPredicate())) {
            return lines;
        }
        return () -> {
            String line = lines.next();
            return line == null ? null : PADDED_SIGN.matcher(line).replaceAll("$2$1");
        };
    }
}
