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
    final List<WatchedId> ids = new ArrayList<>(1);
    /** The id that reported last; null until one has. */
    WatchedId speaker;

    WatchedSensor(String name, List<RuleSet> sets) {
        this.name = name;
        this.sets = sets;
    }

    /** Those that count: not those of an id that another one has replaced. */
    List<Track> tracks() {
        if (ids.size() == 1) {
            return ids.get(0).tracks;
        }
        List<Track> all = ids.stream().flatMap(id -> id.tracks.stream()).toList();
        return all.stream().filter(track -> track.owner.isTwin() || all.stream().noneMatch(other -> replaces(other, track))).toList();
    }

    private static boolean replaces(Track next, Track track) {
        return follows(next, track) && (track.newest == null
                || next.newest.heard() - track.newest.heard() > (track.silence().isKnown() ? track : next).silence().missedMs());
    }

    private static boolean follows(Track next, Track track) {
        return next.owner != track.owner && next.rules == track.rules && next.newest != null
                && (track.newest == null || next.newest.heard() > track.newest.heard());
    }

    /** Whether another id has given that quantity since. */
    boolean continues(Track track) {
        return ids.size() > 1 && ids.stream().flatMap(id -> id.tracks.stream()).anyMatch(other -> follows(other, track));
    }

    /** A rule about its battery or its silence does not say that a fridge is cold. */
    boolean hasLimits() {
        return tracks().stream().anyMatch(track -> (track.lastSign() != null || track.isImportedOnly)
                && !ColumnMeaning.of(track.column).isHousekeeping()
                && track.rules.onValues().stream().anyMatch(rule -> rule.condition() instanceof Condition.Limits));
    }

    Stream<Rule> rules() {
        return sets.stream().flatMap(RuleSet::all);
    }
}
