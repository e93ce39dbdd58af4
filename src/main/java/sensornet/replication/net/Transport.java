package sensornet.replication.net;

import java.io.IOException;
import java.net.Socket;
import sensornet.base.Fuse;
import sensornet.model.Member;

/** The layer between a TCP socket and the lines of the protocol: none, or TLS. Any thread. */
interface Transport {
    /** How many times longer than a plain one a handshake may take. */
    default int patience() {
        return 1;
    }

    /** Ends the handshake of a dial at the deadline, unless it is closed before. */
    Fuse fuse(Socket raw, long deadline);

    /**
     * Shakes hands on a socket that has a channel. Blocks; call it under a {@link #fuse}.
     *
     * @throws HandshakeFailed with the reason, for the operator; any other exception means that the connection broke
     */
    Layer dialled(Socket raw) throws IOException;

    /** The same at the accepting end. Null if the other end has closed the socket without sending anything. */
    AcceptedLayer accepted(Socket raw) throws IOException;

    /**
     * Checks the first byte that arrived.
     *
     * @throws HandshakeFailed the other end uses TLS and this one does not; the reverse is noticed in the handshake
     */
    void check(int firstByte) throws HandshakeFailed;

    /** Tests make connections here that fail. */
    default Connection connection(Socket raw, Layer layer, Member remote) {
        return new Connection(raw.getChannel(), layer, remote);
    }
}
