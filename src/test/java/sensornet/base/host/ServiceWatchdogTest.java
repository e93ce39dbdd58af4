package sensornet.base.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ServiceWatchdogTest {
    private final List<String> sent = new ArrayList<>();
    private boolean arrives = true;
    private Optional<String> stalled = Optional.empty();
    private long startWork;
    private final ServiceWatchdog watchdog = new ServiceWatchdog(message -> arrives && sent.addAll(message), () -> startWork);

    private List<String> check() {
        sent.clear();
        watchdog.check();
        return sent;
    }

    @Test
    void startupExtendsTheTimeoutAndReadyIsResentUntilDelivered() {
        assertEquals(List.of("EXTEND_TIMEOUT_USEC=120000000", "WATCHDOG=1"), check());
        watchdog.ready(() -> stalled);
        arrives = false;
        check();
        arrives = true;
        assertEquals(List.of("READY=1", "WATCHDOG=1"), check());
    }

    @Test
    void timeoutIsNotExtendedIfStartupHangsOrTakesTooLong() {
        check();
        assertEquals(List.of(), check());
        for (startWork = 1; startWork < 400; startWork++) {
            assertEquals(startWork >= 360, check().isEmpty());
        }
    }

    @Test
    void watchdogPingIsSentOnlyWhileNoComponentIsStalled() {
        watchdog.ready(() -> stalled);
        check();
        stalled = Optional.of("The store");
        assertEquals(List.of(), check());
        stalled = Optional.empty();
        assertEquals(List.of("WATCHDOG=1"), check());
    }

    @Test
    void timeoutIsExtendedIfStartupProgressCannotBeMeasured() {
        startWork = -1;
        check();
        assertEquals(List.of("EXTEND_TIMEOUT_USEC=120000000", "WATCHDOG=1"), check());
    }
}
