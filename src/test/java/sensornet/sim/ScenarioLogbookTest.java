package sensornet.sim;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import sensornet.FullTier;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.EventText;
import sensornet.replication.logbook.Events;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.Logbook.Outcome;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.logbook.LogbookFullException;
import sensornet.replication.wire.Message;

/** The logbook in a group. {@link Logbooks} checks each confirmation against the disks, and each "caught up" against the others. */
@FullTier
class ScenarioLogbookTest {
    private ScenarioGroup g = ScenarioGroup.withLogbook(1, "A", "B", "C");

    private SimLogbook book(String name) {
        return g.sim.logbooks.of(g.host(name));
    }

    private Logbook logbook(String name) {
        return book(name).logbook;
    }

    private List<Outcome> put(String at, String key, String text) {
        return g.sim.logbooks.append(g.host(at), Edit.put("rule", key, Map.of("text", text)));
    }

    private void assertConfirmed(List<Outcome> outcome) {
        g.await("an outcome", () -> !outcome.isEmpty());
        g.same(List.of(Outcome.CONFIRMED), outcome, "outcome");
    }

    private List<String> rules(String at) {
        return logbook(at).all("rule").stream().map(event -> event.field("text")).sorted().toList();
    }

    private void awaitCaughtUp(String... names) {
        g.awaitView(names);
        g.await("caught up", () -> Arrays.stream(names).allMatch(name -> book(name) == null || logbook(name).roster().caughtUp()));
    }

    private void converge() {
        g.converge();
        g.sim.logbooks.finish();
    }

    @Test
    void confirmedRuleSurvivesAPowerFailureOfAllHosts() {
        g.withNineRows("A", "B", "C");
        assertConfirmed(put("C", "1", "above -15"));
        List.of("A", "B", "C").forEach(g::powerCut);
        g.start("B");
        g.same(List.of("above -15"), rules("B"), "rules");
        converge();
    }

    @Test
    void hostFetchesAMissedEventBeforeTakingOverRaisingAlarms() {
        g.withNineRows("A", "B", "C");
        g.cutOneWay("A", "B");
        List<Outcome> outcome = put("C", "1", "acknowledged");
        g.await("A has it", () -> !rules("A").isEmpty());
        g.crash("A");
        g.heal();
        g.await("B watches", () -> logbook("B").roster().isWatcher());
        g.same(List.of("acknowledged"), rules("B"), "rules");
        assertConfirmed(outcome);
    }

    @Test
    void bothSidesOfAPartitionAcceptEditsAndTheMergeKeepsThemAll() {
        g = ScenarioGroup.withLogbook(2, "A", "B", "C").withNineRows("A", "B", "C");
        assertConfirmed(put("A", "old", "old"));
        g.split("A B | C");
        awaitCaughtUp("C");
        g.check("C does not record", !logbook("C").roster().recording());
        assertConfirmed(put("C", "c", "of C"));
        assertConfirmed(g.sim.logbooks.append(g.host("C"), Edit.remove("rule", "old")));
        assertConfirmed(put("B", "b", "of B"));
        converge();
        g.same(List.of("of B", "of C"), rules("A"), "rules");
    }

    @Test
    void joiningPeerWithAHigherIdDoesNotTakeOverRaisingAlarms() {
        g.withNineRows("B", "C");
        g.start("A");
        awaitCaughtUp("B", "A", "C");
        g.same(List.of("p2", "p3", "p1"), logbook("A").roster().members(), "members");
    }

    @Test
    void ruleWrittenOnAFullDiskIsReplicatedButNotConfirmed() {
        g.withNineRows("A", "B", "C");
        g.sim.logbooks.disk(g.host("B")).fillUp(5);
        List<Outcome> outcome = put("B", "1", "above -15");
        g.awaitWithin(31_000, "an outcome", () -> !outcome.isEmpty());
        g.same(List.of(Outcome.UNCONFIRMED), outcome, "outcome");
        g.same(List.of("above -15"), rules("C"), "rules");
        converge();
    }

    @Test
    void logbookSyncRecoversFromTheLossOfEachMessageType() {
        for (Class<? extends Message> kind : List.of(Message.LogbookHave.class, Message.LogbookStart.class, Message.LogbookPull.class,
                Message.LogbookEvents.class, Message.LogbookStored.class)) {
            g = ScenarioGroup.withLogbook(1, "A", "B", "C").withNineRows("A", "B");
            assertConfirmed(put("B", "1", "before"));
            g.lose(new Flow(kind, "A", "C"));
            g.lose(new Flow(kind, "C", "A"));
            g.start("C");
            g.awaitView("A", "B", "C");
            assertConfirmed(put("C", "2", "after"));
            g.same(List.of("after", "before"), rules("C"), "rules without " + kind);
        }
    }

    @Test
    void memberWithAnUnreadableLogbookDelaysReadinessToRaiseAlarmsByTenSeconds() {
        g.start("B");
        assertConfirmed(put("B", "1", "unreadable"));
        g.crash("B");
        g.withNineRows("A", "C");
        g.start("B");
        g.sim.logbooks.disk(g.host("B")).failReads(true);
        g.awaitView("A", "B", "C");
        g.run(9_000);
        g.check("A waits", !logbook("A").roster().isWatcher());
        g.run(1_500);
        g.check("A watches", logbook("A").roster().isWatcher());
        g.sim.logbooks.disk(g.host("B")).failReads(false);
        converge();
    }

    /** More origins than one LOGBOOK_HAVE names, and more events than one block of the index. */
    @Test
    void restartedPeerFetchesOnlyTheEndOfALongLogbook() {
        g.withNineRows("A", "B");
        List<String> history = IntStream.rangeClosed(1, 2_100)
                .mapToObj(i -> EventText.encode(Events.churn(i * 0x9E3779B97F4A7C15L, 2L * i - 1))).toList();
        g.sim.logbooks.plant(g.host("A"), history);
        awaitCaughtUp("A", "B");
        g.await("B has all", () -> book("B").log.stored() == 2_100);
        g.crash("B");
        g.awaitView("A");
        assertConfirmed(put("A", "1", "missed"));
        g.forgetSent();
        g.start("B");
        awaitCaughtUp("A", "B");
        g.same(List.of("missed"), rules("B"), "rules");
        g.check("only the last block is sent", g.sent(new Flow(Message.LogbookEvents.class, "A", "B")).stream()
                .allMatch(m -> ((Message.LogbookEvents) m).from() >= 2_048));
    }

    @Test
    void fullLogbookRefusesNewEntriesUntilOneIsRemoved() {
        g.withNineRows("A");
        Map<String, String> large = Map.of("a", "x".repeat(2_000), "b", "x".repeat(2_000), "c", "x".repeat(2_000), "d", "x".repeat(2_000));
        g.check("says what to do", assertThrows(LogbookFullException.class, () -> {
            for (int i = 0; i < 1_000; i++) {
                logbook("A").append("", Edit.put("note", "n" + i, large));
                g.run(10);
            }
        }).getMessage().contains("remove"));
        LogbookEvent removal = logbook("A").append("", Edit.remove("note", "n0"));
        g.check("there is room again", logbook("A").append("", Edit.put("note", "m0", large)).clock() > removal.clock());
    }
}
