package sensornet.sensor.source;

import java.util.Arrays;
import java.util.List;
import sensornet.model.Run;
import sensornet.model.payload.Payload;

/** Collects payloads for one put: joined by {@code ;}, at most {@link Run#MAX_BYTES}. Not thread-safe. */
public final class PayloadBuffer {
    private final byte[] bytes = new byte[Run.MAX_BYTES];
    private int length;
    private int count;

    /** Whether a payload of any length still fits. */
    public boolean hasRoom() {
        return bytes.length - length > Payload.MAX_LENGTH;
    }

    public boolean isEmpty() {
        return count == 0;
    }

    /** Begins the next payload. The caller then adds its parts. */
    public PayloadBuffer next() {
        if (count++ > 0) {
            bytes[length++] = Payload.SEPARATOR;
        }
        return this;
    }

    public PayloadBuffer add(byte[] source, int from, int to) {
        System.arraycopy(source, from, bytes, length, to - from);
        length += to - from;
        return this;
    }

    public PayloadBuffer add(byte[] source) {
        return add(source, 0, source.length);
    }

    public PayloadBuffer add(char c) {
        bytes[length++] = (byte) c;
        return this;
    }

    /** Hands those payloads over, in as few puts as they need. */
    public void putAll(List<byte[]> payloads, ReadingSink sink) throws InterruptedException {
        for (byte[] payload : payloads) {
            if (!hasRoom()) {
                drainTo(sink);
            }
            next().add(payload);
        }
        drainTo(sink);
    }

    /**
     * Hands everything over, in a new array because the group keeps it. Blocks while the sink does. Every source notices
     * here that the peer stops, even if its sink never has to wait.
     */
    public void drainTo(ReadingSink sink) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        if (count > 0) {
            byte[] payloads = Arrays.copyOf(bytes, length);
            int n = count;
            length = 0;
            count = 0;
            sink.put(payloads, n);
        }
    }
}
