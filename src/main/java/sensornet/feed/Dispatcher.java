package sensornet.feed;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.LoggerFactory;
import sensornet.base.RateLimitedLog;
import sensornet.feed.Arrival.Kind;
import sensornet.internal.series.UndoneImports;
import sensornet.journal.Positions;

/** Judges each reading by the clock of its sensor and tells the followers. Memory: about 200 bytes a sensor. One thread at a time. */
final class Dispatcher {
    /** So many readings of each sensor are handed over when the others are skipped. */
    static final int NEWEST = 16;
    /** Of the readings that an undone import has covered, the last so many of a sensor are handed over again. */
    private static final int MOST_FREED = 10_000;
    private static final RateLimitedLog LOG = new RateLimitedLog(LoggerFactory.getLogger(Dispatcher.class));

    private static final class Track {
        private SensorClock clock = new SensorClock();
        /** The last number that was handed over. A CSV file may be ahead of the journal's reader, which then brings rows again. */
        private long sequence;
        /** The time of the present value; none if there are only imported rows. */
        private long present = CommittedReading.NO_TIME;

        /** In a merge, rows can come before their import is known, and are then taken for measured ones. */
        boolean mayShow(List<UndoneImports.Rows> undone) {
            return present == CommittedReading.NO_TIME || undone.stream().anyMatch(rows -> rows.spans(present));
        }
    }

    private final PastReadings past;
    private final LongSupplier wallClock;
    private final List<Follower> followers = new CopyOnWriteArrayList<>();
    private final Map<String, Track> tracks = new HashMap<>();
    /** Sensors whose present value may be among skipped rows, with the number after which those begin. */
    private final Map<String, Long> unsure = new LinkedHashMap<>();
    private volatile ImportedRows imported = ImportedRows.NONE;
    private volatile UndoneImports.Source undos = () -> UndoneImports.NONE;
    /** What the followers have been told. */
    private volatile UndoneImports undone = UndoneImports.NONE;

    Dispatcher(PastReadings past, LongSupplier wallClock) {
        this.past = past;
        this.wallClock = wallClock;
    }

    void add(Follower follower) {
        followers.add(follower);
    }

    boolean hasFollowers() {
        return !followers.isEmpty();
    }

    void imported(ImportedRows rows) {
        imported = rows;
    }

    /** Call it before the start, which needs no revision: the files are read without undone rows. */
    void undone(UndoneImports.Source source) {
        undos = source;
        undone = source.now();
        source.release(undone);
    }

    UndoneImports undone() {
        return undone;
    }

    /** Any thread. */
    boolean needsRevision() {
        return undos.now() != undone;
    }

    /**
     * Tells the followers of imports that were undone since the last call.
     *
     * @param upTo later readings are still to come
     */
    void revise(Positions positions, long upTo) {
        UndoneImports now = undos.now();
        Map<String, List<UndoneImports.Rows>> news = new HashMap<>();
        now.bySensor().forEach((sensor, all) -> all.stream().filter(rows -> !undone.of(sensor).contains(rows))
                .forEach(rows -> news.computeIfAbsent(sensor, id -> new ArrayList<>()).add(rows)));
        // In this order: a follower that began to read the files before the undo must not take the undone rows for measured ones.
        news.forEach((sensor, rows) -> each(follower -> follower.undone(sensor, track(sensor).mayShow(rows))));
        undos.release(now);
        news.forEach((sensor, rows) -> {
            try {
                handOverAgain(sensor, rows, positions, upTo);
            } catch (IOException e) {
                unreadable(sensor, e);
            }
        });
        undone = now;
    }

    private void handOverAgain(String sensor, List<UndoneImports.Rows> gone, Positions positions, long upTo) throws IOException {
        Track track = track(sensor);
        NavigableMap<Long, CommittedReading> again = new TreeMap<>();
        for (UndoneImports.Rows rows : gone) {
            long older = positions.common(rows.position());
            past.between(sensor, rows.from(), rows.to() + 1, reading -> {
                if (reading.sequence() > older && !imported.contains(sensor, reading.millis())
                        && again.put(reading.sequence(), reading) == null && again.size() > MOST_FREED) {
                    again.pollFirstEntry();
                }
            });
        }
        long now = wallClock.getAsLong();
        if (track.mayShow(gone)) {
            track.clock = new SensorClock();
            track.present = CommittedReading.NO_TIME;
            past.recent(sensor, NEWEST, now).forEach(reading -> again.put(reading.sequence(), reading));
        }
        for (CommittedReading reading : again.headMap(Math.max(upTo, track.sequence), true).values()) {
            track.sequence = Math.max(track.sequence, reading.sequence());
            tellFromFile(reading, now);
        }
    }

    /** Hands over what led up to each sensor's present value. */
    void start() throws IOException {
        for (String sensor : past.sensors()) {
            try {
                start(sensor);
            } catch (IOException e) {
                unreadable(sensor, e);
            }
        }
    }

    private void start(String sensor) throws IOException {
        long now = wallClock.getAsLong();
        for (CommittedReading reading : past.recent(sensor, NEWEST, now)) {
            if (isNew(reading)) {
                tellFromFile(reading, now);
            }
        }
    }

