package sensornet.monitor.alarm;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sensornet.base.text.DurationText;
import sensornet.domain.quantity.ColumnMeaning;
import sensornet.domain.quantity.TemperatureScale;
import sensornet.domain.series.Episode;
import sensornet.domain.series.Stint;
import sensornet.feed.CommittedReading;
import sensornet.monitor.alarm.judge.Judge;
import sensornet.monitor.alarm.judge.Sample;
import sensornet.monitor.alarm.rule.Condition;
import sensornet.monitor.alarm.rule.Lookback;
import sensornet.monitor.alarm.rule.Now;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleSuggestion;
import sensornet.monitor.alarm.rule.Selector;
import sensornet.monitor.alarm.rule.Spans;

/**
 * Suggests a rule from the last month of one sensor's temperatures. The limit keeps a margin outside the usual range, and the delay
 * outlasts the usual peaks. Without these margins, the rule would raise an alarm on the first slightly unusual day.
 */
final class LimitSearch {
    private static final long PAST_MS = 30 * Spans.DAY;
    /** The minimum history for a suggestion. A shorter one misses the defrost cycles and door openings of a usual day. */
    private static final long MIN_HISTORY_MS = 2 * Spans.DAY - Spans.HOUR;
    private static final int MIN_SLOTS = 48;
    /** The minimum history for a reliable suggestion. A shorter one may miss a weekend, a delivery or a rare defrost. */
    private static final long TRUSTED_MS = 7 * Spans.DAY - Spans.HOUR;
    /** A gap between readings adds at most this much to the length of the history. */
    private static final long GAP_MS = 6 * Spans.HOUR;
    private static final List<Long> DELAYS_MIN = List.of(30L, 45L, 60L, 90L, 120L);
    /** A usual peak may last only this fraction of the delay, because the next peak may be longer. */
    private static final double PEAK_SHARE = 0.75;
    /** The longest excursion, in minutes, that counts as a usual peak. No suggested delay would safely outlast a longer one. */
    private static final long LONGEST_PEAK_MIN = 90;
    /** Minutes added to the minimum delay if the history is short and may lack a defrost, which can last over an hour. */
    private static final long UNSEEN_PEAK_MIN = 30;
    private static final long MAX_DEGREES = 1_000_000;

    /** A sensor's location, guessed from its median. A fridge allows only a small margin, while a room drifts with the weather. */
    private enum Place {
        DEEP_FREEZER(-50, 8, 60), FREEZER(-5, 3, 60), FRIDGE(10, 2, 30), ROOM(34, 5, 30), INCUBATOR(Double.POSITIVE_INFINITY, 2, 30);

        final double belowC;
        final double marginC;
        final long baseDelayMin;

        Place(double belowC, double marginC, long baseDelayMin) {
            this.belowC = belowC;
            this.marginC = marginC;
            this.baseDelayMin = baseDelayMin;
        }
    }

    /** One minute of readings, aggregated to bound memory. Its worst value stands for the whole minute, which errs towards wider limits. */
    private record Slot(long from, long to, double min, double max, double last) {
    }

    private final List<List<Slot>> series = new ArrayList<>();
    private final ColumnMeaning meaning = ColumnMeaning.of(Rule.TEMPERATURE);
    private final String id;
    private final String name;
    private final TemperatureScale scale;

    LimitSearch(List<String> ids, TemperatureScale scale, Lookback lookback, Now now) {
        this.id = ids.getLast();
        this.name = lookback.names().name(id);
        this.scale = scale;
        long end = Math.min(now.wall(), ids.stream().flatMap(each -> lookback.recentRows(each, 1, now).stream())
                .mapToLong(CommittedReading::millis).reduce(0, Math::max));
        for (Stint each : lookback.names().stints(id)) {
            for (String column : lookback.monitoredColumns(each.id(), Rule.TEMPERATURE,
                    lookback.columns(each.id(), Lookback.depth(1), now))) {
                List<Slot> slots = new ArrayList<>();
                lookback.inTimeOrder(each.id(), Math.max(each.from(), end - PAST_MS), Math.min(each.to(), end + 1), row -> {
                    add(slots, row.millis(), meaning.shown(lookback.value(row, Rule.TEMPERATURE, column), scale));
                    return true;
                });
                series.add(slots);
            }
        }
    }

    private static void add(List<Slot> slots, long time, double value) {
        Slot last = slots.isEmpty() ? null : slots.getLast();
        if (Double.isNaN(value) || Math.abs(value) > MAX_DEGREES) {
            return;
        }
        if (last == null || time - last.from() >= Spans.MINUTE) {
            slots.add(new Slot(time, time, value, value, value));
        } else {
            slots.set(slots.size() - 1, new Slot(last.from(), time, Math.min(last.min(), value), Math.max(last.max(), value), value));
        }
    }

