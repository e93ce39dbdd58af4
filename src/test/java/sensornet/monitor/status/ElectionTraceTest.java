package sensornet.monitor.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.replication.group.ElectionStep;

class ElectionTraceTest {
    private long now = 1_000_000;
    private final ElectionTrace trace = new ElectionTrace(() -> now);

    private void after(long ms, String word) {
        now += ms;
        trace.onStep(new ElectionStep("a", "b", word, ""));
    }

    private List<String> finish() {
        trace.onElected(Instant.EPOCH, null, "c");
        trace.reset();
        return trace.last().steps().stream().map(timed -> timed.ms() + " " + timed.step().word()).toList();
    }

    @Test
    void stepTimesAreRelativeToTheLeaderLossEvenInALongElection() {
        trace.onLeaderLost("killed");
        after(2, "COORDINATOR");
        after(60_000, "PROMISE");
        assertEquals(List.of("2 COORDINATOR", "60002 PROMISE"), finish());
    }

    @Test
    void traceIncludesMessagesFromJustBeforeTheLeaderLossWasNoticed() {
        after(5, "ELECTION");
        after(3, "OK");
        trace.onLeaderLost("killed");
        after(1, "COORDINATOR");
        assertEquals(List.of("0 ELECTION", "3 OK", "4 COORDINATOR"), finish());
    }

    @Test
    void electionAnsweredByLeaderAliveIsOmittedFromTheNextTrace() {
        after(1, "ELECTION");
        after(1, "LEADER_ALIVE");
        trace.onLeaderLost("killed");
        assertEquals(List.of(), finish());
    }

    @Test
    void oldUnansweredElectionMessageIsOmittedFromTheNextTrace() {
        after(1, "ELECTION");
        after(3_600_000, "COORDINATOR");
        trace.onViewChanging();
        assertEquals(List.of("0 COORDINATOR"), finish());
    }

    @Test
    void messagesBeyondTheMaximumTraceLengthAreCountedButNotListed() {
        trace.onViewChanging();
        for (int i = 0; i < ElectionTrace.MAX_STEPS + 7; i++) {
            after(1, "PROMISE");
        }
        assertEquals(ElectionTrace.MAX_STEPS, finish().size());
        assertEquals(7, trace.last().omitted());
    }
}
