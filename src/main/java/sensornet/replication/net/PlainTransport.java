package sensornet.replication.net;

import java.io.IOException;
import java.io.InputStream;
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
    public AcceptedLayer accepted(Socket raw) {
        return new Clear(raw);
    }

    /** No word of the protocol begins with such a byte. */
    @Override
    public void check(int firstByte) throws HandshakeFailed {
        if (firstByte == Tls.HANDSHAKE_RECORD || firstByte == Tls.ALERT_RECORD) {
            throw new HandshakeFailed("tls_mismatch", "it uses TLS and this peer does not: start this one with"
                    + " --key-file or --tls-keystore too, or that one without");
        }
    }

    private record Clear(Socket raw) implements AcceptedLayer {
        @Override
        public InputStream input() throws IOException {
            return raw.getInputStream();
        }

        @Override
        public void write(byte[] bytes) throws IOException {
            raw.getOutputStream().write(bytes);
        }

        @Override
        public String contradiction(String id) {
            return null;
        }
    }
}