    RuleSuggestion suggest() {
        List<Slot> all = series.stream().flatMap(List::stream).toList();
        if (all.isEmpty()) {
            return new RuleSuggestion(id, name, null, name + " has no temperature readings: add its rule manually.");
        }
        long[] times = all.stream().mapToLong(Slot::from).sorted().toArray();
        if (times[times.length - 1] - times[0] < MIN_HISTORY_MS || all.size() < MIN_SLOTS) {
            return new RuleSuggestion(id, name, null, name + " has too little history: a suggestion needs 2 days and " + MIN_SLOTS
                    + " readings. Try again later, or import a file from its data logger.");
        }
        return propose(IntStream.range(1, times.length).mapToLong(i -> Math.min(GAP_MS, times[i] - times[i - 1])).sum(),
                (long) Math.floor(all.stream().mapToDouble(Slot::min).min().orElseThrow()),
                (long) Math.ceil(all.stream().mapToDouble(Slot::max).max().orElseThrow()));
    }

    private RuleSuggestion propose(long historyMs, long min, long max) {
        // Use a single probe, because two may sit in different places. Use quartiles, because defrosts, doors and a thaw barely move them.
        double[] sorted = Collections.max(series, Comparator.comparingInt(List::size)).stream().mapToDouble(Slot::last).sorted().toArray();
        double lower = sorted[sorted.length / 4];
        double upper = sorted[sorted.length * 3 / 4];
        Place place = Stream.of(Place.values()).filter(each -> sorted[sorted.length / 2] < meaning.shown(each.belowC, scale))
                .findFirst().orElseThrow();
        // Leave about one long excursion a week out of the usual range, because it may have been an appliance failure. Limits wide enough
        // to include that failure would miss the next one.
        long incidents = place == Place.ROOM ? 0 : 1 + historyMs / TRUSTED_MS;
        long top = smallest((long) Math.ceil(upper), max, high -> excursions(min, high, LONGEST_PEAK_MIN) <= incidents);
        long bottom = -smallest((long) -Math.floor(lower), -min, negated -> excursions(-negated, max, LONGEST_PEAK_MIN) <= incidents);
        long freezing = Math.round(meaning.shown(0, scale));
        long margin = Math.round(Math.max(meaning.shown(place.marginC, scale) - freezing, upper - lower));
        long high = top + margin;
        // If the usual range is not below freezing, add a lower limit to protect the contents from freezing.
        boolean hasLow = bottom >= freezing;
        long low = hasLow ? Math.max(freezing, bottom - margin) : min;
        boolean isTrusted = historyMs >= TRUSTED_MS;
        long minDelay = place.baseDelayMin + (isTrusted ? 0 : UNSEEN_PEAK_MIN);
        long lasting = excursions(low, high, LONGEST_PEAK_MIN);
        long delay = DELAYS_MIN.stream().filter(each -> each >= minDelay && excursions(low, high, (long) (each * PEAK_SHARE)) <= lasting)
                .findFirst().orElse(Collections.max(DELAYS_MIN));
        String unit = scale == TemperatureScale.F ? "F" : "";
        String limits = (hasLow ? "outside " + low + unit + ".." : "above ") + high + unit;
        return new RuleSuggestion(id, name, new Selector(name.contains("*") ? id : name) + " " + limits + " for " + delay + "m",
                name + " was between " + min + " and " + max + " " + meaning.symbol(scale) + " for " + DurationText.words(historyMs)
                        + (excursions(low, high, delay) == 0 ? ", and this rule would not have raised an alarm."
                                : ". This rule would have raised an alarm, because some readings look abnormal: peer alarm try shows when.")
                        + (isTrusted ? "" : " That history is too short to trust: try again with a week of readings."));
    }

    /** Binary-searches the inclusive range for the smallest number that passes the test. The upper bound is assumed to pass. */
    private static long smallest(long from, long to, LongPredicate holds) {
        long low = from;
        long high = to;
        while (low < high) {
            long middle = Math.floorDiv(low + high, 2);
            if (holds.test(middle)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return high;
    }

    /** Returns how many alarms a rule with these limits and this delay would have raised over the history. */
    private long excursions(double low, double high, long delayMin) {
        Condition.Limits limits = new Condition.Limits(low, high, low, high);
        Rule rule = new Rule("", new Selector(id), Rule.TEMPERATURE, limits, delayMin * Spans.MINUTE, null, null);
        List<Episode> found = new ArrayList<>();
        for (List<Slot> slots : series) {
            Judge judge = new Judge(rule, Now.SAME, found::add);
            for (Slot slot : slots) {
                judge.take(Sample.at(slot.from(), limits.worse(slot.min(), slot.max())), Long.MAX_VALUE);
                if (slot.to() != slot.from()) {
                    judge.take(Sample.at(slot.to(), slot.last()), Long.MAX_VALUE);
                }
            }
            judge.finish(0, Long.MAX_VALUE, Long.MAX_VALUE);
        }
        return found.size();
    }
}
