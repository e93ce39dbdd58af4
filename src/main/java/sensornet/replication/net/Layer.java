package sensornet.replication.net;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/**
 * Carries the bytes of one dialled connection over its channel: as they are, or in TLS records. Its methods wait as long as the channel
 * is in blocking mode, and never afterwards. One thread at a time writes, and one reads.
 */
interface Layer {
    /** True if the system has taken everything. Otherwise call it again with the same buffer when the channel has room. */
    boolean write(ByteBuffer bytes) throws IOException;

    /** Whether so many bytes are little work, so that a thread with other duties may write them. */
    boolean isLittle(int bytes);

    /** Nothing more follows. The next {@link #write} says so, if this layer has a word for it. */
    void endOutput();

    /** The answers in the handshake, while the channel blocks. */
    InputStream input() throws IOException;

    /** Discards what has arrived; returns how many bytes that were, -1 at the end. */
    int skip() throws IOException;

    /** Why the other end is not the peer with that id; null if it is, or if there is no way to know. */
    String contradiction(String id) throws HandshakeFailed;
}
