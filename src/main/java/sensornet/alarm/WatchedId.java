package sensornet.alarm;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import sensornet.internal.quantity.ColumnMeaning;
import sensornet.internal.quantity.WatchedColumns;
import sensornet.internal.series.Rhythm;
import sensornet.internal.series.SilenceLimit;

/** One id of a watched sensor. Each has timers of its own, so that a cold probe cannot cancel a warm one of the same name. */
final class WatchedId {
    /** An id that has reported so often after another one of its name runs beside it, and has not just replaced it. */
    private static final int TURNS_OF_A_TWIN = 3;
    private static final int MOST_TRACKS = 64;

    final String id;
    final Arrivals arrivals;
    final RepeatedRows repeats = new RepeatedRows();
    final List<Track> tracks = new ArrayList<>(1);
    WatchedSensor sensor;
    /** The number of the last reading taken, so that one which was read from the files does not count again. */
    long sequence;
    /** When it was last heard, with whatever quantity, in steady time. */
    long heard = Now.LONG_AGO;
    int turns;
    /** Whether it has given more than the state of its battery and radio. Known only while a watched column is lacking. */
    boolean measures;
    /** The steady time of its newest reading when it was found in the files, and when a new name last gave it another rule. */
    long foundAfter = Now.LONG_AGO;
    long renamedAfter = Now.LONG_AGO;
    /** Null if the logbook has none. */
    Stamped<SensorMemo> memo;

    WatchedId(String id, Arrivals arrivals) {
        this.id = id;
        this.arrivals = arrivals;
    }

    void recall(Stamped<SensorMemo> known) {
        if (known != null && known != memo && (known.value().isTwin() || remembered().isTwin())) {
            turns = known.value().isTwin() ? TURNS_OF_A_TWIN : 0;
        }
        memo = known;
    }

    SensorMemo remembered() {
        return memo == null ? SensorMemo.NONE : memo.value();
    }

    /** Readings up to this steady time were not watched when they came, or were judged by a release that told no late excursions. */
    long watchedAfter(Now now) {
        return Math.max(renamedAfter, memo == null ? foundAfter : memo.at(now) - memo.value().watchedMs());
    }

    /** Empty if it is not known. It is never guessed, since a host that is gone excuses the silence of its sensors. */
    String host() {
        return arrivals.origin.isEmpty() ? remembered().host() : arrivals.host();
    }

    long uploadMs() {
        return arrivals.uploadMs(remembered().uploadMs());
    }

    SilenceLimit silence(Rhythm rhythm) {
        return rhythm.limit(uploadMs(), uploadMs() > 0 ? 0 : arrivals.firstBatchMs());
    }

    boolean isTwin() {
        return turns >= TURNS_OF_A_TWIN && sensor.ids.size() > 1;
    }

    String name() {
        return isTwin() ? sensor.name + " (" + id + ")" : sensor.name;
    }

    /** Whether a column without any value is a broken probe, and not one that this kind of sensor does not have. */
    boolean owes(Track track) {
        return remembered().columns().contains(track.column) || !measures && !ColumnMeaning.of(track.column).isHousekeeping();
    }

    /** Beside a battery, a voltage is that battery's, as Zigbee devices send it. */
    static boolean measures(Collection<String> columns) {
        boolean hasBattery = columns.stream().anyMatch(column -> ColumnMeaning.of(column).isBattery());
        return columns.stream().map(ColumnMeaning::of)
                .anyMatch(meaning -> !meaning.isHousekeeping() && !(hasBattery && meaning.label().equals("voltage")));
    }

    /** Which of an id's columns a rule about that quantity watches. */
    static List<String> watched(String id, String quantity, Set<String> columns, SensorNames names) {
        return Stream.concat(WatchedColumns.of(quantity, columns).stream(), names.rivals(id, quantity).stream()).distinct().toList();
    }

    /** Gives each set of rules a track for each column that it watches, now that the sensor is known to have these. */
    void cover(Collection<String> more, SensorNames names) {
        Set<String> columns = new TreeSet<>(more);
        columns.addAll(givenColumns());
        measures |= measures(columns);
        List<Track> before = List.copyOf(tracks);
        tracks.clear();
        for (RuleSet set : sensor.sets) {
            List<String> watched = watched(id, set.quantity(), columns, names);
            for (String column : watched.isEmpty() ? List.of(set.quantity()) : watched.subList(0, Math.min(MOST_TRACKS, watched.size()))) {
                Track track = before.stream().filter(known -> known.column.equals(column) && known.rules.quantity().equals(set.quantity()))
                        .findAny().orElseGet(() -> new Track(this, column, set));
                track.rules = set;
                tracks.add(track);
            }
        }
    }

    /** Whether each set of rules has found its own column, so that no reading can change the tracks. */
    boolean isCovered() {
        for (Track track : tracks) {
            if (track.newest == null || !track.column.equals(track.rules.quantity())) {
                return false;
            }
        }
        return true;
    }

    /** The watched columns in which it has ever given a value. */
    Set<String> givenColumns() {
        Set<String> columns = new TreeSet<>(remembered().columns());
        tracks.stream().filter(track -> track.newest != null && !track.column.isEmpty()).forEach(track -> columns.add(track.column));
        return columns;
    }
}
