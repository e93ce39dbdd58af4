package sensornet.report;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import sensornet.base.text.DurationText;
import sensornet.export.table.QuantityTitle;
import sensornet.internal.quantity.ColumnMeaning;
import sensornet.internal.quantity.TemperatureScale;
import sensornet.internal.quantity.ValueKind;
import sensornet.internal.series.Figures;

/** Writes the figures of one quantity for people: by its kind, and in their scale. Plain text. */
record QuantityText(QuantitySummary summary, TemperatureScale scale) {
    private static final double TINY = 0.01;

    /** Such as "temperature (°F)". */
    String title() {
        return parts().with("");
    }

    private QuantityTitle parts() {
        ColumnMeaning meaning = summary.meaning();
        // "Mains power: on" would read as the state itself.
        boolean isOnlyAState = meaning.states().isPresent() && meaning.topic().isEmpty();
        return new QuantityTitle(isOnlyAState ? "state" : meaning.label(), meaning.symbol(scale));
    }

    double shown(double recorded) {
        return summary.meaning().shown(recorded, scale);
    }

    /** As on the page, by the largest value, so that a column has the same. Values that would all be 0 then keep their digits. */
    private int decimals() {
        double size = Math.max(Math.abs(shown(summary.total().min())), Math.abs(shown(summary.total().max())));
        return size < TINY ? recordedDecimals() : Math.min(recordedDecimals(), summary.meaning().decimals(size, scale));
    }

    /** A second decimal of °F would only show how the reading was rounded to °C. */
    private int recordedDecimals() {
        return scale == TemperatureScale.F && summary.meaning().isCelsius() ? Math.max(1, summary.decimals() - 1) : summary.decimals();
    }

    /** A value that is just beyond a limit gets the digits that show it: a peak of 8.0 under a limit of 8 would look like a mistake. */
    String number(double recorded) {
        return ReportText.fixed(shown(recorded), IntStream.range(decimals(), recordedDecimals())
                .filter(digits -> !hidesExcess(recorded, digits)).findFirst().orElse(recordedDecimals()));
    }

    private boolean hidesExcess(double recorded, int digits) {
        return summary.range().terms().stream().flatMap(term -> term.bounds().stream()).anyMatch(bound -> bound.excess(recorded) > 0
                && ReportText.fixed(shown(recorded), digits).equals(ReportText.fixed(shown(bound.value()), digits)));
    }

    /** With its unit, or the word of a state. */
    String value(double recorded) {
        return Double.isNaN(recorded) ? ReportText.NONE
                : summary.states().word(recorded).filter(word -> isState()).orElseGet(() -> parts().amount(number(recorded)));
    }

    private boolean isState() {
        return summary.kind() == ValueKind.STATE;
    }

    String timeMean(Figures figures) {
        return ReportText.fixed(shown(figures.timeMean()), Math.max(2, decimals() + 1));
    }

    String kinetic() {
        return ReportText.fixed(shown(summary.total().meanKineticTemperature()), 2);
    }

    /** What a counter or a state came to in the period. */
    String result() {
        Figures total = summary.total();
        if (total.countedMs() == 0) {
            return ReportText.NONE;
        }
        if (!isState()) {
            return "amount: " + value(total.amount());
        }
        if (summary.countedState().equals("on")) {
            // A pump rests while it is off, and mains power while it is on, so neither state is the one to count.
            return "on for " + DurationText.words(total.openMs()) + ", off for " + DurationText.words(total.countedMs() - total.openMs());
        }
        return summary.countedState() + " " + ReportText.count(total.openings(), "time") + ", for " + ReportText.minutes(total.openMs())
                + " min";
    }

    /** Such as "at most -15 °C", or "must be closed". */
    String limit(AllowedRange.Bound bound) {
        String when = bound.during() == null ? "" : " during " + bound.during();
        boolean forbidsZero = bound.excess(0) > 0;
        boolean forbidsOne = bound.excess(1) > 0;
        if (isState() && forbidsZero != forbidsOne) {
            return "must be " + value(bound.isUpper() ? 0 : 1) + when;
        }
        return (bound.isUpper() ? "at most " : "at least ") + summary.meaning().amount(bound.value(), scale) + when;
    }

    /** In their order; empty if none of the terms has limits. */
    String limits(List<AllowedRange.Term> terms) {
        return !AllowedRange.hasLimits(terms) ? "" : IntStream.range(0, terms.size())
                .filter(i -> i == 0 || !terms.get(i).bounds().equals(terms.get(i - 1).bounds()))
                .mapToObj(i -> limits(terms.get(i))).collect(Collectors.joining("; then "));
    }

    String limits(AllowedRange.Term term) {
        return term.bounds().isEmpty() ? "none" : term.bounds().stream().map(this::limit).collect(Collectors.joining(", "));
    }
}
