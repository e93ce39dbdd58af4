package sensornet.sim;

import static sensornet.sim.Flow.flow;

import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.replication.wire.Message;

/** Tests that a host takes part with the default timeouts while each of its flushes takes up to 3 s (G11). */
class ScenarioSlowDiskTest {
    private static final long FLUSH_MS = 3_000;
    private static final long BOUND_MS = 190_000;

    @ParameterizedTest
    @ValueSource(longs = {1_400, FLUSH_MS})
    void slowHostThatLosesAMergeRejoinsAtItsFirstAttempt(long flushMs) {
        ScenarioGroup group = ScenarioGroup.withProductTimes(1, "A", "B", "S");
        group.besideALongerHistory("A", "S");
        group.host("S").slowFlushes(flushMs);
        group.heal();
        group.await("S joins", () -> group.view("S") == null);
        Searches searches = watch(group, "S");
        group.awaitViewWithin(BOUND_MS, "A", "S");
        group.awaitWithin(BOUND_MS, "S shows all rows", () -> group.delivered("S") == 39);
        searches.checkNone("G11-slow-host-joins", group.sim);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void slowHostJoinsAtItsFirstAttempt(int quorum) {
        ScenarioGroup group = ScenarioGroup.withProductTimes(quorum, "A", "B", "S");
        group.start("A", "B");
        group.awaitView("A", "B");
        group.feed("A", 9);
        group.host("S").slowFlushes(FLUSH_MS);
        group.start("S");
        Searches searches = watch(group, "S");
        group.awaitViewWithin(BOUND_MS, "A", "B", "S");
        group.awaitWithin(BOUND_MS, "S shows all rows", () -> group.delivered("S") == 9);
        searches.checkNone("G11-slow-host-joins", group.sim);
    }

    /** B becomes the leader, and C stays a member. */
    @ParameterizedTest
    @CsvSource({"1, B", "1, C", "2, B", "2, C"})
    void slowHostStaysInTheGroupDuringAFailover(int quorum, String slow) {
        ScenarioGroup group = threeHosts(quorum);
        group.host(slow).slowFlushes(FLUSH_MS);
        group.feed(slow, 1);
        group.run(10);
        Searches searches = watch(group, "B", "C");
        group.crash("A");
        group.awaitViewWithin(BOUND_MS, "B", "C");
        group.feed("C", 1);
        group.awaitWithin(BOUND_MS, "both show the new rows", () -> group.delivered("B") == 11 && group.delivered("C") == 11);
        searches.checkNone("G11-slow-host-stays", group.sim);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void hungDiskIsRemovedWithinTheHeartbeatTimeout(boolean duringFailover) {
        ScenarioGroup group = threeHosts(1);
        group.hangDisk("C", true);
        group.feed("B", 1);
        if (duringFailover) {
            group.crash("A");
        }
        group.awaitWithin(20_500, "B shows the row without C", () -> group.delivered("B") == 10);
    }

    @Test
    void roundGoesOnWithoutAPeerThatSendsOnlyWait() {
        ScenarioGroup group = threeHosts(1);
        group.ignore(flow(Message.Promise.class, "C", "B"));
        group.crash("A");
        for (int second = 0; second < 21; second++) {
            group.run(1_000);
            group.inject("C", "B", new Message.Wait());
            group.check("B waits for the heartbeat timeout", second >= 19 || group.view("B") == null);
        }
        group.same(1, group.state("B").view().members().size(), "the members of B's view");
    }

    private static ScenarioGroup threeHosts(int quorum) {
        ScenarioGroup group = ScenarioGroup.withProductTimes(quorum, "A", "B", "C");
        group.start("A", "B", "C");
        group.awaitView("A", "B", "C");
        group.check("A leads", group.leads("A"));
        group.feed("A", 9);
        group.awaitDelivered(9, "A", "B", "C");
        return group;
    }

    private static Searches watch(ScenarioGroup group, String... hosts) {
        return Searches.of(Arrays.stream(hosts).map(group::host).toList());
    }
}
