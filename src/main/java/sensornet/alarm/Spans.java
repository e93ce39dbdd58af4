package sensornet.alarm;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Lengths of time in rules and messages, in milliseconds. */
public final class Spans {
    static final long MINUTE = 60_000;
    static final long HOUR = 60 * MINUTE;
    static final long DAY = 24 * HOUR;
    private static final long LONGEST = 366 * DAY;
    private static final List<Long> UNITS = List.of(DAY, HOUR, MINUTE, 1000L, 1L);
    /** For each of the units. A capital M alone could be months. */
    private static final List<String> NAMES = List.of("(?i:d|days?)", "(?i:h|hrs?|hours?)", "(?:m|(?i:mins?|minutes?))",
            "(?i:s|secs?|seconds?)", "ms");
    private static final Pattern FORM = Pattern.compile("(?=\\d)" + NAMES.stream()
            .map(name -> "(?:(\\d{1,9}(?:\\.\\d{1,9})?) ?" + name + " ?)?").collect(Collectors.joining()));
    private static final Pattern WORD = Pattern.compile("\\d.*|" + String.join("|", NAMES));

    private Spans() {
    }

    /** Whether the word may belong to a duration that has begun. */
    static boolean continues(String word) {
        return WORD.matcher(word).matches();
    }

    /** Reads {@code 1h30m} or {@code 20 min}. A bare number other than 0 is refused: {@code for 20} could mean seconds or minutes. */
    public static long parse(String text) throws RuleException {
        Matcher m = FORM.matcher(text.equals("0") ? "0s" : text);
        if (!m.matches()) {
            throw new RuleException("\"" + text + "\" is no duration: write it with a unit, as in 30s, 20m, 1h30m or 2d");
        }
        double ms = 0;
        for (int i = 0; i < UNITS.size(); i++) {
            ms += m.group(i + 1) == null ? 0 : Double.parseDouble(m.group(i + 1)) * UNITS.get(i);
        }
        if (ms > LONGEST) {
            throw new RuleException(text + " is longer than a year: choose a shorter time");
        }
        return Math.round(ms);
    }

    /** In at most two units, such as {@code 1 h 20 min}. */
    public static String words(long ms) {
        if (ms < 10_000 && ms % 1000 != 0) {
            return String.format(Locale.ROOT, "%.1f s", Math.max(0, ms) / 1000.0);
        }
        if (ms < MINUTE) {
            return Math.max(0, ms) / 1000 + " s";
        }
        if (ms < HOUR) {
            return ms / MINUTE + " min" + rest(ms % MINUTE / 1000, " s");
        }
        return ms < 2 * DAY ? ms / HOUR + " h" + rest(ms % HOUR / MINUTE, " min") : ms / DAY + " days" + rest(ms % DAY / HOUR, " h");
    }

    private static String rest(long amount, String unit) {
        return amount == 0 ? "" : " " + amount + unit;
    }
}
