package sensornet.domain.quantity;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The words for 0 and 1 of a state, such as "closed" and "open". */
public record StateWords(String zero, String one) {
    public static final StateWords OFF_ON = new StateWords("off", "on");

    private record Named(Set<String> names, StateWords words) {
        Named(String names, String zero, String one) {
            this(Set.of(names.split(" ")), new StateWords(zero, one));
        }
    }

    /** The state words for each keyword in a column's name. The first match wins. */
    private static final List<Named> KNOWN = List.of(
            new Named("ok", "not OK", "OK"),
            new Named("closed", "open", "closed"),
            new Named("open opened door window lid", "closed", "open"),
            new Named("contact", "no contact", "contact"),
            new Named("leak leakage wet flood", "dry", "wet"),
            new Named("motion", "no motion", "motion"),
            new Named("occupancy occupied presence", "empty", "occupied"),
            new Named("on running active relay switch pump heater alarm tamper", "off", "on"));
    /** Keywords that mark a column as a number instead of a state, as in {@code door_count} or {@code pump_speed}. */
    private static final Set<String> AMOUNTS = Set.of("temp", "temperature", "bulb", "humidity", "pressure", "count", "times", "time",
            "duration", "speed", "level", "position", "angle", "voltage", "current", "apower", "id", "rssi", "timeout", "sensitivity");
    private static final Set<String> ONES = Set.of("true", "on", "yes", "open", "opened", "wet", "leak", "leaking", "flood", "detected",
            "motion", "occupied", "active", "running", "alarm", "triggered");
    private static final Set<String> ZEROS = Set.of("false", "off", "no", "closed", "close", "shut", "dry", "no leak", "clear",
            "not detected", "no motion", "vacant", "unoccupied", "inactive", "stopped", "no alarm");
    /** Words that count as a state only in a known state column: "normal" is 0 for {@code leak}, but plain text for {@code mode}. */
    private static final Set<String> RESTING = Set.of("normal", "idle", "ok");
    private static final Set<String> ALL = Stream.concat(Stream.of(ONES, ZEROS, RESTING).flatMap(Set::stream),
            KNOWN.stream().flatMap(each -> Stream.of(each.words.zero, each.words.one))).map(word -> word.toLowerCase(Locale.ROOT))
            .collect(Collectors.toSet());
    private static final int MAX_WORD_LENGTH = 12;
    private static final Pattern NON_LETTERS = Pattern.compile("[^a-z]+");

    static Optional<StateWords> of(String column) {
        List<String> parts = Arrays.asList(column.split("[_\\d]+"));
        return parts.stream().anyMatch(AMOUNTS::contains) ? Optional.empty()
                : KNOWN.stream().filter(each -> parts.stream().anyMatch(each.names::contains)).map(Named::words).findFirst();
    }

    /**
     * Returns 1 for {@code open}, {@code ON} and the like, 0 for their opposites, and empty for any other text.
     *
     * @param column the column's name, or empty. Its own state words take precedence: "closed" is 1 in {@code door_closed}
     */
    public static OptionalInt parse(String text, String column) {
        if (text.length() > MAX_WORD_LENGTH) {
            return OptionalInt.empty();
        }
        String word = text.strip().toLowerCase(Locale.ROOT).replace('_', ' ');
        if (!ALL.contains(word)) {
            return OptionalInt.empty();
        }
        StateWords own = of(column).orElse(null);
        if (own != null && (word.equalsIgnoreCase(own.one) || word.equalsIgnoreCase(own.zero))) {
            return OptionalInt.of(word.equalsIgnoreCase(own.one) ? 1 : 0);
        }
        if (own != null && RESTING.contains(word)) {
            return OptionalInt.of(own.one.equals("OK") ? 1 : 0);
        }
        if (ONES.contains(word)) {
            return OptionalInt.of(1);
        }
        return ZEROS.contains(word) ? OptionalInt.of(0) : OptionalInt.empty();
    }

    /** Returns whether any word of the text can stand for a state in some column. */
    public static boolean occursIn(String text) {
        return NON_LETTERS.splitAsStream(text.toLowerCase(Locale.ROOT)).anyMatch(ALL::contains);
    }

    /** Returns the word for the value, or empty if the value is neither 0 nor 1. */
    public Optional<String> word(double value) {
        if (value == 0) {
            return Optional.of(zero);
        }
        return value == 1 ? Optional.of(one) : Optional.empty();
    }
}
