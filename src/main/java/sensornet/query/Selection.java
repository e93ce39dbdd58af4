package sensornet.query;

import java.util.List;
import java.util.Map;
import java.util.function.DoubleBinaryOperator;
import java.util.stream.Stream;
import sensornet.internal.choice.ChosenTitle;

/**
 * Which rows make up a sensor's history, and what is worked out from them.
 *
 * @param ids whose files are read as one
 * @param excluded readings of these times do not count
 * @param derived by name, as a function of a row's temperature and humidity; used where a file has no column of that name
 * @param titles the same for other names of main columns; no API
 */
public record Selection(List<String> ids, List<Span> excluded, Map<String, DoubleBinaryOperator> derived,
                        Map<String, ChosenTitle> titles) {
    public Selection(List<String> ids, List<Span> excluded, Map<String, DoubleBinaryOperator> derived) {
        this(ids, excluded, derived, Map.of());
    }

    /** Milliseconds since 1970; {@code to} is exclusive. */
    public record Span(long from, long to) {
    }

    /** One file as it is. */
    public static Selection of(String id) {
        return new Selection(List.of(id), List.of(), Map.of());
    }

    /** The names that are answered without a column. */
    Stream<String> computed() {
        return Stream.concat(derived.keySet().stream(), titles.keySet().stream()).sorted();
    }

    /** Whether any time from {@code earliest} to {@code latest}, both inclusive, is excluded. */
    boolean excludes(long earliest, long latest) {
        for (int i = 0; i < excluded.size(); i++) {
            if (excluded.get(i).from() <= latest && excluded.get(i).to() > earliest) {
                return true;
            }
        }
        return false;
    }
}
