package sensornet.sensor.source;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Reads a sensor at a steady interval, and for the first time at once. While the sink blocks, nothing is read. Missed
 * readings are not made up for, because a burst of readings from the same instant would be useless.
 */
public final class PolledSource implements SensorSource {
    /** With interval 0, so many readings go into one put; otherwise handing them over would be most of the work ... */
    private static final int BURST = 100;
    /** ... but no reading waits longer than this for the others. */
    private static final long BURST_NANOS = 20_000_000;
    /** With interval 0, this is the pause after a sensor that gave no reading. */
    private static final long NOTHING_NANOS = 1_000_000_000;

    /** A sensor that is read on request. */
    @FunctionalInterface
    public interface Poll {

        /**
         * The present values, usually one reading. None if there was no value; then the log says why.
         *
         * @throws IOException it could not be read
         */
        List<Reading> read(Instant now) throws IOException, InterruptedException;

        /** The peer stops: ends what an interrupt does not reach, such as a program. Called by another thread. */
        default void stop() {
        }

        /** See {@link SensorSource#trouble}. */
        default String trouble() {
            return null;
        }

        /** See {@link SensorSource#omitted}. */
        default long omitted() {
            return 0;
        }
    }

    /** Waits; a test has its own. */
    @FunctionalInterface
    interface Sleep {
        void nanos(long nanos) throws InterruptedException;
    }

    private final Poll poll;
    private final long intervalNanos;
    private final Clock clock;
    private final LongSupplier nanos;
    private final Sleep sleep;
    private final PayloadBuffer out = new PayloadBuffer();

    public PolledSource(Poll poll, Duration interval, Clock clock) {
        this(poll, interval, clock, System::nanoTime, n -> Thread.sleep(n / 1_000_000, (int) (n % 1_000_000)));
    }

    PolledSource(Poll poll, Duration interval, Clock clock, LongSupplier nanos, Sleep sleep) {
        this.poll = poll;
        this.intervalNanos = interval.toNanos();
        this.clock = clock;
        this.nanos = nanos;
        this.sleep = sleep;
    }

    /** For a caller that polls at times of its own, instead of running this. */
    public Poll poll() {
        return poll;
    }

    @Override
    public void run(ReadingSink sink) throws InterruptedException, IOException {
        long due = nanos.getAsLong();
        while (true) {
            boolean something = intervalNanos == 0 ? burst(sink) : ask(sink);
            out.drainTo(sink);
            if (intervalNanos > 0) {
                due = nextDue(due, nanos.getAsLong());
                sleep.nanos(Math.max(0, due - nanos.getAsLong()));
            } else if (!something) {
                sleep.nanos(NOTHING_NANOS);
            }
        }
    }

    /** Reads the sensor once, for a caller that has its own schedule. Returns whether there was a reading. */
    public boolean readOnce(ReadingSink sink) throws InterruptedException, IOException {
        boolean hasReading = ask(sink);
        out.drainTo(sink);
        return hasReading;
    }

    private boolean burst(ReadingSink sink) throws InterruptedException, IOException {
        long began = nanos.getAsLong();
        boolean something = true;
        for (int i = 0; i < BURST && something && nanos.getAsLong() - began < BURST_NANOS; i++) {
            something = ask(sink);
        }
        return something;
    }

    private boolean ask(ReadingSink sink) throws InterruptedException, IOException {
        List<Reading> readings = poll.read(clock.instant());
        for (Reading reading : readings) {
            if (!out.hasRoom()) {
                out.drainTo(sink);
            }
            out.next().add(reading.payload());
        }
        return !readings.isEmpty();
    }

    @Override
    public void stop() {
        poll.stop();
    }

    @Override
    public String trouble() {
        return poll.trouble();
    }

    @Override
    public long omitted() {
        return poll.omitted();
    }

    /** The first time after {@code now} that is a whole number of intervals after {@code due}. */
    private long nextDue(long due, long now) {
        return due + ((now - due) / intervalNanos + 1) * intervalNanos;
    }
}
