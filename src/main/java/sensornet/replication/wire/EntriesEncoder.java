package sensornet.replication.wire;

import sensornet.model.ViewId;

/**
 * Encodes the {@code ENTRIES} lines of one connection as {@link Codec#framed} does. Thousands of them in a row begin with the same two
 * views, so this head is encoded only when it changes. Not thread-safe.
 */
public final class EntriesEncoder {
    private ViewId context;
    private ViewId stamp;
    private LineWriter writer;
    private int headLength;

    /** See {@link Codec#framed}. The caller may keep the line. */
    public byte[] framed(Message.FetchedEntries m) {
        if (!m.context().equals(context) || !m.stamp().equals(stamp)) {
            writer = Codec.entriesHead(m);
            headLength = writer.length();
            context = m.context();
            stamp = m.stamp();
        }
        try {
            return Codec.framed(writer.entries(m.entries()));
        } finally {
            writer.truncate(headLength); // Even after a refused value, the next line must start behind the head.
        }
    }
}
