package sensornet.monitor.report;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import sensornet.base.text.DurationText;
import sensornet.domain.quantity.ColumnMeaning;
import sensornet.domain.quantity.TemperatureScale;
import sensornet.domain.quantity.ValueKind;
import sensornet.domain.series.Figures;
import sensornet.monitor.export.QuantityTitle;

/** Formats one quantity's statistics as plain text, according to its kind and the user's temperature scale. */
record QuantityText(QuantitySummary summary, TemperatureScale scale) {
    private static final double TINY = 0.01;

    /** Returns the quantity's label and unit, such as "temperature (°F)". */
    String title() {
        return parts().with("");
    }

    private QuantityTitle parts() {
        ColumnMeaning meaning = summary.meaning();
        // Use "state" in place of a label such as "on", because "Mains power: on" would read as the current value.
        boolean isOnlyAState = meaning.states().isPresent() && meaning.topic().isEmpty();
        return new QuantityTitle(isOnlyAState ? "state" : meaning.label(), meaning.symbol(scale));
    }

    double shown(double recorded) {
        return summary.meaning().shown(recorded, scale);
    }

    /**
     * Returns the decimal places for a whole column, chosen as on the dashboard for the largest magnitude. Tiny values, which would all
     * round to 0, keep their recorded precision.
     */
    private int decimals() {
        double size = Math.max(Math.abs(shown(summary.total().min())), Math.abs(shown(summary.total().max())));
        return size < TINY ? recordedDecimals() : Math.min(recordedDecimals(), summary.meaning().decimals(size, scale));
    }

    /** Returns the readings' decimal places. In °F it is one fewer (at least 1), as the last digit only reflects rounding to °C. */
    private int recordedDecimals() {
        return scale == TemperatureScale.F && summary.meaning().isCelsius() ? Math.max(1, summary.decimals() - 1) : summary.decimals();
    }

    /** Formats a value, with extra decimals if it is just beyond a limit: a peak of "8.0" for a limit of 8 would look like a mistake. */
    String number(double recorded) {
        return ReportText.fixed(shown(recorded), IntStream.range(decimals(), recordedDecimals())
                .filter(digits -> !hidesExcess(recorded, digits)).findFirst().orElse(recordedDecimals()));
    }

    private boolean hidesExcess(double recorded, int digits) {
        return summary.range().terms().stream().flatMap(term -> term.bounds().stream()).anyMatch(bound -> bound.excess(recorded) > 0
                && ReportText.fixed(shown(recorded), digits).equals(ReportText.fixed(shown(bound.value()), digits)));
    }

    /** Formats a value with its unit, or as a word such as "open" if the quantity is a state. */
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

    /** Summarizes a counter or a state over the period, such as "open 3 times, for 12 min". */
    String result() {
        Figures total = summary.total();
        if (total.countedMs() == 0) {
            return ReportText.NONE;
        }
        if (!isState()) {
            return "amount: " + value(total.amount());
        }
        if (summary.countedState().equals("on")) {
            // Report both durations, because either state can be the normal one: off for a pump, on for mains power.
            return "on for " + DurationText.words(total.openMs()) + ", off for " + DurationText.words(total.countedMs() - total.openMs());
        }
        return summary.countedState() + " " + ReportText.count(total.openings(), "time") + ", for " + ReportText.minutes(total.openMs())
                + " min";
    }

    /** Describes a limit, such as "at most -15 °C" or "must be closed". */
    String limit(AllowedRange.Bound bound) {
        String when = bound.during() == null ? "" : " during " + bound.during();
        boolean forbidsZero = bound.excess(0) > 0;
        boolean forbidsOne = bound.excess(1) > 0;
        if (isState() && forbidsZero != forbidsOne) {
            return "must be " + value(bound.isUpper() ? 0 : 1) + when;
        }
        return (bound.isUpper() ? "at most " : "at least ") + summary.meaning().amount(bound.value(), scale) + when;
    }

    /** Describes the terms' successive limits, or returns an empty string if no term has limits. */
    String limits(List<AllowedRange.Term> terms) {
        return !AllowedRange.hasLimits(terms) ? "" : IntStream.range(0, terms.size())
                .filter(i -> i == 0 || !terms.get(i).bounds().equals(terms.get(i - 1).bounds()))
                .mapToObj(i -> limits(terms.get(i))).collect(Collectors.joining("; then "));
    }

    String limits(AllowedRange.Term term) {
        return term.bounds().isEmpty() ? "none" : term.bounds().stream().map(this::limit).collect(Collectors.joining(", "));
    }
}
