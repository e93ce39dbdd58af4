package sensornet.bridge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.hivemq.client.mqtt.datatypes.MqttTopic;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.base.Counters;
import sensornet.bridge.common.ProgressLine;
import sensornet.bridge.mqtt.MqttOutput;
import sensornet.bridge.mqtt.MqttOutputs;
import sensornet.bridge.mqtt.Publication;
import sensornet.bridge.mqtt.Publisher;
import sensornet.bridge.mqtt.Topics;
import sensornet.client.HttpText;
import sensornet.client.ReadingFeed;
import sensornet.client.ReadingProgress;
import sensornet.http.HttpFront;

class StrangersPageTest {
    private static final String HEADER = "sequence,timestamp,sensor_id,temperature_c,humidity_percent,pressure_hpa,origin,n,position\n";

    /** Without TLS anybody may answer in the place of a peer. The bridge has to go on, with the next one. */
    @Test
    void aReadingThatNoSensorCanHaveGivenEndsTheAnswerAndNotTheBridge() throws IOException {
        List<String> topics = new ArrayList<>();
        Publisher broker = new Publisher() {
            @Override
            public void send(Publication publication) {
                topics.add(MqttTopic.of(publication.topic()).toString()); // as the client does
            }

            @Override
            public void settle() {
                // Everything has arrived.
            }
        };
        try (HttpFront front = new HttpFront(InetAddress.getLoopbackAddress(), 0, null, null, new Counters())) {
            front.serve("/readings", exchange -> {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write((HEADER + "1,2026-01-01T00:00:00Z,s,1,,,a/1,1,x-1\n2,2026-01-01T00:00:00Z,#,1,,,a/1,2,x-2\n")
                        .getBytes(StandardCharsets.US_ASCII));
            });
            front.start();
            ReadingProgress progress = new ReadingProgress();
            MqttOutput output = MqttOutputs.plain(broker, new Topics("t"), progress,
                    new ProgressLine(new PrintStream(PrintStream.nullOutputStream())));
            IOException refused = assertThrows(IOException.class,
                    () -> new ReadingFeed(new HttpText(null), progress, 1, true, output).read(front.address(), ""));
            assertTrue(refused.getMessage().contains(front.address()), refused.getMessage());
            assertEquals("t/readings/s", topics.get(0));
            assertTrue(progress.isNew("a/1", 2));
        }
    }
}
