package sensornet.monitor.query;

import java.io.IOException;
import java.security.MessageDigest;
import sensornet.feed.RowMask;

/**
 * Computes the same hash as {@link RowDigest} from rows that a {@link TimeOrderedRows} reads anyway, to save a second pass over the file.
 * The hash needs file order, so if that differs from time order, the rows are read again. Not thread-safe.
 */
public final class PassingDigest {
    private final SensorHistory history;
    private final TimeOrderedRows.Question rows;
    private final MessageDigest before;
    private final MessageDigest digest;
    private boolean hasReader;
    private boolean isInOrder = true;
    private boolean hasEnded;
    /** The file offset of the last row that was hashed. */
    private long lastOffset;

    /** @param before a digest that already contains the data preceding these rows */
    public PassingDigest(MessageDigest before, SensorHistory history, TimeOrderedRows.Question rows) {
        this.history = history;
        this.rows = rows;
        this.before = before;
        try {
            digest = (MessageDigest) before.clone();
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("Java's own digests can be copied", e);
        }
    }

    /**
     * Hashes the rows that this new reader returns, if it is the first reader to cover all requested rows. Does nothing if the sensor has
     * masked rows, because the hash includes them but readers skip them.
     */
    public TimeOrderedRows follow(TimeOrderedRows reader) {
        if (!hasReader && reader.includes(rows) && history.mask(rows.sensor()) == RowMask.NONE) {
            hasReader = true;
            reader.setObserver(this::take);
        }
        return reader;
    }

    private void take(TimedRow row) {
        hasEnded = row == null || row.time() >= rows.to();
        if (!hasEnded && isInOrder && row.time() >= rows.from()) {
            isInOrder = row.offset() > lastOffset;
            lastOffset = row.offset();
            row.feed(digest);
        }
    }

    /** Returns a digest of the preceding data followed by all requested rows, rereading the file if necessary. */
    public MessageDigest finish(Heartbeat heartbeat) throws IOException {
        if (hasEnded && isInOrder && history.mask(rows.sensor()) == RowMask.NONE) {
            return digest;
        }
        RowDigest.update(before, history, rows, heartbeat);
        return before;
    }
}
