package sensornet.embed;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import sensornet.EmbeddedRun;
import sensornet.base.Threads;
import sensornet.client.ReadingProgress;
import sensornet.feed.CommittedReading;
import sensornet.feed.RecordFeed;
import sensornet.feed.Replay;

/**
 * Reads the journal for one listener, at the listener's pace. After a merge, {@link Replay} goes back to where the histories differ, and
 * {@link ReadingProgress} filters out the readings that the listener already has.
 */
final class ReadingSubscription extends ListenerThread<CommittedReading> {
    private static final int BATCH = 1_024;
    private static final long RETRY_MS = 50;
    /** The store announces new readings, and a merge without new readings is noticed after this time. */
    private static final long RECHECK_MS = 1_000;

    private final EmbeddedRun run;
    private final RecordFeed feed;
    private final long first;
    private final ReadingProgress progress = new ReadingProgress();
    /** The sequence number that should be read next. If a higher one comes, readings have expired. */
    private volatile long expected;
    private volatile long handledUpTo;
    /** The journal's counters that {@link #noteEarlierReadings} is about to use, or null. */
    private EmbeddedRun.OriginCounters counters;
    private boolean knowsEarlierReadings;

    ReadingSubscription(EmbeddedRun run, long first, Consumer<? super CommittedReading> listener) {
        super("on-reading", listener);
        this.run = run;
        this.first = first;
        feed = run.feed();
        expected = first;
        handledUpTo = first - 1;
        knowsEarlierReadings = first == 1;
    }

    @Override
    void follow() {
        while (!isClosed()) {
            try (Replay replay = progress.position() == null ? feed.replayFrom(first) : feed.replayAfter(progress.position())) {
                while (!isClosed()) {
                    advance(replay);
                }
            } catch (NoSuchFileException | InterruptedException e) {
                // The journal does not exist yet, or the program has interrupted this thread after its listener had returned.
            } catch (IOException | RuntimeException e) {
                log.warn("journal", "A listener waits, because the journal cannot be read: " + e, e);
            }
            Thread.interrupted();
            Threads.sleep(isClosed() ? 0 : RETRY_MS);
        }
    }

    private void advance(Replay replay) throws IOException, InterruptedException {
        long seen = feed.changes();
        long unchanged = replay.settle();
        if (unchanged >= 0) {
            expected = replay.hasPassed() ? unchanged : unchanged + 1;
        }
        noteEarlierReadings(replay);
        List<CommittedReading> batch = replay.read(run.committed(), BATCH);
        deliverNew(batch);
        handledUpTo = replay.next() - 1;
        if (replay.position() != null) {
            progress.reached(replay.position());
        }
        if (batch.isEmpty() && !isClosed()) {
            // A batch is also empty where the journal continues in another file.
            feed.awaitChange(seen, replay.next() > run.committed() ? RECHECK_MS : RETRY_MS);
        }
    }

    private void deliverNew(List<CommittedReading> batch) {
        if (batch.isEmpty()) {
            return;
        }
        if (batch.get(0).sequence() > expected) {
            log.warn("expired", "A listener skips the readings before number " + batch.get(0).sequence() + ", because they have expired");
        }
        expected = batch.get(batch.size() - 1).sequence() + 1;
        for (CommittedReading reading : batch) {
            if (progress.isNew(reading.origin(), reading.counter())) {
                progress.note(reading.origin(), reading.counter());
                deliver(reading);
            }
        }
    }

    /**
     * Marks the readings before {@link #first} as seen, because a merge can give them higher numbers. The journal's counters also cover
     * later readings, so they are used only once the listener has those too.
     */
    private void noteEarlierReadings(Replay replay) {
        if (knowsEarlierReadings || run.committed() < first - 1) {
            return;
        }
        if (counters == null) {
            counters = run.originCounters();
        }
        if (counters.cuts() != replay.cuts()) {
            knowsEarlierReadings = counters.cuts() < replay.cuts(); // After a merge, it is too late to find out what came before.
        } else if (replay.next() > counters.last()) {
            counters.byOrigin().forEach(progress::note);
            knowsEarlierReadings = true;
        }
    }

    @Override
    void wake() {
        feed.wake();
    }

    @Override
    BooleanSupplier caughtUp() {
        long end = run.committed();
        return () -> handledUpTo >= end;
    }
}
