package sensornet.monitor.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import sensornet.monitor.notify.delivery.Drill;
import sensornet.monitor.notify.delivery.DrillSent;
import sensornet.monitor.notify.delivery.PhoneAnswer;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.MemoryLogbooks;

class PastDrillTest {
    private static final long MINUTE = 60_000;
    private static final String KEY = "1".repeat(16);
    private static final Map<String, String> PHONES = Map.of("a", "Anna", "b", "ben", "c", "Cleo", "d", "Dan", "e", "Eve");

    private final Logbook logbook = new MemoryLogbooks(() -> 0).host("a");

    private void append(Edit... edits) {
        logbook.append("", List.of(edits), outcome -> { });
    }

    private void tap(String target, String message, long at) {
        append(PhoneAnswer.ofTap(logbook, target, message, at).orElseThrow().edit());
    }

    private List<String> outcomes(long from, long to) {
        return PastDrill.between(logbook, from, to).stream().map(drill -> drill.outcome().replaceAll("<[^>]*>", "")).toList();
    }

    @Test
    void drillOutcomeShowsWhetherAndHowSoonEachPersonAnswered() {
        append(new Drill(KEY, 100, "", PHONES).edit(), new Drill(KEY, 101, "", PHONES).edit()); // both sides of a cut
        Stream.of("a", "b", "c").forEach(target -> append(new DrillSent(target, KEY, 100, MINUTE, 100).edit()));
        append(new DrillSent("b", KEY, 101, 5 * MINUTE, 100).edit());
        tap("a", KEY, MINUTE + 59_000);
        tap("b", KEY, 76 * MINUTE + 30_000);
        tap("b", "2", 99 * MINUTE);
        tap("c", "2", 2 * MINUTE);
        tap("e", KEY, 2 * MINUTE);
        assertEquals(List.of("Anna: within a minute; ben: after 1 h 15 min; Cleo: no answer; Dan: could not be sent; Eve: answered"),
                outcomes(0, 200));
    }

    @Test
    void onlyDrillsHeldWithinThePeriodAreListed() {
        append(new Drill("1".repeat(16), 99, "", Map.of("a", "before")).edit(),
                new Drill("2".repeat(16), 100, "", Map.of("a", "in")).edit(),
                new Drill("3".repeat(16), 150, "an alarm", Map.of("a", "put-off")).edit(),
                new Drill("4".repeat(16), 200, "", Map.of("a", "after")).edit());
        assertEquals(List.of("in: could not be sent"), outcomes(100, 200));
    }
}
