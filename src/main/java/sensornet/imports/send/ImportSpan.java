package sensornet.imports.send;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sensornet.payload.Ids;

/**
 * The times between which a sensor has imported rows.
 *
 * @param from milliseconds since 1970
 * @param to the same, inclusive
 */
public record ImportSpan(String sensor, long from, long to) {
    private static final Pattern FORM = Pattern.compile("([^,]+),(-?\\d{1,15}),(-?\\d{1,15})");

    /** Empty for text that {@link #text} did not write. */
    public static Optional<ImportSpan> parse(String text) {
        Matcher parts = FORM.matcher(text);
        return parts.matches() && Ids.isId(parts.group(1))
                ? Optional.of(new ImportSpan(parts.group(1), Long.parseLong(parts.group(2)), Long.parseLong(parts.group(3))))
                        .filter(span -> span.from <= span.to)
                : Optional.empty();
    }

    /** Without blanks, so that blanks can separate several. */
    public String text() {
        return sensor + ',' + from + ',' + to;
    }
}
