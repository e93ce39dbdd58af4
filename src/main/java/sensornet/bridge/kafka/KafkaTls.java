package sensornet.bridge.kafka;

import javax.net.ssl.SSLEngine;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/**
 * Kafka's own TLS, except that no session is resumed. On Java 17, Kafka's client keeps a ticket from a server whose handshake has failed, and uses it
 * when it connects again. A stranger with only a copy of the broker's certificate would then get the password.
 *
 * <p>The class is public because Kafka's client creates it, and calls it on its own thread. See "TLS handshakes" in docs/internals/evidence.md.
 */
public final class KafkaTls extends DefaultSslEngineFactory {
    /** JSSE finds an earlier session by host and port, and needs the port for nothing else. It still checks the host against the certificate. */
    private static final int NO_PORT = -1;

    @Override
    public SSLEngine createClientSslEngine(String host, int port, String endpointIdentification) {
        return super.createClientSslEngine(host, NO_PORT, endpointIdentification);
    }
}
