package sensornet.embed;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import sensornet.EmbeddedRun;
import sensornet.client.ReadingProgress;
import sensornet.feed.CommittedReading;
import sensornet.sensor.source.Texts;

/** Implements {@link EmbeddedPeer#consume}. Each batch is repeated until the listener returns normally. */
final class BatchSubscription extends JournalSubscription<BatchSubscription.Batch> {
    private static final long REPEAT_MS = 1_000;

    record Batch(List<CommittedReading> readings, String checkpoint) {
    }

    /** The readings that the listener has accepted, or that have expired. */
    private ReadingProgress progress;

    BatchSubscription(EmbeddedRun run, ReadingProgress saved, EmbeddedPeer.BatchListener listener) {
        super("consume", batch -> listener.accept(batch.readings(), batch.checkpoint()), run, saved.position(), saved.sequence() + 1);
        progress = saved;
    }

    static ReadingProgress parse(String checkpoint) {
        if (checkpoint == null) {
            return new ReadingProgress();
        }
        try {
            return ReadingProgress.parse(checkpoint);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("the checkpoint " + Texts.shown(checkpoint) + " is malformed: give the text that the"
                    + " listener got, neither trimmed nor cut off, or null for the whole history", e);
        }
    }

    /** A gap in the sequence numbers is no loss if the listener has these readings from another member, or under other numbers. */
    @Override
    void onExpired(long firstHeld) throws IOException {
        Map<String, Long> expired = run.expiredCounters();
        if (expired.entrySet().stream().anyMatch(last -> progress.isNew(last.getKey(), last.getValue()))) {
            warnOfExpiry(firstHeld);
            expired.forEach(progress::note);
        }
    }

    @Override
    void deliverNew(List<CommittedReading> batch, String end) {
        List<CommittedReading> readings = batch.stream().filter(reading -> progress.isNew(reading.origin(), reading.counter())).toList();
        if (readings.isEmpty()) {
            return;
        }
        ReadingProgress next = new ReadingProgress();
        next.addSeen(progress);
        readings.forEach(reading -> next.note(reading.origin(), reading.counter()));
        next.reached(end);
        Batch call = new Batch(readings, next.text());
        while (!deliver(call)) {
            pause(REPEAT_MS);
        }
        progress = next;
    }

    @Override
    String eventAfterFailure() {
        return "the same readings again";
    }
}
