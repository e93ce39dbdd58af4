package sensornet.feed;

import java.io.IOException;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.LoggerFactory;
import sensornet.base.RateLimitedLog;
import sensornet.feed.Arrival.Kind;

/** Judges each reading by the clock of its sensor and tells the followers. Memory: about 200 bytes a sensor. One thread at a time. */
final class Dispatcher {
    /** So many readings of each sensor are handed over when the others are skipped. */
    static final int NEWEST = 16;
    private static final RateLimitedLog LOG = new RateLimitedLog(LoggerFactory.getLogger(Dispatcher.class));

    private static final class Track {
        private final SensorClock clock = new SensorClock();
        /** The last number that was handed over. A CSV file may be ahead of the journal's reader, which then brings rows again. */
        private long sequence;
    }

    private final PastReadings past;
    private final LongSupplier wallClock;
    private final List<Follower> followers = new CopyOnWriteArrayList<>();
    private final Map<String, Track> tracks = new HashMap<>();
    /** Sensors whose present value may be among skipped rows, with the number after which those begin. */
    private final Map<String, Long> unsure = new LinkedHashMap<>();
    private volatile ImportedRows imported = ImportedRows.NONE;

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

    /** Hands over what led up to each sensor's present value. */
    void start() throws IOException {
        for (String sensor : past.sensors()) {
            try {
                long now = wallClock.getAsLong();
                for (CommittedReading reading : past.recent(sensor, NEWEST, now)) {
                    if (isNew(reading)) {
                        Arrival arrival = judge(reading, now);
                        tell(reading, arrival.isPresent() ? new Arrival(Kind.LATE, arrival.heard()) : arrival);
                    }
                }
            } catch (IOException e) {
                unreadable(sensor, e);
            }
        }
    }

    void readings(List<CommittedReading> batch) {
        long now = wallClock.getAsLong();
        for (CommittedReading reading : batch) {
            if (isNew(reading)) {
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
                } else if (newest.size() == NEWEST) {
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

    private boolean isNew(CommittedReading reading) {
        Track track = tracks.computeIfAbsent(reading.sensor(), sensor -> new Track());
        boolean isNew = reading.sequence() > track.sequence;
        track.sequence = Math.max(track.sequence, reading.sequence());
        return isNew;
    }

    private Arrival judge(CommittedReading reading, long now) {
        long time = reading.millis();
        return imported.contains(reading.sensor(), time) ? new Arrival(Kind.IMPORTED, Math.min(time, now))
                : tracks.get(reading.sensor()).clock.judge(time, now);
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
