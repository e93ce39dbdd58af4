package sensornet.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import sensornet.alarm.Rule;
import sensornet.base.text.DurationText;
import sensornet.catalog.Catalog;
import sensornet.internal.quantity.ValueKind;
import sensornet.report.Excursions.Excursion;

/**
 * What stands on top of a report: a line for each sensor that broke a rule, and the others in short. It never calls a sensor good that
 * was not measured or had no limits.
 */
record ReportVerdict(ReportPeriod period, Catalog catalog) {
    private static final int MOST_NAMED = 2;

    /** The worst excursion of a quantity that broke a rule. */
    private record Worst(QuantityText text, Excursion excursion) {
        /** Temperatures come first, since the excesses of two quantities cannot be compared. */
        static final Comparator<Worst> FIRST = Comparator.comparing((Worst worst) -> !worst.text.summary().meaning().isTemperature())
                .thenComparing(Worst::isState).thenComparingDouble(worst -> -worst.excursion.weight());

        boolean isState() {
            return text.summary().kind() == ValueKind.STATE;
        }
    }

    /** @param devices batteries and the like, which count only if they were beyond their limits */
    String html(List<QuantityText> measured, List<QuantityText> devices) {
        Map<String, Worst> broken = new LinkedHashMap<>();
        measured.stream().filter(text -> text.summary().total().hasBrokenRule())
                .flatMap(text -> text.summary().excursions().worst().map(excursion -> new Worst(text, excursion)).stream())
                .sorted(Worst.FIRST).forEach(worst -> broken.putIfAbsent(worst.text.summary().sensor().name(), worst));
        return "<div class=\"verdict" + (broken.values().stream().allMatch(Worst::isState) ? "" : " out") + "\">"
                + broken.values().stream().map(worst -> "<p>" + line(worst) + "</p>\n").collect(Collectors.joining())
                + "<p>" + others(measured.stream().map(QuantityText::summary).toList(), broken.keySet(),
                        devices.stream().map(QuantityText::summary).toList()) + "</p></div>\n";
    }

    /** Such as "Freezer 2 (Hall) was out of range on Tue 3 Mar from 02:10, for 5 h 2 min; the peak was 6.2 °C." */
    private String line(Worst worst) {
        QuantitySummary summary = worst.text.summary();
        Excursion excursion = worst.excursion;
        long count = summary.excursions().count();
        return "<b>" + ReportText.isolated(summary.sensor().name()) + "</b>"
                + summary.sensor().ids().stream().flatMap(id -> catalog.place(id).stream()).findFirst()
                        .map(place -> " (" + ReportText.isolated(place) + ")").orElse("")
                + (summary.quantity().equals(Rule.TEMPERATURE) ? "" : ": " + ReportText.html(summary.meaning().label()))
                + " was " + (worst.isState() ? ReportText.html(worst.text.value(excursion.peak())) : "out of range")
                + " on " + ReportText.time(excursion.start(), period.zone(), ReportText.DAY_AND_CLOCK)
                + ", for " + DurationText.words(excursion.length())
                + (worst.isState() ? "" : "; the peak was " + ReportText.html(worst.text.value(excursion.peak())))
                + (count == 1 ? "." : ". It had " + ReportText.count(count, "excursion") + ".");
    }

    private static String others(List<QuantitySummary> measured, Set<String> broken, List<QuantitySummary> devices) {
        Predicate<QuantitySummary> isOut = each -> each.excursions().count() > 0;
        List<String> out = names(measured, isOut);
        List<String> within = names(measured, each -> each.range().hasLimits() && each.total().countedMs() > 0
                && !out.contains(each.sensor().name()));
        List<String> limited = names(measured, each -> each.range().hasLimits());
        List<String> parts = new ArrayList<>();
        // A door with a rule opens every day, and so does a freezer. Neither must bury a thaw in hundreds of excursions.
        add(parts, out.stream().filter(name -> !broken.contains(name)).toList(),
                "passed a limit, but never for long enough to break a rule");
        if (out.isEmpty()) {
            parts.add(within.isEmpty() ? "Nothing could be judged" : "The readings of " + some(within) + " stayed within their limits");
        } else {
            add(parts, within, "stayed within limits");
        }
        add(parts, names(measured, each -> each.total().withoutDataMs() > 0), "had time without data");
        add(parts, names(measured, each -> each.total().excludedMs() > 0), "had readings excluded");
        add(parts, names(measured, each -> !limited.contains(each.sensor().name())), "had no limits");
        add(parts, names(measured, each -> each.range().hasLimits()
                && each.range().terms().stream().anyMatch(term -> term.bounds().isEmpty())), "had no limits for a time");
        add(parts, names(devices, isOut), "had a battery or signal beyond its limit");
        return parts.stream().map(part -> part + ".").collect(Collectors.joining(" "));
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
        if (html.size() > MOST_NAMED) {
            return ReportText.count(html.size(), "sensor");
        }
        int last = html.size() - 1;
        return last == 0 ? html.get(0) : String.join(", ", html.subList(0, last)) + " and " + html.get(last);
    }
}
