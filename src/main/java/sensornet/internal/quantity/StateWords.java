package sensornet.internal.quantity;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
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

    /** By a word of the column's name. The first match counts. */
    private static final List<Named> KNOWN = List.of(
            new Named("ok", "not OK", "OK"),
            new Named("closed", "open", "closed"),
            new Named("open opened door window lid", "closed", "open"),
            new Named("contact", "no contact", "contact"),
            new Named("leak leakage wet flood", "dry", "wet"),
            new Named("motion", "no motion", "motion"),
            new Named("occupancy occupied presence", "empty", "occupied"),
            new Named("on running active relay switch pump heater alarm tamper", "off", "on"));
    /** With such a word, the column holds a number about the door or the pump, and not its state. */
    private static final Set<String> AMOUNTS = Set.of("temp", "temperature", "bulb", "humidity", "pressure", "count", "times", "time",
            "duration", "speed", "level", "position", "angle", "voltage", "current", "apower", "id", "rssi", "timeout", "sensitivity");
    private static final Set<String> ONES = Set.of("true", "on", "yes", "open", "opened", "wet", "leak", "leaking", "flood", "detected",
            "motion", "occupied", "active", "running", "alarm", "triggered");
    private static final Set<String> ZEROS = Set.of("false", "off", "no", "closed", "close", "shut", "dry", "no leak", "clear",
            "not detected", "no motion", "vacant", "unoccupied", "inactive", "stopped", "no alarm");
    /** These are 0 only where the name says what 1 is: a leak that is "normal" is none, but a mode that is "normal" is a text. */
    private static final Set<String> RESTING = Set.of("normal", "idle", "ok");
    private static final Set<String> ALL = Stream.concat(Stream.of(ONES, ZEROS, RESTING).flatMap(Set::stream),
            KNOWN.stream().flatMap(each -> Stream.of(each.words.zero, each.words.one))).map(word -> word.toLowerCase(Locale.ROOT))
            .collect(Collectors.toSet());
    private static final int LONGEST = 12;

    static Optional<StateWords> of(String column) {
        List<String> parts = Arrays.asList(column.split("[_\\d]+"));
        return parts.stream().anyMatch(AMOUNTS::contains) ? Optional.empty()
                : KNOWN.stream().filter(each -> parts.stream().anyMatch(each.names::contains)).map(Named::words).findFirst();
    }

    /**
     * 1 for {@code open}, {@code ON} and the like, 0 for their opposites, and empty for any other text.
     *
     * @param column its own words count first: "closed" is 1 in {@code door_closed}. May be empty
     */
    public static OptionalInt parse(String text, String column) {
        if (text.length() > LONGEST) {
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

    /** Empty unless the value is 0 or 1. */
    public Optional<String> word(double value) {
        if (value == 0) {
            return Optional.of(zero);
        }
        return value == 1 ? Optional.of(one) : Optional.empty();
    }
}
