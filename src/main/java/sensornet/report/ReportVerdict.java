package sensornet.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import sensornet.internal.quantity.ValueKind;

/**
 * A report in one sentence. It never calls a sensor good that was not measured or had no limits.
 *
 * @param sentence as HTML
 * @param isBad whether a measured value was out of range for as long as its rule needs
 */
record ReportVerdict(String sentence, boolean isBad) {
    private static final int MOST_NAMED = 2;

    /** @param devices batteries and the like, which count only if they were beyond their limits */
    static ReportVerdict of(List<QuantitySummary> measured, List<QuantitySummary> devices) {
        Predicate<QuantitySummary> isOut = each -> each.excursions().count() > 0;
        List<String> judged = names(measured, each -> each.range().hasLimits() && each.total().countedMs() > 0);
        List<String> limited = names(measured, each -> each.range().hasLimits());
        // A door with a rule opens every day, and so does a freezer. Neither must bury a thaw in hundreds of excursions.
        Map<Boolean, List<QuantitySummary>> byIsState = measured.stream().filter(isOut)
                .collect(Collectors.partitioningBy(each -> each.kind() == ValueKind.STATE));
        List<String> out = names(byIsState.get(false), each -> each.total().hasBrokenRule());
        List<String> parts = new ArrayList<>();
        addOutOfRange(parts, byIsState.get(false).stream().filter(each -> out.contains(each.sensor().name())).toList(), "");
        addOutOfRange(parts, byIsState.get(false).stream().filter(each -> !out.contains(each.sensor().name())).toList(),
                ", but never for long enough to break a rule");
        add(parts, names(byIsState.get(true), isOut), "spent "
                + ReportText.minutes(byIsState.get(true).stream().mapToLong(each -> each.total().outOfRangeMs()).sum())
                + " minutes in a state that a rule watches");
        if (parts.isEmpty()) {
            parts.add(judged.isEmpty() ? "Nothing could be judged" : "The readings of " + some(judged) + " stayed within their limits");
        } else {
            add(parts, judged.stream().filter(Predicate.not(names(measured, isOut)::contains)).toList(), "stayed within limits");
        }
        add(parts, names(measured, each -> each.total().withoutDataMs() > 0), "had time without data");
        add(parts, names(measured, each -> each.total().excludedMs() > 0), "had readings excluded");
        add(parts, names(measured, each -> !limited.contains(each.sensor().name())), "had no limits");
        add(parts, names(measured, each -> each.range().hasLimits()
                && each.range().terms().stream().anyMatch(term -> term.bounds().isEmpty())), "had no limits for a time");
        add(parts, names(devices, isOut), "had a battery or signal beyond its limit");
        return new ReportVerdict(String.join("; ", parts) + ".", !out.isEmpty());
    }

    private static void addOutOfRange(List<String> parts, List<QuantitySummary> bad, String remark) {
        List<String> names = names(bad, any -> true);
        add(parts, names, (names.size() == 1 ? "was" : "were") + " out of range, with "
                + ReportText.count(bad.stream().mapToLong(each -> each.excursions().count()).sum(), "excursion") + " and "
                + ReportText.minutes(bad.stream().mapToLong(each -> each.total().outOfRangeMs()).sum()) + " minutes in all" + remark);
    }

    private static List<String> names(List<QuantitySummary> all, Predicate<QuantitySummary> which) {
        return all.stream().filter(which).map(each -> each.sensor().name()).distinct().toList();
    }

    private static void add(List<String> parts, List<String> names, String what) {
        if (!names.isEmpty()) {
            parts.add(some(names) + " " + what);
        }
    }

    private static String some(List<String> names) {
        List<String> html = names.stream().map(ReportText::isolated).toList();
        int last = html.size() - 1;
        return html.size() > MOST_NAMED ? ReportText.count(html.size(), "sensor")
                : last == 0 ? html.get(0) : String.join(", ", html.subList(0, last)) + " and " + html.get(last);
    }
}
