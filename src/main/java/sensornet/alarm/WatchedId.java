package sensornet.alarm;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import sensornet.feed.Arrival;
import sensornet.feed.CommittedReading;
import sensornet.feed.SensorClock;
import sensornet.internal.quantity.ColumnMeaning;
import sensornet.internal.series.IntervalEstimator;
import sensornet.internal.series.SilenceLimit;

/**
 * One probe of a watched sensor, known by the id in its rows. Several ids can have one name, as two probes in one freezer do. Each has
 * timers of its own, so that the good values of one do not reset the delay of the other.
 */
final class WatchedId {
    /** An id that has reported so often after another one of its name runs beside it, and has not just replaced it. */
    private static final int TURNS_OF_A_TWIN = 3;
    private static final int MOST_SERIES = 64;

    final String id;
    final Arrivals arrivals;
    private final Lookback lookback;
    private final SeriesJudges.Count allJudges;
    private final RepeatedRows repeats = new RepeatedRows();
    private List<WatchedSeries> series = List.of();
    private WatchedSensor sensor;
    private long sequence;
    private long heard = Now.LONG_AGO;
    private int turns;
    /** Whether it has given more than the state of its battery and radio. Known only while a watched column is lacking. */
    private boolean measures;
    /** The steady time of its newest reading when it was found in the files, and when a new name last gave it another rule. */
    private long foundAfter = Now.LONG_AGO;
    private long renamedAfter = Now.LONG_AGO;
    /** Null if the logbook has none. */
    private LogbookEntry<SensorMetadata> metadata;

    WatchedId(String id, Arrivals arrivals, Lookback lookback, SeriesJudges.Count allJudges) {
        this.id = id;
        this.arrivals = arrivals;
        this.lookback = lookback;
        this.allJudges = allJudges;
    }

    void join(WatchedSensor next) {
        sensor = next;
        next.add(this);
    }

    /** After a change of rules or names. {@code was} is its sensor until then; null if it was not watched. */
    void noteWatched(WatchedSensor was, boolean hasRuleByNewName) {
        if (was == null) {
            foundAfter = heard;
        } else if (lookback.names().ids(id).size() < was.ids().size()) {
            turns = 0;
        }
        renamedAfter = hasRuleByNewName ? heard : renamedAfter;
    }

    WatchedSensor sensor() {
        return sensor;
    }

    List<WatchedSeries> series() {
        return series;
    }

    /** The number of the last reading taken, so that one which was read from the files does not count again. */
    long sequence() {
        return sequence;
    }

    /** A merge gives the readings after that number new ones. */
    void rewindTo(long last) {
        sequence = Math.min(sequence, last);
    }

    /** When it was last heard, with whatever quantity, in steady time. */
    long heard() {
        return heard;
    }

    boolean wasHeard() {
        return heard != Now.LONG_AGO;
    }

    boolean isRepeating() {
        return repeats.isRepeating();
    }

    /** NaN if the reading lacks it. */
    double value(CommittedReading reading, WatchedSeries of) {
        return lookback.value(reading, of.rules().quantity(), of.column);
    }

    /** Gives one of its series these measured rows from the files, as having arrived at that steady time. */
    void recall(WatchedSeries own, List<CommittedReading> rows, long arrived, Now now) {
        for (CommittedReading row : rows) {
            long wall = Math.min(now.wall(), arrivals.toWall(row.millis()));
            sequence = Math.max(sequence, row.sequence());
            heard = Math.max(heard, now.toSteady(wall));
            own.recall(new Sample(row.sequence(), row.millis(), value(row, own), now.toSteady(wall), arrived,
                    now.wall() - wall <= SensorClock.PUNCTUAL_MS), now);
        }
        if (!rows.isEmpty()) {
            repeats.take(rows.get(rows.size() - 1), rows.get(rows.size() - 1).millis());
        } else if (hasMetadata()) { // its rows have expired, or lie behind an import
            own.recall(new Sample(0, metadata.event().timeMs(), Double.NaN, now.steady(), arrived, false), now);
        }
    }

    /** On the sensor's clock, if the reading says it. */
    static long time(long millis, Arrival arrival) {
        return millis == CommittedReading.NO_TIME ? arrival.heard() : millis;
    }

