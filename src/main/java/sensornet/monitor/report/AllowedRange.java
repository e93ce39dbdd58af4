package sensornet.monitor.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import sensornet.domain.series.ValidityPeriod;
import sensornet.monitor.alarm.rule.Condition;
import sensornet.monitor.alarm.rule.DailyWindow;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.query.Selection.Span;
import sensornet.monitor.timeline.PastRules;
import sensornet.monitor.timeline.SensorTimeline;

/** The limits of one sensor quantity over a report period. A value beyond a limit is out of range regardless of the rule's delay. */
final class AllowedRange {
    private static final long MINUTE = 60_000;

    /** An upper or lower limit. {@code during} is the daily window in which it applies, or null if it always applies. */
    record Bound(double value, boolean isUpper, DailyWindow during) {
        static Stream<Bound> of(Rule rule) {
            return !(rule.condition() instanceof Condition.Limits limits) ? Stream.empty()
                    : Stream.of(new Bound(limits.low(), false, rule.during()), new Bound(limits.high(), true, rule.during()))
                            .filter(bound -> Double.isFinite(bound.value));
        }

        double excess(double reading) {
            double excess = isUpper ? reading - value : value - reading;
            // Use the alarms' rounding tolerance: 46 °F is stored as 7.78 °C, which must not exceed a limit of 46 °F.
            return excess > 0 && new Condition.Limits(value, value, value, value).isBad(reading) ? excess : 0;
        }
    }

    private record Limit(Rule rule, Bound bound, ValidityPeriod validity, Span column) {
        boolean isOnColumn(long time) {
            return time >= column.from() && time < column.to();
        }
    }

    /**
     * A part of the period during which the limits do not change.
     *
     * @param setAt when the limits were set; at or after {@code to} if the first rule's limits are applied retroactively
     */
    record Term(long from, long to, List<Bound> bounds, long setAt, String by) {
        boolean isBeforeFirstRule() {
            return setAt >= to;
        }
    }

    /** The terms, keyed by start time. Together they cover the report period. */
    private final NavigableMap<Long, Term> terms = new TreeMap<>();
    private final List<Breaches.InForce> inForce;
    /** The term found last, cached because the next lookup nearly always needs the same term. */
    private Term last;

    /** @param service the spans in which the sensor was in service; it has no readings outside them, so its limits do not change there */
    AllowedRange(List<PastRules.Limit> rules, List<Span> service, ReportPeriod period) {
        List<Limit> limits = rules.stream()
                .flatMap(each -> Bound.of(each.rule()).map(bound -> new Limit(each.rule(), bound, each.validity(), each.column())))
                .sorted(Comparator.comparingLong(limit -> limit.validity.from())).toList();
        List<Limit> first = initialLimits(limits);
        inForce = limits.stream().map(each -> new Breaches.InForce(each.rule,
                Math.max(each.column.from(), first.contains(each) ? Long.MIN_VALUE : each.validity.from()),
                Math.min(each.column.to(), each.validity.to()))).distinct().toList();
        long firstSet = first.isEmpty() ? Long.MIN_VALUE : first.get(0).validity.from();
        NavigableMap<Long, String> changes = new TreeMap<>();
        service.forEach(span -> changes.put(span.from(), ""));
        limits.forEach(limit -> List.of(limit.column.from(), limit.column.to()).forEach(time -> changes.put(time, "")));
        limits.forEach(limit -> changes.put(limit.validity.to(), limit.validity.endedBy()));
        limits.forEach(limit -> changes.put(limit.validity.from(), limit.validity.put().author()));
        Term term = new Term(period.from(), period.to(), List.of(), Long.MIN_VALUE, "");
        for (long at : changes.headMap(period.to()).keySet()) {
            if (service.stream().noneMatch(span -> at >= span.from() && at < span.to())) {
                continue;
            }
            long from = at == service.get(0).from() ? period.from() : Math.max(at, period.from());
            List<Bound> bounds = inOrder((at < firstSet ? first.stream() : limits.stream().filter(limit -> limit.validity.contains(at)))
                    .filter(limit -> limit.isOnColumn(at)).map(Limit::bound));
            if (at == firstSet || !bounds.equals(term.bounds)) {
                long setAt = bounds.isEmpty() ? at : Math.max(at, firstSet);
                // If this term has no duration, the next term overwrites it.
                terms.put(term.from, new Term(term.from, at, term.bounds, term.setAt, term.by));
                term = new Term(from, period.to(), bounds, setAt, changes.get(setAt));
            }
        }
        terms.put(term.from, term);
        last = term;
    }

    /** Returns the sensor's initial limits. Rules entered in quick succession, such as "above 8" and "below 2", count together. */
    private static List<Limit> initialLimits(List<Limit> byTime) {
        List<Limit> found = new ArrayList<>();
        for (Limit next : byTime) {
            ValidityPeriod first = byTime.get(0).validity;
            boolean isTogether = next.validity.equals(first)
                    || next.validity.from() < Math.min(first.to(), first.from() + SensorTimeline.AT_ONCE_MS);
            if (isTogether && found.stream().filter(known -> known.column.equals(next.column)).map(Limit::bound)
                    .noneMatch(known -> known.isUpper == next.bound.isUpper
                            && (known.during == null || next.bound.during == null || known.during.equals(next.bound.during)))) {
                found.add(next);
            }
        }
        return found;
    }

    private static List<Bound> inOrder(Stream<Bound> bounds) {
        return bounds.distinct().sorted(Comparator.comparing(Bound::isUpper).thenComparingDouble(Bound::value)).toList();
    }

    List<Breaches.InForce> rules() {
        return inForce;
    }

    List<Term> terms() {
        return List.copyOf(terms.values());
    }

    List<Term> terms(long from, long to) {
        return List.copyOf(terms.subMap(at(from).from, to).values());
    }

    boolean hasLimits() {
        return hasLimits(terms());
    }

    static boolean hasLimits(List<Term> some) {
        return some.stream().anyMatch(term -> !term.bounds.isEmpty());
    }

    /** Returns the term that contains the time. The first term also stands for the time before the report period. */
    Term at(long time) {
        if (time < last.from || time >= last.to) {
            last = terms.floorEntry(Math.max(time, terms.firstKey())).getValue();
        }
        return last;
    }

    /** How far the value is beyond the upper or the lower limits that apply at that time; 0 if it is within them. */
    double excess(double value, long time, boolean isUpper) {
        double excess = 0;
        for (Bound bound : at(time).bounds) {
            if (bound.isUpper == isUpper && bound.excess(value) > excess && (bound.during == null || bound.during.contains(time))) {
                excess = bound.excess(value);
            }
        }
        return excess;
    }

    /**
     * Returns the next time at which {@link #excess} may change for a value between {@code low} and {@code high}. Daily windows begin and
     * end on whole minutes.
     */
    long nextChange(double low, double high, long time) {
        Term term = at(time);
        for (Bound bound : term.bounds) {
            if (bound.during != null && (bound.excess(low) > 0 || bound.excess(high) > 0)) {
                return Math.min(term.to, time - Math.floorMod(time, MINUTE) + MINUTE);
            }
        }
        return term.to;
    }
}
