package sensornet.sensor.imports.undo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.replication.journal.Positions;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.MemoryLogbooks;
import sensornet.sensor.imports.send.ImportSpan;
import sensornet.sensor.imports.send.ImportedSpans;

@Tag("long")
class OldImportsTest {
    private static final long HOUR = 3_600_000;

    private long now;
    private final MemoryLogbooks group = new MemoryLogbooks(() -> now);
    private final Logbook a = group.host("a");
    private final OldImports old = new OldImports(a);

    private static String id(int hour) {
        return Integer.toHexString(0x1000_0000 + hour);
    }

    /** Each has the first half of its hour. */
    private void importHours(Logbook logbook, int from, int to) {
        for (int hour = from; hour < to; hour++) {
            now = (hour + 1) * HOUR;
            append(logbook, ImportedSpans.edits(id(hour), "import of x.csv", List.of(new ImportSpan("s", hour * HOUR, now - HOUR / 2))));
            logbook.append("", new CounterRange(id(hour), "a", hour, hour + 1, Positions.START).edit());
        }
    }

    private static void append(Logbook logbook, List<Edit> edits) {
        logbook.append("anna", edits, outcome -> { });
    }

    private static List<String> undone(Logbook logbook) {
        return PastImport.all(logbook).stream().filter(past -> past.undone().isPresent() && !past.ranges().isEmpty()).map(PastImport::id)
                .toList();
    }

    private static void assertImported(Logbook logbook, int hours) {
        ImportedSpans spans = ImportedSpans.following(logbook);
        assertTrue(IntStream.range(0, 2 * hours).allMatch(half -> spans.contains("s", half * HOUR / 2)));
        assertFalse(spans.contains("s", (hours - 300) * HOUR - 1), "the gaps of the last weeks stay open");
    }

    @Test
    void tenYearsOfHourlyImportsAreCompactedAndOldOnesCanStillBeUndone() {
        importHours(a, 0, 200);
        append(a, old.undo(id(5)).edits());
        for (int hour = 200; hour < 87_600; hour += 200) {
            append(a, old.fold(now));
            importHours(a, hour, hour + 200);
        }
        assertTrue(PastImport.eventsInForce(a).size() < 850);
        assertImported(a, 87_600);

        a.append("ben", old.undo(id(2)).edits(), outcome -> { });
        assertEquals(List.of(id(2), id(5)), undone(a));
        PastImport restored = old.listed().get(0);
        assertEquals(List.of(id(2), 3 * HOUR, "anna"), List.of(restored.id(), restored.at(), restored.by()));
        assertEquals(id(87_599), old.undo("last").past().id());
    }

    @Test
    void timesOfAnUndoneCompactedImportCountAsImportedOnlyIfAnotherImportCoversThem() {
        append(a, ImportedSpans.edits("0000beef", "import of y.csv", List.of(new ImportSpan("s", 7 * HOUR + 10, 7 * HOUR + 20))));
        importHours(a, 0, 500);
        append(a, old.fold(now));
        append(a, old.undo(id(7)).edits());
        ImportedSpans spans = ImportedSpans.following(a);
        spans.leaveOut(Set.of(id(7)));
        assertEquals(List.of(true, false, true, false, true), LongStream.of(6 * HOUR, 7 * HOUR, 7 * HOUR + 10, 7 * HOUR + 21, 8 * HOUR)
                .mapToObj(time -> spans.contains("s", time)).toList());
    }

    @Test
    void interruptedCompactionLosesNoImport() {
        for (int kept : new int[] {1, 5, 100, 400}) {
            Logbook host = group.host("h" + kept);
            OldImports imports = new OldImports(host);
            importHours(host, 0, 500);
            append(host, imports.fold(now).subList(0, kept));
            assertImported(host, 500);
            assertEquals(500, imports.listed().size());
            append(host, imports.undo(id(0)).edits());
            assertEquals(List.of(id(0)), undone(host));
        }
    }

    @Test
    void undoSurvivesCompactionOfItsImportOnTheOtherSideOfAPartition() {
        Logbook b = group.host("b");
        group.view("a", "b");
        importHours(a, 0, 500);
        group.settle();
        a.addListener(new ImportUpkeep(a, old, () -> now, Runnable::run));
        group.view("a");
        group.view("b");
        append(b, new OldImports(b).undo(id(7)).edits());
        group.settle();
        assertEquals(200, PastImport.all(a).size());
        group.view("b", "a");
        group.settle();
        assertEquals(List.of(id(7)), undone(b));
        assertImported(b, 500);
    }

    @Test
    void mergingImportedTimeRangesLosesNoTimeAndFillsNoGapInTheFuture() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            List<ImportSpan> spans = random.ints(40, 0, 300)
                    .mapToObj(from -> new ImportSpan("s" + random.nextInt(2), from, from + random.nextInt(12))).toList();
            List<ImportSpan> joined = JoinedSpans.of(spans, random.nextInt(5), 200);
            for (int time = 0; time < 320; time++) {
                assertTrue(covers(spans, time) ? covers(joined, time) : time < 200 || !covers(joined, time), "seed " + seed);
            }
        }
    }

    private static boolean covers(List<ImportSpan> spans, int time) {
        return spans.stream().anyMatch(span -> span.sensor().equals("s1") && span.from() <= time && time <= span.to());
    }
}
