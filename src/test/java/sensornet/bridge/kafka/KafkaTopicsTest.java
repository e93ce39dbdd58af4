package sensornet.bridge.kafka;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.FreePorts;
import sensornet.bridge.common.TargetFailure;

class KafkaTopicsTest {
    private static final int VERSIONS = 18;
    private static final int UNSUPPORTED = 35;

    /** Answers as a broker of 2016 that knows one kind of request: which ones it knows. */
    private static void answer(ServerSocket server) {
        while (!server.isClosed()) {
            try (Socket socket = server.accept()) {
                DataInputStream in = new DataInputStream(socket.getInputStream());
                DataOutputStream out = new DataOutputStream(socket.getOutputStream());
                while (true) {
                    byte[] request = new byte[in.readInt()];
                    in.readFully(request);
                    out.writeInt(4 + 2 + 4 + 6);
                    out.write(request, 4, 4); // the request's number
                    out.writeShort(request[3] == 0 ? 0 : UNSUPPORTED); // its version
                    out.writeInt(1);
                    out.writeShort(VERSIONS);
                    out.writeInt(0);
                    out.flush();
                }
            } catch (IOException e) {
                // The client or the test has ended.
            }
        }
    }

    private static TargetFailure refused(int port) {
        return assertThrows(TargetFailure.class, () -> {
            try (KafkaTopics topics = new KafkaTopics(new KafkaTarget(List.of("127.0.0.1:" + port), "t", "g", Map.of()))) {
                topics.prepare();
            }
        });
    }

    @Test
    @Tag("long")
    void aBrokerThatIsTooOldIsNamedAsSuch() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getByName("127.0.0.1"))) {
            Thread broker = new Thread(() -> answer(server), "old-broker");
            broker.setDaemon(true);
            broker.start();
            TargetFailure refused = refused(server.getLocalPort());
            assertTrue(refused.isLasting() && refused.getMessage().contains("too old"), refused.getMessage());
        }
    }

    @Test
    void anAddressWhereNobodyListensIsNamedAtOnce() throws IOException {
        int port = FreePorts.next();
        TargetFailure refused = refused(port);
        assertTrue(!refused.isLasting() && refused.getMessage().matches("no broker answers at 127\\.0\\.0\\.1:" + port + " \\(.+\\)"),
                refused.getMessage());
    }
}
