package sensornet.replication.store.journal;

import sensornet.model.payload.Digits;
import sensornet.replication.store.disk.Bytes;

/** Writes sequence numbers. Most are one more than the one before, and need no division. */
final class SequenceText {
    private final Bytes digits = new Bytes(Digits.MAX_LENGTH);
    private long written = -1;

    /** Writes at {@code at}, where there is room, and returns the end. */
    int write(byte[] line, int at, long seq) {
        if (seq != written + 1 || !countOn()) {
            digits.clear();
            digits.number(seq);
        }
        written = seq;
        System.arraycopy(digits.buf, 0, line, at, digits.size);
        return at + digits.size;
    }

    /** Adds one; false if that needs another digit. */
    private boolean countOn() {
        for (int i = digits.size - 1; i >= 0; i--) {
            if (digits.buf[i]++ < '9') {
                return true;
            }
            digits.buf[i] = '0';
        }
        return false;
    }
}
