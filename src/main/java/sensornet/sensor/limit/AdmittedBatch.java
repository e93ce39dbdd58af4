package sensornet.sensor.limit;

import java.util.Arrays;
import sensornet.model.payload.Payload;
import sensornet.sensor.source.ReadingSink;

/** Collects the admitted readings of one {@link ReadingSink#put} call. Avoids copying if all are admitted. Not thread-safe. */
final class AdmittedBatch {
    private final byte[] payloads;
    private final ReadingSink outbox;
    /** The compacted readings, or null as long as the admitted readings are the first {@link #length} bytes of the payloads. */
    private byte[] copy;
    private int length;
    private int count;

    AdmittedBatch(byte[] payloads, ReadingSink outbox) {
        this.payloads = payloads;
        this.outbox = outbox;
    }

    /** Adds {@code payloads[from..to)}. */
    void keep(int from, int to) {
        int at = count++ == 0 ? 0 : length + 1;
        if (copy == null && at != from) {
            copy = payloads.clone();
        }
        if (copy != null) {
            if (at > 0) {
                copy[length] = Payload.SEPARATOR;
            }
            System.arraycopy(payloads, from, copy, at, to - from);
        }
        length = at + to - from;
    }

    /** Passes the readings added since the last flush to the outbox. */
    void flush() throws InterruptedException {
        if (count > 0) {
            int n = count;
            count = 0;
            outbox.put(admitted(), n);
        }
    }

    private byte[] admitted() {
        if (copy != null) {
            return Arrays.copyOf(copy, length);
        }
        return length == payloads.length ? payloads : Arrays.copyOf(payloads, length);
    }
}
