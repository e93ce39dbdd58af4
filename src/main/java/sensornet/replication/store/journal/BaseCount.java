package sensornet.replication.store.journal;

import java.util.Map;
import sensornet.model.Base;
import sensornet.model.ViewMark;
import sensornet.model.payload.Payload;

/** Adds up what a journal has to know of its first entries when it does not hold them any more. */
final class BaseCount {
    private final Origins origins;
    private long seq;
    private long hash;

    /** @param from what comes before the lines to add; null if they begin with entry 1 */
    BaseCount(Base from) {
        origins = new Origins(from == null ? Map.of() : from.lastOf());
        seq = from == null ? 0 : from.seq();
        hash = from == null ? RunningHash.START : from.hash();
    }

    /** Adds the next run, but only its readings up to {@code upTo}, of which there is at least one. */
    void add(JournalLine line, long upTo) {
        int count = (int) Math.min(line.count, upTo - seq);
        int end = count == line.count ? line.payloadTo : Payload.end(line.buf, line.payloadFrom, line.payloadTo, count);
        hash = RunningHash.add(hash, line.buf, line.payloadFrom, end);
        origins.add(line, count);
        seq += count;
    }

    /** The last entry that was added. */
    long seq() {
        return seq;
    }

    /** The running hash up to there. */
    long hash() {
        return hash;
    }

    /** @param view the item of the view list under which the last entry was ordered */
    Base toBase(ViewMark view) {
        return new Base(seq, hash, view, origins.toMap());
    }
}
