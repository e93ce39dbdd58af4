package sensornet.replication.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutdatedHostsTest {
    private Duration now = Duration.ZERO;
    private final OutdatedHosts hosts = new OutdatedHosts(() -> now.toNanos());

    @Test
    void hostIsForgottenHalfAMinuteAfterItsLastHandshake() {
        hosts.onRefused("off");
        hosts.onRefused("running");
        now = Duration.ofSeconds(29);
        hosts.onRefused("running");
        assertEquals(List.of("off", "running"), hosts.recent());
        now = Duration.ofSeconds(30);
        assertEquals(List.of("running"), hosts.recent());
    }
}
