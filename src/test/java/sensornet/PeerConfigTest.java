package sensornet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class PeerConfigTest {
    /** Programs call its constructors, so each further component would leave one more of them behind for ever. */
    @Test
    void numberOfRecordComponentsAndConstructorsIsUnchanged() {
        String advice = "PeerConfig is frozen: see \"Adding an option\" in docs/architecture.md";
        assertEquals(30, PeerConfig.class.getRecordComponents().length, advice);
        assertEquals(4, PeerConfig.class.getDeclaredConstructors().length, advice);
    }
}