    private void tellFromFile(CommittedReading reading, long now) {
        Arrival arrival = judge(reading, now);
        tell(reading, arrival.isPresent() ? new Arrival(Kind.LATE, arrival.heard()) : arrival);
    }

    /** The journal keeps undone rows, and brings them to a host that was away, or again after a merge. */
    void readings(List<CommittedReading> batch) {
        long now = wallClock.getAsLong();
        for (CommittedReading reading : batch) {
            if (isNew(reading) && !undone.contains(reading.sensor(), reading::millis, reading.origin(), reading.counter())) {
                tell(reading, judge(reading, now));
            }
        }
    }

    /** Hands over the newest readings of each sensor among those after that number. */
    void skip(long after) throws IOException {
        for (String sensor : past.sensors()) {
            Track track = tracks.get(sensor);
            long known = Math.max(after, track == null ? 0 : track.sequence);
            try {
                List<CommittedReading> newest = past.after(sensor, known, NEWEST);
                long now = wallClock.getAsLong();
                Arrival last = null;
                for (CommittedReading reading : newest) {
                    if (isNew(reading)) {
                        last = judge(reading, now);
                        tell(reading, last);
                    }
                }
                if (last != null && last.kind() == Kind.LIVE) {
                    unsure.remove(sensor);
                } else if (last == null && !undone.of(sensor).isEmpty()) {
                    start(sensor); // undone rows may fill the end of its file
                } else if (newest.size() == NEWEST || !undone.of(sensor).isEmpty()) {
                    unsure.putIfAbsent(sensor, known);
                }
            } catch (IOException e) {
                unreadable(sensor, e);
            }
        }
    }

    /** Whether a reading after that number has been handed over. */
    boolean isAhead(long sequence) {
        return tracks.values().stream().anyMatch(track -> track.sequence > sequence);
    }

    int sensors() {
        return tracks.size();
    }

    boolean isUnsure() {
        return !unsure.isEmpty();
    }

    /** Looks for present values that were skipped, until the deadline in {@link System#nanoTime}. */
    void makeSure(long deadline) {
        for (Iterator<Map.Entry<String, Long>> all = unsure.entrySet().iterator(); all.hasNext() && System.nanoTime() - deadline < 0;) {
            Map.Entry<String, Long> next = all.next();
            try {
                if (!past.prepare(next.getKey())) {
                    return;
                }
                handOverSkipped(next.getKey(), next.getValue());
            } catch (IOException e) {
                unreadable(next.getKey(), e);
            }
            all.remove();
        }
    }

    private void handOverSkipped(String sensor, long after) throws IOException {
        Track track = tracks.get(sensor);
        long now = wallClock.getAsLong();
        for (CommittedReading reading : track == null ? List.<CommittedReading>of() : past.recent(sensor, NEWEST, now)) {
            if (reading.sequence() > after && reading.sequence() < track.sequence && !track.clock.hasReached(reading.millis())) {
                tell(reading, judge(reading, now));
            }
        }
    }

    /** The clocks stay: the readings that were cut off come again, and until then the newest of them is still the present value. */
    void rewoundTo(long sequence) {
        tracks.values().forEach(track -> track.sequence = Math.min(track.sequence, sequence));
        unsure.replaceAll((sensor, after) -> Math.min(after, sequence));
        each(follower -> follower.rewoundTo(sequence));
    }

    void expiredUpTo(long sequence) {
        tracks.values().removeIf(track -> track.sequence <= sequence);
        each(follower -> follower.expiredUpTo(sequence));
    }

    void caughtUp() {
        each(Follower::caughtUp);
    }

    private Track track(String sensor) {
        return tracks.computeIfAbsent(sensor, id -> new Track());
    }

    private boolean isNew(CommittedReading reading) {
        Track track = track(reading.sensor());
        boolean isNew = reading.sequence() > track.sequence;
        track.sequence = Math.max(track.sequence, reading.sequence());
        return isNew;
    }

    private Arrival judge(CommittedReading reading, long now) {
        long time = reading.millis();
        if (imported.contains(reading.sensor(), time)) {
            return new Arrival(Kind.IMPORTED, Math.min(time, now));
        }
        Track track = tracks.get(reading.sensor());
        Arrival arrival = track.clock.judge(time, now);
        track.present = arrival.isPresent() ? time : track.present;
        return arrival;
    }

    private void tell(CommittedReading reading, Arrival arrival) {
        each(follower -> follower.reading(reading, arrival));
    }

    /** A defect in one follower must not silence the others. */
    private void each(Consumer<Follower> call) {
        for (Follower follower : followers) {
            try {
                call.accept(follower);
            } catch (RuntimeException e) {
                LOG.warn("follower", follower.getClass().getSimpleName() + " missed a reading because of a defect: " + e);
            }
        }
    }

    private static void unreadable(String sensor, IOException e) {
        LOG.warn("unreadable", "Cannot read the file of sensor " + sensor + " (" + e + "): its value is shown from its next reading on");
    }
}
