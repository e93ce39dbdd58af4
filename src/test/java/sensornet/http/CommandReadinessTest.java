package sensornet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.model.View;
import sensornet.monitor.status.Snapshot;
import sensornet.replication.group.Phase;
import sensornet.replication.logbook.Roster;

class CommandReadinessTest {
    @ParameterizedTest
    @CsvSource({"JOINING,in no view: joining", "MEMBER,it is fetching the logbook"})
    void peerThatStillFetchesTheHistoryOrTheLogbookIsNotReady(Phase phase, String expected) {
        Member self = new Member(new Identity("a", 1), "127.0.0.1", 1);
        View view = phase == Phase.MEMBER ? new View(null, List.of(self), true) : null;
        Snapshot state = new Snapshot(null, self, "g", null, phase, view, true, false, 1, 0, 0, 0, 0, 0,
                null, 0, List.of(), 0, 0, List.of(), null, 0, null, null, null, List.of(), null, List.of(), List.of(), null);
        Roster notCaughtUp = new Roster("a", List.of("a"), true, false);
        assertEquals(Optional.of(expected), CommandReadiness.obstacle(state, notCaughtUp, null, null));
    }
}
