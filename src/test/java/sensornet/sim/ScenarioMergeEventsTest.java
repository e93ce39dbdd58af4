package sensornet.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.replication.group.ViewListener;

/** Both sides report a merge, and nobody mistakes an ordinary join for one. */
class ScenarioMergeEventsTest {
    private ScenarioGroup group = ScenarioGroup.inDefaultMode("A", "B", "C").withNineRows("A", "B", "C");

    /** Returns a growing list with the first sentence of each merge event of that peer. */
    private List<String> eventsOf(String peer) {
        List<String> events = new ArrayList<>();
        group.state(peer).addListener(new ViewListener() {
            @Override
            public void onInstalled() {
            }

            @Override
            public void onMerge(String sentence) {
                events.add(group.named(sentence).split("\\. ")[0]);
            }
        });
        return events;
    }

    private void partition() {
        group.split("A | B C");
        group.awaitView("A");
        group.awaitView("B", "C");
    }

    private void record(String peer, int readings) {
        int before = group.delivered(peer);
        group.feed(peer, readings);
        group.awaitDelivered(before + readings, peer);
    }

    private void heal() {
        group.heal();
        group.awaitView("A", "B", "C");
        group.run(1_000);
    }

    @Test
    void eachHostOnTheLosingSideReportsItsRenumberedReadings() {
        partition();
        record("A", 5);
        record("C", 2);
        List<String> winner = eventsOf("A");
        List<List<String>> losers = List.of(eventsOf("B"), eventsOf("C"));
        heal();
        assertEquals(List.of("Merged C, B into this group"), winner);
        losers.forEach(events -> assertEquals(List.of("Merged into the group of A",
                "2 renumbered readings are back in the log, which now ends at sequence 16"), events));
    }

    @Test
    void mergeIsReportedOncePerSideEvenIfTheLosingSideRecordedNothing() {
        partition();
        record("B", 5);
        List<List<String>> events = List.of(eventsOf("A"), eventsOf("B"), eventsOf("C"));
        heal();
        group.crash("C");
        group.awaitView("A", "B");
        assertEquals(List.of(List.of("Merged into the group of B"), List.of("Merged A into this group"), List.of()), events);
    }

    @Test
    void mergeIsReportedForAHostThatRecordedAloneAndThenRestarted() {
        partition();
        record("A", 1);
        record("B", 5);
        group.crash("A");
        group.heal();
        group.start("A");
        List<String> winner = eventsOf("B");
        List<String> loser = eventsOf("A");
        heal();
        assertEquals(List.of("Merged A into this group"), winner);
        assertEquals(List.of("Merged into the group of B", "1 renumbered reading is back in the log, which now ends at sequence 15"),
                loser);
    }

    /** The host that stopped last has views without readings, whose numbers are above those of the restarted group. */
    @Test
    void restartOfTheWholeGroupIsNotReportedAsAMerge() {
        for (String peer : List.of("A", "B", "C")) {
            group.leave(peer);
            group.run(6_000);
        }
        group.start("A");
        group.awaitView("A");
        record("A", 3);
        group.start("B", "C");
        List<List<String>> events = List.of(eventsOf("A"), eventsOf("B"), eventsOf("C"));
        heal();
        assertEquals(List.of(List.of(), List.of(), List.of()), events);
    }

    @Test
    void returnOfAHostWhoseReadingsHaveExpiredIsNotReportedAsAMerge() {
        group = ScenarioGroup.keepingFor(10_000, "A", "B", "C").withNineRows("A", "B", "C");
        group.crash("C");
        group.awaitView("A", "B");
        record("A", 3);
        group.crash("B");
        group.awaitView("A");
        record("A", 3);
        group.await("all readings have expired", () -> group.trimmed("A") == 15);
        group.start("B", "C");
        List<List<String>> events = List.of(eventsOf("A"), eventsOf("B"), eventsOf("C"));
        heal();
        assertEquals(List.of(List.of(), List.of(), List.of()), events);
    }

    /** At the second restart, the journal ends in a view without readings, which the group has forgotten. */
    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void restartOfOneHostIsNotReportedAsAMerge(int missedReadings) {
        List<String> leader = eventsOf("A");
        for (int restart = 0; restart < 2; restart++) {
            group.crash("C");
            group.awaitView("A", "B");
            record("B", missedReadings);
            group.start("C");
            List<String> restarted = eventsOf("C");
            heal();
            assertEquals(List.of(), restarted);
        }
        assertEquals(List.of(), leader);
    }
}
