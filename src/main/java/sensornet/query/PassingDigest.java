package sensornet.query;

import java.io.IOException;
import java.security.MessageDigest;
import sensornet.base.Internal;
import sensornet.internal.series.RowMask;

/**
 * Works out the hash of {@link RowDigest} from the rows that another reader reads anyway, which saves a second pass over the file. That
 * reader goes by time, so this works only while the file is in the order of time too. Otherwise the rows are read again. Not thread-safe.
 */
@Internal
public final class PassingDigest {
    private final SensorHistory history;
    private final TimeOrderedRows.Question rows;
    private final MessageDigest before;
    private final MessageDigest digest;
    private boolean hasReader;
    private boolean isInOrder = true;
    private boolean hasEnded;
    /** Where the last row that was hashed stands in the file. */
    private long place;

    /** @param before has what precedes these rows */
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

    /** Listens to this new reader if it is the first that has all the rows. Masked rows are hashed too, and no reader has those. */
    public TimeOrderedRows follow(TimeOrderedRows reader) {
        if (!hasReader && reader.includes(rows) && history.mask(rows.sensor()) == RowMask.NONE) {
            hasReader = true;
            reader.showTo(this::take);
        }
        return reader;
    }

    private void take(TimedRow row) {
        hasEnded = row == null || row.time() >= rows.to();
        if (!hasEnded && isInOrder && row.time() >= rows.from()) {
            isInOrder = row.place() > place;
            place = row.place();
            row.feed(digest);
        }
    }

    /** A digest that has got what precedes these rows, and then all of them. */
    public MessageDigest finish(Heartbeat heartbeat) throws IOException {
        if (hasEnded && isInOrder && history.mask(rows.sensor()) == RowMask.NONE) {
            return digest;
        }
        RowDigest.update(before, history, rows, heartbeat);
        return before;
    }
}