    /** See {@link WatchList#take}. */
    long take(CommittedReading reading, Arrival arrival, boolean isCatchingUp, Now now) {
        long millis = reading.millis();
        long time = time(millis, arrival);
        arrivals.take(reading.origin(), time, arrival, isCatchingUp && hasMetadata(), now);
        boolean followsSkip = reading.origin().isEmpty();
        long measured = now.toSteady(arrival.heard());
        // After a flood the feed hands over a present value that it had skipped.
        boolean wasSkipped = followsSkip && arrival.isPresent() && isNewerThanAll(millis, measured);
        if (reading.sequence() <= sequence && !wasSkipped) {
            return Now.NEVER;
        }
        int turnsBefore = turns;
        if (arrival.isPresent()) {
            repeats.take(reading, millis);
            if (repeats.isRepeating() && !followsSkip) {
                return Now.NEVER;
            }
            noteHeard(measured);
        }
        if (!isCovered()) {
            cover(lookback.names().quantities(reading));
        }
        sequence = Math.max(sequence, reading.sequence());
        long next = turns == turnsBefore ? Now.NEVER : now.steady(); // it may join a pair
        for (WatchedSeries own : series) {
            Sample sample = new Sample(reading.sequence(), time, value(reading, own), measured, now.steady(),
                    arrival.kind() == Arrival.Kind.LIVE);
            next = Math.min(next, own.take(sample, arrival.isPresent(), followsSkip, isCatchingUp && foundAfter != Now.LONG_AGO, now));
        }
        return next;
    }

    private boolean isNewerThanAll(long millis, long measured) {
        return measured > heard && series.stream().allMatch(own -> own.newest() == null || millis > own.newest().time());
    }

    private void noteHeard(long time) {
        heard = time;
        boolean takesTurn = sensor.noteReportFrom(this);
        if (takesTurn && !pairing().isMember() && !hasTakenTurns()) {
            turns++;
        }
    }

    void recall(LogbookEntry<SensorMetadata> known) {
        metadata = known;
        turns = pairing().isMember() ? 0 : turns;
    }

    boolean hasMetadata() {
        return metadata != null;
    }

    private SensorMetadata remembered() {
        return hasMetadata() ? metadata.value() : SensorMetadata.NONE;
    }

    SensorMetadata newMetadata(Pairing pairing, Now now) {
        return new SensorMetadata(host(), arrivals.uploadMs(remembered().uploadMs()), givenColumns(), pairing,
                now.steady() - watchedAfter(now));
    }

    boolean isMetadataOutdated(Predicate<String> isInService, Now now) {
        return metadata.value().isOutdatedBy(newMetadata(pairing(), now), now.steady() - metadata.seen(), isInService)
                || renamedAfter > metadata.seen() - metadata.value().watchedMs();
    }

    /** Readings up to this steady time were not watched when they came, or were judged by a release that told no late excursions. */
    long watchedAfter(Now now) {
        return Math.max(renamedAfter, hasMetadata() ? metadata.at(now) - metadata.value().watchedMs() : foundAfter);
    }

    /** Empty if it is not known. It is never guessed, since a host that is gone excuses the silence of its sensors. */
    String host() {
        return arrivals.host(remembered().host());
    }

    SilenceLimit silence(IntervalEstimator estimator) {
        return arrivals.silence(estimator, remembered().uploadMs());
    }

    Pairing pairing() {
        return remembered().pairing();
    }

    boolean isPaired() {
        return pairing().state() == Pairing.State.PAIRED;
    }

    ProbeRole role(Now now) {
        List<WatchedSeries> counting = sensor.series();
        boolean isOutlived = series.stream().noneMatch(own -> own.exists() && counting.contains(own));
        return pairing().role(series.stream().anyMatch(own -> own.isQuiet(now)), isOutlived);
    }

    /** Whether the probe was given up, and that series of it has had no value since. */
    boolean hasGivenUp(WatchedSeries own) {
        return pairing().isGivenUp() && hasNoValueSinceGivenUp(own);
    }

