package sensornet.alarm;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import sensornet.internal.quantity.ColumnMeaning;

/** A sensor that at least one rule names, with all its ids. */
final class WatchedSensor {
    final String name;
    /** One for each quantity. */
    final List<RuleSet> sets;
    /** In steady time. Readings from before may have had other rules. */
    final long rulesSince;
    private final List<WatchedId> ids = new ArrayList<>(1);
    /** The id that reported last; null until one has. */
    private WatchedId speaker;

    WatchedSensor(String name, List<RuleSet> sets, long rulesSince) {
        this.name = name;
        this.sets = sets;
        this.rulesSince = rulesSince;
    }

    void add(WatchedId id) {
        ids.add(id);
    }

    int idCount() {
        return ids.size();
    }

    /** Returns whether another of its ids had reported last. */
    boolean noteReportFrom(WatchedId id) {
        boolean takesTurn = speaker != null && speaker != id;
        speaker = id;
        return takesTurn;
    }

    /** It has lost one of two live probes, and its owner knows it. */
    void retireTwin() {
        ids.forEach(WatchedId::ceaseToBeTwin);
    }

    /** Those that count: not those of an id that another one has replaced. */
    List<WatchedSeries> series() {
        if (ids.size() == 1) {
            return ids.get(0).series();
        }
        List<WatchedSeries> all = ids.stream().flatMap(id -> id.series().stream()).toList();
        return all.stream().filter(series -> series.owner.isTwin() || all.stream().noneMatch(other -> replaces(other, series))).toList();
    }

    private static boolean replaces(WatchedSeries next, WatchedSeries series) {
        return follows(next, series) && (series.newest() == null
                || next.newest().heard() - series.newest().heard() > (series.silence().isKnown() ? series : next).silence().missedMs());
    }

    private static boolean follows(WatchedSeries next, WatchedSeries series) {
        if (next.owner == series.owner || next.rules() != series.rules() || next.newest() == null) {
            return false;
        }
        return series.newest() == null || next.newest().heard() > series.newest().heard();
    }

    /** Whether another id has given that quantity since. */
    boolean continues(WatchedSeries series) {
        return ids.size() > 1 && ids.stream().flatMap(id -> id.series().stream()).anyMatch(other -> follows(other, series));
    }

    /** The series of its other ids that run beside that one, under the same rules. */
    Stream<WatchedSeries> otherProbes(WatchedSeries of) {
        return series().stream().filter(other -> other.owner != of.owner && other.rules() == of.rules() && other.isExpected());
    }

    /** A rule about its battery or its silence does not say that a fridge is cold. */
    boolean hasLimits() {
        return series().stream().anyMatch(series -> series.exists() && !ColumnMeaning.of(series.column).isHousekeeping()
                && series.rules().onValues().stream().anyMatch(rule -> rule.condition() instanceof Condition.Limits));
    }

    Stream<Rule> rules() {
        return sets.stream().flatMap(RuleSet::all);
    }
}
