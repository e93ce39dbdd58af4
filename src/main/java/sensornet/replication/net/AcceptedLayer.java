package sensornet.replication.net;

import java.io.IOException;
import java.io.InputStream;

/** Carries the bytes of one accepted connection: as they are, or in TLS records. Only its reader calls it, and it blocks. */
interface AcceptedLayer {
    /** A read waits only for its first byte. It also returns what else has arrived, so that waiting messages form a batch. */
    InputStream input() throws IOException;

    void write(byte[] bytes) throws IOException;

    /** Why the other end is not the peer with that id; null if it is, or if there is no way to know. */
    String contradiction(String id) throws HandshakeFailed;
}
