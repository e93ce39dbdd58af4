package sensornet.sensor.listen;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.sensor.SensorSpec;

class ListenSettingsTest {
    private static List<ListenSettings> onLan(List<String> sensors, String... options) {
        List<SensorSpec> specs = SensorSpec.parseAll(sensors, "p");
        for (String option : options) {
            specs = SensorSpec.withOption(specs, option);
        }
        return ListenSettings.of(specs, false);
    }

    private static void assertRefused(String words, List<String> sensors, String... options) {
        String message = assertThrows(IllegalArgumentException.class, () -> onLan(sensors, options)).getMessage();
        assertTrue(message.contains(words), message);
    }

    @Test
    void eachLineOfTheTokenFileIsAValidTokenAndIsMasked(@TempDir Path dir) throws IOException {
        Path file = Files.writeString(dir.resolve("token"), "0123456789abcdef\r\n\r\n token-of-another-host\r\n");
        ListenSettings port = onLan(List.of("listen:8086"), "token-file=" + file, "shared=true", "dedup=5s").get(0);
        assertEquals(List.of(true, true, false),
                Stream.of("0123456789abcdef", "token-of-another-host", "").map(port.token()::isValue).toList());
        assertEquals("*** ***", port.masked("0123456789abcdef token-of-another-host"));
    }

    @Test
    void tokenFileAppliesToEachPortUnlessThePortOptsOut(@TempDir Path dir) throws IOException {
        Path file = Files.writeString(dir.resolve("token"), "0123456789abcdef\r\n");
        List<ListenSettings> all = onLan(List.of("a=listen:8086", "mock", "b=listen:8087"), "b:token-file=none", "token-file=" + file);
        assertNull(all.get(1).token());
        assertTrue(all.get(0).token().isValue("0123456789abcdef"));
        assertEquals("'***' and '***...', 0123", all.get(0).masked("'0123456789ABCDEF' and '0123456...', 0123"));
    }

    @Test
    void invalidListenSettingsAreRefusedWithTheReason(@TempDir Path dir) {
        assertRefused("token-file=none", List.of("listen:8086"));
        assertRefused("must end in a port", List.of("listen:0.0.0.0:80"));
        assertRefused("must end in a port", List.of("listen:65536"));
        assertRefused("twice", List.of("listen:1", "listen:1"), "token-file=none");
        assertRefused("does not name a listen source", List.of("a=listen:1"), "b:token-file=none");
        assertRefused("does not exist", List.of("listen:1"), "token-file=" + dir.resolve("missing"));
    }
}
