package sensornet.sensor.listen;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.feed.CommittedReading;
import sensornet.feed.RecordFeed;
import sensornet.feed.Replay;

/** Reads new rows directly from the journal. A feed follower is unsuitable, because it is notified later and may skip rows. */
final class JournalTail implements RecordTail {
    private static final Logger LOG = LoggerFactory.getLogger(JournalTail.class);
    private static final int BATCH = 1_024;

    private final RecordFeed feed;
    private Replay replay;

    JournalTail(RecordFeed feed) {
        this.feed = feed;
    }

    @Override
    public boolean readNew(int maxRows, long own, Consumer<CommittedReading> sink) {
        try {
            if (replay != null && follow(maxRows, own, sink)) {
                return true;
            }
            release();
            replay = feed.replayFrom(feed.delivered() + 1);
        } catch (IOException e) {
            LOG.debug("the journal cannot be followed, so the CSV files are asked: {}", e.toString());
            release();
        }
        return false;
    }

    private boolean follow(int maxRows, long own, Consumer<CommittedReading> sink) throws IOException {
        long cuts = replay.cuts();
        long end = feed.delivered();
        long due = end - replay.next() + 1;
        if (replay.settle() >= 0 || replay.cuts() != cuts || due < 0 || replay.next() < replay.first()) {
            return false;
        }
        if (due > maxRows) {
            return due == own && replay.skipTo(end + 1);
        }
        // Tolerate one empty batch, which occurs where the journal continues in another file.
        for (int empty = 0; replay.next() <= end && empty < 2;) {
            List<CommittedReading> batch = replay.read(end, BATCH);
            batch.forEach(sink);
            due -= batch.size();
            empty = batch.isEmpty() ? empty + 1 : 0;
        }
        return due <= 0;
    }

    @Override
    public void release() {
        try {
            if (replay != null) {
                replay.close();
            }
        } catch (IOException e) {
            LOG.debug("closing the journal", e);
        }
        replay = null;
    }
}
