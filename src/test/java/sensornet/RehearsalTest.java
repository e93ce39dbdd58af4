package sensornet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import sensornet.base.LogLines;

class RehearsalTest {
    /** A change of the protocol may ask the made-up disk for something that it does not answer. Nothing else would show that. */
    @Test
    void theMadeUpPeersBecomeAGroupAndReplaceTheirLeader() {
        assertTrue(Rehearsal.run());
    }

    @Test
    void nobodyReadsOfTheMadeUpPeers() throws ClassNotFoundException {
        Class<?> tellsOfViews = Class.forName("sensornet.group.ViewLog");
        try (LogLines log = new LogLines(tellsOfViews)) {
            Rehearsal.run();
            LoggerFactory.getLogger(tellsOfViews).info("afterwards");
            assertEquals(List.of("afterwards"), log.all());
        }
    }
}
