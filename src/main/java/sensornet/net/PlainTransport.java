package sensornet.net;

import java.net.Socket;
import sensornet.base.Fuse;
import sensornet.tls.Tls;

/** TCP without encryption, for a trusted network. */
final class PlainTransport implements Transport {
    /** None: {@link LineInput} keeps the deadline. */
    @Override
    public Fuse fuse(Socket raw, long deadline) {
        return Fuse.NONE;
    }

    @Override
    public Layer dialled(Socket raw) {
        return new PlainLayer(raw.getChannel());
    }

    @Override
    public Socket accepted(Socket raw) {
        return raw;
    }

    /** No word of the protocol begins with such a byte. */
    @Override
    public void check(int firstByte) throws HandshakeFailed {
        if (firstByte == Tls.HANDSHAKE_RECORD || firstByte == Tls.ALERT_RECORD) {
            throw new HandshakeFailed("tls_mismatch", "it uses TLS and this peer does not: start this one with"
                    + " --tls-keystore too, or that one without");
        }
    }

    @Override
    public String contradiction(Socket talk, String id) {
        return null;
    }
}
