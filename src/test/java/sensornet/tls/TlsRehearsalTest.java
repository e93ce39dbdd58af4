package sensornet.tls;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class TlsRehearsalTest {
    @Test
    void warmUpCompletesATlsHandshake() throws IOException {
        assertTrue(TlsRehearsal.run(Tls.of(List.of(GroupKey.random()), "attic")));
    }
}
