package sensornet.sensor.submit;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Clock;
import java.util.BitSet;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.BoundedMap;
import sensornet.feed.PastReadings;
import sensornet.model.payload.Payload;
import sensornet.sensor.source.ReadingSink;
import sensornet.sensor.source.RepeatFilter;

/** Skips the readings of {@code stdin} that the history had at startup, so that feeding a file twice does not double its rows. */
public final class RepeatedFeed implements RepeatFilter {
    private static final Logger LOG = LoggerFactory.getLogger(RepeatedFeed.class);
    private static final long PATIENCE_MS = 10_000;
    private static final long POLL_MS = 10;
    private static final int MAX_SENSORS = 100_000;

    private final PastReadings past;
    private final BooleanSupplier isSettled;
    private final LongSupplier delivered;
    private final Clock clock;
    private final long startedAt;
    private final AtomicLong skipped = new AtomicLong();
    /** The time of each sensor's latest reading when the sensor first appeared in the feed. */
    private final Map<String, Long> latest = BoundedMap.of(MAX_SENSORS);
    /** The rows up to this sequence number do not come from this feed. */
    private long historyEnd;
    private boolean hasBegun;

    /**
     * @param historyEnd the journal's last sequence number at startup
     * @param isSettled whether the files have all that the last run has submitted or saved
     * @param delivered supplies the last sequence number in the files
     */
    public RepeatedFeed(PastReadings past, long historyEnd, BooleanSupplier isSettled, LongSupplier delivered, Clock clock) {
        this.past = past;
        this.historyEnd = historyEnd;
        this.isSettled = isSettled;
        this.delivered = delivered;
        this.clock = clock;
        startedAt = clock.millis();
    }

    @Override
    public ReadingSink before(ReadingSink next) {
        return (payloads, count) -> {
            ReadingBatch batch = ReadingBatch.parse(payloads);
            BitSet recorded = findRecorded(batch);
            if (recorded.isEmpty()) {
                next.put(payloads, count);
                return;
            }
            skipped.addAndGet(recorded.cardinality());
            if (recorded.cardinality() < count) {
                next.put(without(recorded, batch), count - recorded.cardinality());
            }
        };
    }

    private BitSet findRecorded(ReadingBatch batch) throws InterruptedException {
        long now = clock.millis();
        if (!hasBegun && !isLive(batch.millis(0), now)) {
            awaitLastRun();
        }
        hasBegun = true;
        try {
            BitSet old = new BitSet();
            for (int i = 0; i < batch.size(); i++) {
                old.set(i, !isLive(batch.millis(i), now) && batch.millis(i) <= latest(batch.sensor(i)));
            }
            if (!old.isEmpty()) {
                old.and(new KnownReadings(past).recordedUpTo(historyEnd, batch));
            }
            return old;
        } catch (IOException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException(); // A shutdown closes the file under the read.
            }
            LOG.warn("stdin: {} readings are recorded without a check for duplicates, since the history cannot be read: {}",
                    batch.size(), e.toString());
            return new BitSet();
        }
    }

    /** A line without a time gets such a time, so it is always new, even if the clock was set back. */
    private boolean isLive(long time, long now) {
        return startedAt <= time && time <= now;
    }

    /** An interrupted feed can have left readings that are not in the files yet. */
    private void awaitLastRun() throws InterruptedException {
        for (long waitedMs = 0; waitedMs < PATIENCE_MS && !isSettled.getAsBoolean(); waitedMs += POLL_MS) {
            Thread.sleep(POLL_MS);
        }
        historyEnd = delivered.getAsLong();
    }

    private long latest(String sensor) throws IOException {
        Long time = latest.get(sensor);
        if (time == null) {
            time = past.latestTime(sensor);
            latest.put(sensor, time);
        }
        return time;
    }

    private static byte[] without(BitSet recorded, ReadingBatch batch) {
        ByteArrayOutputStream rest = new ByteArrayOutputStream();
        for (int i = recorded.nextClearBit(0); i < batch.size(); i = recorded.nextClearBit(i + 1)) {
            if (rest.size() > 0) {
                rest.write(Payload.SEPARATOR);
            }
            rest.writeBytes(batch.payload(i));
        }
        return rest.toByteArray();
    }

    @Override
    public long skipped() {
        return skipped.get();
    }
}
