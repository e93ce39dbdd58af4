package sensornet.replication.net;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.Counters;
import sensornet.replication.wire.EntriesEncoder;
import sensornet.replication.wire.Message;

/** Encoded messages that leave in one write. Not thread-safe. */
final class Batch {
    private static final Logger LOG = LoggerFactory.getLogger(Batch.class);
    private static final int FIRST = 4_096;
    /** A larger buffer is not kept after its batch. */
    private static final int KEPT = 512 * 1_024;

    private final Counters counters;
    private final EntriesEncoder entries = new EntriesEncoder();
    /** The bytes between position and limit are still to be written. */
    private ByteBuffer bytes = ByteBuffer.allocate(FIRST).limit(0);

    Batch(Counters counters) {
        this.counters = counters;
    }

    void add(Frame frame) {
        try {
            // Fetched entries go to one peer only, so no other link needs the line of their frame.
            addLine(frame.message() instanceof Message.FetchedEntries m ? entries.framed(m) : frame.line());
        } catch (RuntimeException e) {
            counters.count("unencodable_message");
            LOG.error("dropped a {} that cannot be written as a line", frame.message().getClass().getSimpleName(), e);
        }
    }

    /** @param framed with its LF */
    void addLine(byte[] framed) {
        int from = bytes.position();
        int end = bytes.limit();
        if (from == end) {
            from = 0;
            end = 0;
        }
        if (bytes.capacity() - end < framed.length) {
            int used = end - from;
            byte[] larger = Arrays.copyOfRange(bytes.array(), from, from + Math.max(2 * used, used + framed.length));
            bytes = ByteBuffer.wrap(larger);
            from = 0;
            end = used;
        }
        System.arraycopy(framed, 0, bytes.array(), end, framed.length);
        bytes.limit(end + framed.length).position(from);
    }

    /** For the writer, which moves the position. */
    ByteBuffer bytes() {
        return bytes;
    }

    boolean isEmpty() {
        return !bytes.hasRemaining();
    }

    void clear() {
        if (bytes.capacity() > KEPT) {
            bytes = ByteBuffer.allocate(FIRST);
        }
        bytes.position(0).limit(0);
    }
}
