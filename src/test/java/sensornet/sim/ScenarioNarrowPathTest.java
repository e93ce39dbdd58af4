package sensornet.sim;

import static sensornet.sim.Flow.flow;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sensornet.replication.wire.Message;

/** W has the longer history, behind a path that drops large packets. A, B and C reach each other, so they must record (G11, attack F34). */
class ScenarioNarrowPathTest {
    private static final List<String> HEALTHY = List.of("A", "B", "C");
    private static final int ROWS_OF_W = 330;
    private static final long MINUTE_MS = 60_000;

    private final ScenarioGroup group = ScenarioGroup.withProductTimes(1, "A", "B", "C", "W").besideALongerHistory("W", "A", "B", "C");

    @BeforeEach
    void connectOverANarrowPath() {
        group.feed("W", ROWS_OF_W - 30);
        group.awaitDelivered(ROWS_OF_W, "W");
        group.heal();
        setNarrow(true);
    }

    private void setNarrow(boolean isNarrow) {
        HEALTHY.forEach(host -> group.sim.net.setNarrow(group.host("W"), group.host(host), isNarrow));
    }

    private void awaitOwnGroup() {
        group.awaitWithin(MINUTE_MS, "A reports W", () -> !group.peer("A").avoidedLeaders().isEmpty());
        group.awaitViewWithin(MINUTE_MS, "A", "B", "C");
    }

    @Test
    void groupKeepsItsRowsAndRecordsWithoutAnotherPause() {
        awaitOwnGroup();
        group.same(0L, group.sim.happened().getOrDefault("rows cut", 0L), "rows that were cut");
        Object view = group.view("A").id();
        for (int minute = 1; minute <= 10; minute++) {
            HEALTHY.forEach(host -> group.feed(host, 1));
            group.run(MINUTE_MS);
            group.same(9 + 3 * minute, group.delivered("C"), "rows");
            group.same(List.of(group.peer("W").identity().id()), group.peer("A").avoidedLeaders(), "reported hosts");
        }
        group.same(view, group.view("A").id(), "the view");
    }

    @Test
    void trialsBecomeRarerAndTheGroupsMergeOnceThePathWorks() {
        awaitOwnGroup();
        List<Integer> trials = new ArrayList<>();
        for (int period = 0; period < 2; period++) {
            group.forgetSent();
            group.run(3 * MINUTE_MS);
            trials.add(group.sent(flow(Message.Join.class, null, "W")).size());
        }
        group.check("few trials, and then fewer: " + trials, trials.get(0) <= 5 && trials.get(1) < trials.get(0) && trials.get(1) > 0);

        setNarrow(false);
        group.awaitViewWithin(3 * MINUTE_MS, "A", "B", "C", "W");
        group.awaitDelivered(ROWS_OF_W + 9, "A", "B", "C", "W");
        group.same(List.of(), group.peer("A").avoidedLeaders(), "reported hosts");
        group.converge();
    }

    @Test
    void hostIsNoLongerReportedOnceItHasFailed() {
        awaitOwnGroup();
        group.powerCut("W");
        group.awaitWithin(2 * MINUTE_MS, "W is forgotten", () -> group.peer("A").avoidedLeaders().isEmpty());
    }
}
