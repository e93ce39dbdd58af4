package sensornet.query;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleBinaryOperator;
import java.util.stream.Stream;
import sensornet.base.Internal;
import sensornet.internal.choice.ChosenTitle;
import sensornet.internal.past.Stint;

/**
 * Which rows make up a sensor's history, and what is worked out from them.
 *
 * @param ids whose files are read as one
 * @param excluded readings of these times do not count
 * @param derived by name, as a function of a row's temperature and humidity; used where a file has no column of that name
 * @param titles the same for other names of main columns
 * @param stints when the readings of an id count; always, if it has none
 */
public record Selection(List<String> ids, List<Span> excluded, Map<String, DoubleBinaryOperator> derived,
                        Map<String, ChosenTitle> titles, List<Stint> stints) {
    public Selection(List<String> ids, List<Span> excluded, Map<String, DoubleBinaryOperator> derived) {
        this(ids, excluded, derived, Map.of(), List.of());
    }

    /** Milliseconds since 1970; {@code to} is exclusive. */
    public record Span(long from, long to) {
    }

    /** One file as it is. */
    public static Selection of(String id) {
        return new Selection(List.of(id), List.of(), Map.of());
    }

    /** The part of one id, with the times in which it does not count among the excluded ones. */
    @Internal
    public Selection only(String id) {
        List<Span> left = new ArrayList<>(excluded);
        long end = Long.MIN_VALUE;
        for (Stint stint : stints.stream().filter(each -> each.id().equals(id)).toList()) {
            left.add(new Span(end, stint.from()));
            end = stint.to();
        }
        left.add(new Span(end == Long.MIN_VALUE ? Long.MAX_VALUE : end, Long.MAX_VALUE));
        return new Selection(List.of(id), left.stream().filter(span -> span.from < span.to).toList(), derived, titles, List.of());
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
