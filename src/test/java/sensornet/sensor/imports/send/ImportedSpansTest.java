package sensornet.sensor.imports.send;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.MemoryLogbooks;

class ImportedSpansTest {
    private final MemoryLogbooks group = new MemoryLogbooks(() -> 0);

    @Test
    void importedTimeSpansReachEveryHostAndSurviveARestart() {
        ImportedSpans here = ImportedSpans.following(group.host("a"));
        ImportedSpans there = ImportedSpans.following(group.host("b"));
        group.view("a", "b");
        Random random = new Random(2);
        List<ImportSpan> declared = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            int from = random.nextInt(1000);
            declared.add(new ImportSpan("s", from, from + random.nextInt(60)));
            here.declare("", "me", "test", declared.subList(i, i + 1), outcome -> { });
        }
        group.settle();
        for (ImportedSpans spans : List.of(here, there, ImportedSpans.following(group.restart("b", true)))) {
            IntStream.range(-1, 1100).forEach(time -> assertEquals(
                    declared.stream().anyMatch(span -> span.from() <= time && time <= span.to()), spans.contains("s", time), "at " + time));
        }
    }

    @Test
    void spansOfAThousandSensorsArePackedIntoFewLogbookEvents() {
        Logbook logbook = group.host("a");
        List<ImportSpan> many = IntStream.range(0, 1000).mapToObj(i -> new ImportSpan("s" + i, 1_750_000_000_000L, 1_760_000_000_000L))
                .toList();
        ImportedSpans spans = ImportedSpans.following(logbook);
        spans.declare("", "me", "test", many, outcome -> { });
        assertTrue(many.stream().allMatch(span -> spans.contains(span.sensor(), span.to())));
        assertEquals(17, logbook.all("import").size());
    }
}
