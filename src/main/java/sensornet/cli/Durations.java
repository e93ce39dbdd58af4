package sensornet.cli;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Lengths of time as people write them: {@code 500ms}, {@code 1.5s}, {@code 1m30s}, {@code 1d}; a bare number is seconds. */
public final class Durations {
    static final String RULE = "a duration such as 500ms, 5s, 2m or 30d";
    private static final Pattern PART = Pattern.compile("(\\d{1,9}(?:\\.\\d{1,9})?)(ms|s|m|h|d)");
    /** Each unit once, the largest first. */
    private static final Pattern FORM = Pattern.compile("(?=\\d)" + List.of("d", "h", "m", "s", "ms").stream()
            .map(unit -> "(?:\\d{1,9}(?:\\.\\d{1,9})?" + unit + ")?").collect(Collectors.joining()));
    private static final Map<String, Long> NANOS = Map.of("ms", 1_000_000L, "s", 1_000_000_000L, "m", 60_000_000_000L,
            "h", 3_600_000_000_000L, "d", 86_400_000_000_000L);
    /** Keeps every sum of deadlines far away from overflow. */
    private static final Duration LONGEST = Duration.ofDays(366);

    private Durations() {
    }

    /** Reads a duration of at most a year, as {@link #parse(String, Duration)} does. */
    public static Duration parse(String text) {
        return parse(text, LONGEST);
    }

    /**
     * Reads a duration, which may be 0.
     *
     * @throws IllegalArgumentException its message continues a sentence that begins with the value
     */
    static Duration parse(String text, Duration longest) {
        String whole = text.matches("[\\d.]+") ? text + "s" : text;
        if (!FORM.matcher(whole).matches()) {
            throw new IllegalArgumentException("is not " + RULE);
        }
        BigDecimal nanos = BigDecimal.ZERO;
        for (Matcher part = PART.matcher(whole); part.find(); ) {
            nanos = nanos.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(NANOS.get(part.group(2)))));
        }
        BigDecimal[] seconds = nanos.divideAndRemainder(BigDecimal.valueOf(NANOS.get("s")));
        Duration duration = Duration.ofSeconds(seconds[0].longValue(), seconds[1].longValue());
        if (duration.compareTo(longest) > 0) {
            long years = longest.toDays() / 365;
            throw new IllegalArgumentException("is longer than " + (years == 1 ? "a year" : years + " years"));
        }
        return duration;
    }
}
