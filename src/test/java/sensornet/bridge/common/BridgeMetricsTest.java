package sensornet.bridge.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;
import sensornet.cli.common.UsageException;
import sensornet.client.HttpText;
import sensornet.feed.TestRecord;

class BridgeMetricsTest {
    private static ParseResult options(String... args) {
        CommandSpec spec = CommandSpec.create();
        BridgeMetrics.addTo(spec);
        return new CommandLine(spec).parseArgs(args);
    }

    private static List<String> numbers(String address) throws IOException {
        return new HttpText(null).get(address, "/metrics", 5_000, 10_000).lines().filter(line -> !line.startsWith("#")).toList();
    }

    @Test
    void prometheusSeesHowFarTheBridgeIs() throws IOException, UsageException {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        ProgressLine line = new ProgressLine(new PrintStream(said, true, StandardCharsets.UTF_8));
        try (BridgeMetrics metrics = new BridgeMetrics(options("--http-port", "0"), line)) {
            String address = said.toString(StandardCharsets.UTF_8).replaceAll("(?s).*http://([^/]+)/.*", "$1");
            line.begin(7);
            assertEquals(List.of("sensornet_bridge_active 1.0", "sensornet_bridge_failures_total 0.0", "sensornet_bridge_readings_total 0.0",
                    "sensornet_bridge_sequence 7.0"), numbers(address));
            line.sent(3, TestRecord.reading("10", "2026-01-01T00:00:00Z", "s"));
            line.failed("broken");
            line.end();
            assertEquals(List.of("sensornet_bridge_active 0.0", "sensornet_bridge_failures_total 1.0", "sensornet_bridge_readings_total 3.0",
                    "sensornet_bridge_sequence 10.0"), numbers(address));
        }
    }

    @Test
    void anAddressOfAnotherMachineIsNotTakenForATroubleWithThePort() {
        assertEquals("--http-bind 198.51.100.1 must be an address of this machine", assertThrows(UsageException.class,
                () -> new BridgeMetrics(options("--http-port", "0", "--http-bind", "198.51.100.1"), null)).getMessage());
    }

    @Test
    void aWrongPortIsNamed() {
        assertThrows(UsageException.class, () -> new BridgeMetrics(options("--http-port", "x"), null));
        assertThrows(UsageException.class, () -> new BridgeMetrics(options("--http-bind", "127.0.0.1"), null));
    }
}
