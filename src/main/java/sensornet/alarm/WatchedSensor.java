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

    List<WatchedId> ids() {
        return ids;
    }

    /** Returns whether another of its ids had reported last. */
    boolean noteReportFrom(WatchedId id) {
        boolean takesTurn = speaker != null && speaker != id;
        speaker = id;
        return takesTurn;
    }

    /** Whether it should have two probes or more. One of them may be lost. */
    boolean isPair() {
        return ids.size() > 1 && ids.stream().filter(id -> id.isPaired() || id.pairing().state() == Pairing.State.LOST).count() > 1;
    }

    /** Those that count: not those of a probe that was given up, or that another one has replaced. */
    List<WatchedSeries> series() {
        if (ids.size() == 1 && !ids.get(0).pairing().isGivenUp()) {
            return ids.get(0).series();
        }
        return allSeries().filter(this::counts).toList();
    }

    Stream<WatchedSeries> allSeries() {
        return ids.stream().flatMap(id -> id.series().stream());
    }

    private boolean counts(WatchedSeries series) {
        if (series.owner.pairing().isMember()) {
            return !series.owner.hasGivenUp(series);
        }
        return allSeries().noneMatch(other -> replaces(other, series));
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

    /** Whether further values are due. Outside a pair they are not, once another id has given that quantity since. */
    boolean expects(WatchedSeries series) {
        if (series.owner.pairing().isMember()) {
            return counts(series);
        }
        return ids.size() == 1 || allSeries().noneMatch(other -> follows(other, series));
    }

    /** The series of its other ids that run beside that one, under the same rules. */
    Stream<WatchedSeries> otherProbes(WatchedSeries of) {
        return series().stream().filter(other -> other.owner != of.owner && other.rules() == of.rules() && other.isExpected());
    }

    /** A rule about its battery or its silence does not say that a fridge is cold. */
    boolean hasLimits() {
        return series().stream().anyMatch(series -> series.exists() && !ColumnMeaning.of(series.column).isHousekeeping()
                && !series.rules().limits().isEmpty());
    }

    Stream<Rule> rules() {
        return sets.stream().flatMap(RuleSet::all);
    }
}
