package sensornet.bridge.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.security.cert.CertificateEncodingException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.Needs;
import sensornet.tls.TestCa;

/** Kafka's real client against a server that speaks only TLS, and hands out session tickets as a broker does. */
class KafkaTlsTest {
    private static final TestCa CA = new TestCa("brokers");
    private static final int PATIENCE_MS = 60_000;

    private ServerSocket broker;
    private Admin client;

    /** The certificate is for 127.0.0.1. The client connects again and again by itself. */
    private void start(String host, String protocol) throws IOException, CertificateEncodingException {
        SSLContext context = CA.tls("broker").context();
        context.getServerSessionContext().setSessionTimeout(3_600);
        broker = context.getServerSocketFactory().createServerSocket(0, 10, InetAddress.getByName(host));
        broker.setSoTimeout(PATIENCE_MS);
        String trusted = "-----BEGIN CERTIFICATE-----\n" + Base64.getMimeEncoder().encodeToString(CA.certificate().getEncoded())
                + "\n-----END CERTIFICATE-----";
        client = Admin.create(new KafkaTarget(List.of(host + ":" + broker.getLocalPort()), "readings", "sensors", Map.of("security.protocol", "SSL",
                "ssl.enabled.protocols", protocol, "ssl.truststore.type", "PEM", "ssl.truststore.certificates", trusted)).admin());
    }

    @AfterEach
    void close() throws IOException {
        if (client != null) {
            client.close(Duration.ZERO);
            broker.close();
        }
    }

    /** When the session of the next connection was created. A resumed one keeps that time. */
    private long nextSession() throws IOException {
        try (SSLSocket socket = (SSLSocket) broker.accept()) {
            socket.setSoTimeout(PATIENCE_MS);
            socket.startHandshake();
            assertNotEquals(-1, socket.getInputStream().read(), "the client sends a request");
            socket.shutdownOutput();
            socket.getInputStream().readAllBytes(); // when the client hangs up, it has read the ticket
            return socket.getSession().getCreationTime();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.3", "TLSv1.2"})
    @Tag("long")
    void aBrokerHasToProveItsKeyOnEveryConnection(String protocol) throws Exception {
        start("127.0.0.1", protocol);
        assertNotEquals(nextSession(), nextSession());
    }

    @Test
    @Tag("long")
    void aCertificateForAnotherHostIsStillRefused() throws Exception {
        Needs.linux("a second loopback address");
        start("127.0.0.2", "TLSv1.3");
        var answer = client.listTopics().names();
        assertThrows(IOException.class, this::nextSession);
        assertEquals(SslAuthenticationException.class, assertThrows(ExecutionException.class, answer::get).getCause().getClass());
    }

    @Test
    void producersAndConsumersUseTheSameTls() {
        KafkaTarget target = new KafkaTarget(List.of("127.0.0.1:1"), "readings", "sensors", Map.of());
        assertEquals(KafkaTls.class, target.producer().get("ssl.engine.factory.class"));
        assertEquals(KafkaTls.class, target.consumer().get("ssl.engine.factory.class"));
    }
}
