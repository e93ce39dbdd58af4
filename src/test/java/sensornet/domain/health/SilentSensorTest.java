package sensornet.domain.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.Needs;
import sensornet.sensor.Eventually;

class SilentSensorTest {
    @Test
    void aSensorIsSilentUntilItsFirstValueAndSaysWhatIsWrong(@TempDir Path dir) {
        Needs.unix("sh");
        String command = "exec:test -e " + dir.resolve("ready") + " && echo '{\"temperature\":20.5}'";
        try (Measuring peer = new Measuring(dir, List.of("attic=" + command, "hall=mock", "input=stdin", "follow=follow:exit 7", "nobody=none"))) {
            List<String> all = List.of("attic", "input", "follow");
            Eventually.until(() -> "three, and not " + peer.sensors.silent(), () -> ids(peer).equals(all));
            Eventually.until(() -> "reasons: " + peer.sensors.silent(), () -> peer.sensors.silent().stream().allMatch(s -> s.reason() != null));
            assertEquals("exec", peer.sensors.silent().get(0).source());
            String reason = peer.sensors.silent().get(0).reason();
            assertTrue(reason.contains("'test' failed: exit code 1") && !reason.contains("test -e"), reason + ": a command can hold a password");
            assertEquals("it has ended", peer.sensors.silent().get(1).reason());
            dir.resolve("ready").toFile().mkdir();
            Eventually.until(() -> "attic has a value: " + peer.sensors.silent(), () -> ids(peer).equals(List.of("input", "follow")));
        }
    }

    private static List<String> ids(Measuring peer) {
        return peer.sensors.silent().stream().map(SilentSensor::id).toList();
    }
}
