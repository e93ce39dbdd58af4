package sensornet.process.lessons;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.Readings;
import sensornet.process.WrittenRows;

/** Three peers take readings at the same time. The leader's sequencer numbers them, so all three write the same files. */
class DataHandlingIT {
    @RegisterExtension
    final Peers peers = Peers.forLesson();

    @Test
    void allPeersWriteTheSameCsvFiles() throws IOException {
        // Each peer is a process of its own, java -jar peer.jar, which takes readings from its standard input.
        List<PeerProcess> three = peers.startAll("peer1", "peer2", "peer3");
        Peers.awaitOneGroup(three);

        // Each gets 200 readings of its own sensor, in turns of 50, and one has a second sensor.
        for (int first = 1; first <= 200; first += 50) {
            for (PeerProcess peer : three) {
                peer.feed(Readings.lines("sensor-" + peer.id(), first, first + 49));
            }
        }
        three.get(0).feed(Readings.lines("attic", 1, 10));

        // The files of all three are the same bytes, and together they hold the numbers 1 to 610 without a gap.
        WrittenRows csv = Peers.awaitSameRows(610, three);
        assertEquals(Set.of("attic", "sensor-peer1", "sensor-peer2", "sensor-peer3"), csv.bySensor().keySet());
        for (PeerProcess peer : three) {
            // No reading of its sensor is missing, doubled or out of order.
            assertEquals(Readings.rows(1, 200), csv.readings("sensor-" + peer.id()));
            String file = peer.id() + "/attic.csv";
            peers.show(file + ": " + Files.readAllLines(peer.dataDir().resolve(file)).get(10));
        }
    }
}
