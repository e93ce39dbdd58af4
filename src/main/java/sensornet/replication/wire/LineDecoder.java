package sensornet.replication.wire;

import sensornet.model.payload.Payload;

/**
 * Decodes the lines of one connection as {@link Codec#decode} does. An initial sync can have a line for each of millions of readings, so
 * all lines share one payload parser, and an identity is parsed only once. Messages share nothing but the immutable identities. Not
 * thread-safe.
 */
public final class LineDecoder {
    private final Payload payload = new Payload();
    private final KnownIdentities identities = new KnownIdentities();

    /** See {@link Codec#decode}. */
    public Message decode(byte[] buf, int off, int len) throws WireException {
        return Codec.decode(buf, off, len, payload, identities);
    }
}
