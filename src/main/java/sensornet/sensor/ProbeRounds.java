package sensornet.sensor;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.model.Run;
import sensornet.model.payload.Payload;
import sensornet.sensor.source.PolledSource;
import sensornet.sensor.source.ReadingSink;

/**
 * Reads a host's wired probes in rounds, and submits each round as one run. Every run costs each host a flush, which wears its SD card, and
 * a 1-Wire bus answers for one probe at a time.
 *
 * <p>A probe's thread waits until its reading is submitted. So at most one reading per probe is held, and no timer is needed. Times are
 * nanoseconds since construction. Thread-safe, but never call it with the {@code GroupView} monitor held.
 */
public final class ProbeRounds {
    private static final Logger LOG = LoggerFactory.getLogger(ProbeRounds.class);
    private static final long MAX_HOLD = TimeUnit.SECONDS.toNanos(15);
    /** The longest pause between two answers of a working bus. A read takes up to 1.6 s, and is repeated at 0 °C. */
    private static final long MAX_PAUSE = TimeUnit.SECONDS.toNanos(4);
    private static final long FULL_OUTBOX_RETRY = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long NEVER = Long.MAX_VALUE;
    private static final int SLACK_PER_INTERVAL = 10;

    /** One probe's place in the rounds. */
    static final class Probe {
        /** When its current read was due, or its next read is. */
        private long due;
        /** Whether its last read took too long. No round waits for it until it has answered in time again. */
        private boolean isSlow;
    }

    private final long interval;
    /** A round ends this long before the next one begins, so that one failed read does not look like three missed readings. */
    private final long slack;
    private final ReadingSink sink;
    private final BiPredicate<byte[], Integer> outbox;
    private final LongSupplier clock;
    private final Set<Probe> probes = new HashSet<>();
    private final ByteArrayOutputStream held = new ByteArrayOutputStream();
    private int heldCount;
    private long deadline = NEVER;
    private long lastAnswer;
    private long submittedRuns;
    private boolean isStopped;

    /**
     * @param interval the time between two rounds; must be positive if any probe is run
     * @param filter drops the readings that must not be recorded, before they are held
     * @param outbox takes payloads and their count without blocking, or returns false if it has no room
     * @param nanos a monotonic clock
     */
    public ProbeRounds(Duration interval, UnaryOperator<ReadingSink> filter, BiPredicate<byte[], Integer> outbox, LongSupplier nanos) {
        this.interval = interval.toNanos();
        this.outbox = outbox;
        slack = this.interval / SLACK_PER_INTERVAL;
        sink = filter.apply(this::hold);
        long origin = nanos.getAsLong();
        clock = () -> nanos.getAsLong() - origin;
    }

    /** Returns the sink in which the readings of {@link #run} must end up. */
    ReadingSink sink() {
        return sink;
    }

    /** Reads the source at once, and then in every round, until the calling thread is interrupted. */
    void run(PolledSource source, ReadingSink readings) throws InterruptedException, IOException {
        Probe probe = join();
        try {
            while (true) {
                finishRead(probe, source.readOnce(readings));
                TimeUnit.NANOSECONDS.sleep(untilNextRead(probe));
            }
        } finally {
            leave(probe);
        }
    }

    synchronized Probe join() {
        Probe probe = new Probe();
        probe.due = clock.getAsLong();
        probes.add(probe);
        return probe;
    }

    /** Submits what is held, because this probe's thread may be the only one that waits for the deadline. */
    synchronized void leave(Probe probe) {
        probes.remove(probe);
        submit();
    }

    private synchronized void hold(byte[] payloads, int count) throws InterruptedException {
        while (held.size() + 1 + payloads.length > Run.MAX_BYTES && !submit()) {
            TimeUnit.NANOSECONDS.timedWait(this, FULL_OUTBOX_RETRY);
        }
        if (heldCount > 0) {
            held.write(Payload.SEPARATOR);
        }
        held.writeBytes(payloads);
        heldCount += count;
    }

    private synchronized void finishRead(Probe probe, boolean hasReading) throws InterruptedException {
        long before = submittedRuns;
        onAnswer(probe, hasReading);
        while (hasReading && heldCount > 0 && submittedRuns == before) {
            long left = releaseTime() - clock.getAsLong();
            TimeUnit.NANOSECONDS.timedWait(this, left > 0 ? left : FULL_OUTBOX_RETRY);
            submitIfDue();
        }
    }

    /** Notes that the probe's read has ended, with or without a reading. */
    synchronized void onAnswer(Probe probe, boolean hasReading) {
        long now = clock.getAsLong();
        probe.isSlow = now > Math.min(roundEnd(probe), Math.max(probe.due, lastAnswer) + MAX_PAUSE);
        lastAnswer = now;
        if (hasReading && heldCount > 0) {
            deadline = Math.min(deadline, Math.min(roundEnd(probe), now + MAX_HOLD));
        }
        // A probe that was added later moves into the common round in small steps. One very short or long pause would be learned as its
        // usual interval, or be taken for a silence.
        probe.due += interval - Math.min(slack, probe.due % interval);
        skipMissedReads(probe, now);
        submitIfDue();
    }

    synchronized long untilNextRead(Probe probe) {
        long now = clock.getAsLong();
        skipMissedReads(probe, now);
        return probe.due - now;
    }

    private void skipMissedReads(Probe probe, long now) {
        if (probe.due <= now) {
            probe.due += ((now - probe.due) / interval + 1) * interval;
        }
    }

    synchronized void submitIfDue() {
        long now = clock.getAsLong();
        if (isStopped || now >= releaseTime() || probes.stream().noneMatch(probe -> isAwaited(probe, now))) {
            submit();
        }
    }

    private boolean isAwaited(Probe probe, long now) {
        return !probe.isSlow && probe.due <= now && now < roundEnd(probe);
    }

    private long roundEnd(Probe probe) {
        return probe.due + interval - slack;
    }

    /** Returns when an incomplete round is submitted. */
    private long releaseTime() {
        return Math.min(deadline, lastAnswer + MAX_PAUSE);
    }

    /** Returns false if the outbox has no room, in which case the readings stay held. */
    private boolean submit() {
        if (heldCount > 0 && outbox.test(held.toByteArray(), heldCount)) {
            held.reset();
            heldCount = 0;
            deadline = NEVER;
            submittedRuns++;
            notifyAll();
        }
        return heldCount == 0;
    }

    /** Submits the held readings, and holds no later ones. Call it from any thread at shutdown, while the outbox still accepts readings. */
    public synchronized void stopHolding() {
        if (!submit() && !isStopped) {
            LOG.warn("The group takes no more readings, so the last {} readings of wired probes are not recorded", heldCount);
        }
        isStopped = true;
    }
}