    /** Whether the probe is awaited with its host, and that series has had no value since the probe was given up. */
    boolean isExpectedAgain(WatchedSeries own) {
        return isPaired() && pairing().lastTime() != 0 && hasNoValueSinceGivenUp(own);
    }

    private boolean hasNoValueSinceGivenUp(WatchedSeries own) {
        return own.newest() == null || metadata.compare(own.newest(), new Alarm.Mark(pairing().lastTime(), Long.MAX_VALUE)) <= 0;
    }

    /** The steady time at which it was given up, or replaced in a pair; else {@link Now#LONG_AGO}. */
    long leftPairAt(Now now) {
        boolean isReplaced = hasMetadata() && !isPaired() && sensor.isPair();
        return pairing().isGivenUp() || isReplaced ? metadata.at(now) : Now.LONG_AGO;
    }

    boolean hasTakenTurns() {
        return turns >= TURNS_OF_A_TWIN;
    }

    boolean isAlive(Now now) {
        return series.stream().anyMatch(own -> own.isAlive(now));
    }

    /** Whether it has reported since any name or rule last changed. */
    boolean isHeardSinceNaming() {
        return heard >= sensor.rulesSince;
    }

    /** Whether it gives every watched quantity that the other one measured. */
    boolean canReplace(WatchedId other) {
        return other.series.stream().filter(old -> old.newest() != null && !ColumnMeaning.of(old.column).isHousekeeping())
                .allMatch(old -> series.stream().anyMatch(own -> own.rules() == old.rules() && own.newest() != null));
    }

    String name() {
        return sensor.isPair() ? sensor.name + " (" + id + ")" : sensor.name;
    }

    /** Whether a column without any value is a broken probe, and not one that this kind of sensor does not have. */
    boolean owes(String column) {
        return remembered().columns().contains(column) || (!measures && !ColumnMeaning.of(column).isHousekeeping());
    }

    /** Beside a battery, a voltage is that battery's, as Zigbee devices send it. */
    static boolean measures(Collection<String> columns) {
        boolean hasBattery = columns.stream().anyMatch(column -> ColumnMeaning.of(column).isBattery());
        return columns.stream().map(ColumnMeaning::of)
                .anyMatch(meaning -> !meaning.isHousekeeping() && !(hasBattery && meaning.label().equals("voltage")));
    }

    /** Gives each set of rules a series for each column that it watches, now that the sensor is known to have these. */
    void cover(Collection<String> more) {
        Set<String> columns = new TreeSet<>(more);
        columns.addAll(givenColumns());
        measures = measures || measures(columns);
        List<WatchedSeries> next = new ArrayList<>(1);
        for (RuleSet set : sensor.sets) {
            List<String> watched = lookback.watched(id, set.quantity(), columns);
            for (String column : watched.isEmpty() ? List.of(set.quantity()) : watched.subList(0, Math.min(MOST_SERIES, watched.size()))) {
                WatchedSeries own = series.stream()
                        .filter(old -> old.column.equals(column) && old.rules().quantity().equals(set.quantity())).findAny()
                        .orElseGet(() -> new WatchedSeries(this, column, lookback.names().column(id, column), new SeriesJudges(allJudges)));
                own.putUnder(set);
                next.add(own);
            }
        }
        series = List.copyOf(next);
    }

    void dropSeries() {
        series = List.of();
    }

    /** After a merge, rows can come before the logbook says which column has a quantity. A series that took them has to begin anew. */
    void dropSeriesOfMovedColumns() {
        series = series.stream().filter(own -> own.recordedIn.equals(lookback.names().column(id, own.column))).toList();
    }

    /** Whether each set of rules has found its own column, so that no reading can change the series. */
    private boolean isCovered() {
        for (WatchedSeries own : series) {
            if (own.newest() == null || !own.column.equals(own.rules().quantity())) {
                return false;
            }
        }
        return !series.isEmpty();
    }

    /** The watched columns in which it has ever given a value. */
    private Set<String> givenColumns() {
        Set<String> columns = new TreeSet<>(remembered().columns());
        series.stream().filter(own -> own.newest() != null && !own.column.isEmpty()).forEach(own -> columns.add(own.column));
        return columns;
    }
}
