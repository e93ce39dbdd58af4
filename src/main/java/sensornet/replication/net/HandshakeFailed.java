package sensornet.replication.net;

import java.io.IOException;

/** The other end uses another transport, or is not trusted. Thrown before any word of the protocol. */
final class HandshakeFailed extends IOException {
    private static final long serialVersionUID = 1;
    private final String counter;

    /**
     * @param counter counts it; also the key of the limited log
     * @param reason continues the sentence "refused a connection from ...: "
     */
    HandshakeFailed(String counter, String reason) {
        super(reason);
        this.counter = counter;
    }

    String counter() {
        return counter;
    }
}
