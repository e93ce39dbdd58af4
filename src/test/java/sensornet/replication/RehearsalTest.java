package sensornet.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.core.spi.FilterReply;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import sensornet.base.LogLines;
import sensornet.monitor.status.Timeline;

class RehearsalTest {
    /** A change of the protocol may ask the made-up disk for something that it does not answer. Nothing else would show that. */
    @Test
    void theMadeUpPeersBecomeAGroupAndReplaceTheirLeader() {
        assertTrue(Rehearsal.run(Timeline::new));
    }

    @Test
    void whatTheRealPeerLogsMeanwhileIsLeftToItsConfiguration() {
        Rehearsal.Silence silence = new Rehearsal.Silence();
        assertEquals(FilterReply.NEUTRAL, CompletableFuture.supplyAsync(() -> silence.decide(null, null, null, "", null, null)).join());
    }

    @Test
    void nobodyReadsOfTheMadeUpPeers() throws ClassNotFoundException {
        Class<?> tellsOfViews = Class.forName("sensornet.replication.group.ViewLog");
        try (LogLines log = new LogLines(tellsOfViews)) {
            Rehearsal.run(Timeline::new);
            LoggerFactory.getLogger(tellsOfViews).info("afterwards");
            assertEquals(List.of("afterwards"), log.all());
        }
    }
}
