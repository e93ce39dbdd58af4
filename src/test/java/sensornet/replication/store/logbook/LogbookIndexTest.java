package sensornet.replication.store.logbook;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.replication.logbook.Events;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.logbook.Past;

class LogbookIndexTest {
    @TempDir
    Path dir;
    private int outlined;
    private final Past.Index<Long> examples = new Past.Index<>(Set.of("example"), event -> {
        outlined++;
        return Optional.of(event.id().counter());
    });

    @Test
    void eventsOfTheQueriedKindAreIndexedOnceAndOtherKindsAreNotDecoded() throws IOException {
        Past.Indexed index = LogbookScan.index(dir);
        assertEquals(List.of(), counters(index));
        String other = line("1-9|9|9|attic||put|other|that cannot be decoded|");
        write(lines(1, 2) + other);
        assertEquals(List.of(1L, 2L), counters(index));
        write(lines(1, 2) + other + lines(3, 3) + lines(4, 4).substring(0, 30));
        assertEquals(List.of(1L, 2L, 3L), counters(index));
        write(lines(1, 2) + other + lines(3, 4));
        assertEquals(List.of(1L, 2L, 3L, 4L), counters(index));
        assertEquals(4, outlined);
    }

    @Test
    void eventsBeyondTheIndexCapacityAreReadFromTheFileAgain() throws IOException {
        Past.Indexed index = new LogbookIndex(dir, 3);
        write(lines(1, 5));
        counters(index);
        assertEquals(List.of(1L, 2L, 3L, 4L, 5L), counters(index));
        assertEquals(5 + 2, outlined);
    }

    @Test
    void eventDamagedAfterIndexingIsOmittedUntilItsLineIsRepaired() throws IOException {
        Past.Indexed index = LogbookScan.index(dir);
        write(lines(1, 4));
        assertEquals(List.of(1L, 2L, 3L, 4L), counters(index));
        write(lines(1, 1) + lines(2, 2).replace("attic", "attjc") + lines(3, 4));
        assertEquals(List.of(1L, 3L, 4L), counters(index));
        write(lines(1, 4));
        assertEquals(List.of(1L, 2L, 3L, 4L), counters(index));
    }

    @Test
    void indexReflectsAReorderedLogbookFileEvenIfTheQueryDecodesNoEvent() throws IOException {
        Past.Indexed index = LogbookScan.index(dir);
        write(lines(1, 4));
        counters(index);
        write(lines(1, 1) + lines(3, 4) + lines(2, 2));
        List<Long> outlines = new ArrayList<>();
        index.ask(past -> {
            past.each(examples, entry -> outlines.add(entry.outline()));
            return outlines;
        });
        assertEquals(List.of(1L, 3L, 4L, 2L), outlines);
    }

    @Test
    void lastEventsAreFoundAcrossLongDamageWithoutDecodingTheFirstLine() throws IOException {
        write(line("cannot be decoded") + lines(1, 1_000) + "\0".repeat(100_000) + "\n" + lines(1_001, 1_001) + "unfinished");
        assertEquals(List.of(Events.churn(1, 1_000), Events.churn(1, 1_001)),
                LogbookScan.index(dir).ask(past -> past.last(0, Long.MAX_VALUE, event -> true, 2)));
    }

    @Test
    @Tag("long")
    void indexReturnsTheSameLastEventsAsAFullScan() throws IOException {
        for (int seed = 0; seed < 10; seed++) {
            MadeUpPast made = new MadeUpPast(dir, new Random(seed));
            for (int most : List.of(1, 500, 7, 5_000, 200, 5_000)) {
                made.goOn();
                Predicate<LogbookEvent> wanted = event -> most > 200 || event.kind().equals("rule");
                List<LogbookEvent> all = new ArrayList<>();
                made.history(event -> !wanted.test(event) || all.add(event));
                assertEquals(all.subList(Math.max(0, all.size() - most), all.size()),
                        Past.ask(made.indexed, past -> past.last(0, Long.MAX_VALUE, wanted, most)), "seed " + seed);
            }
        }
    }

    /** Reads each event. */
    private List<Long> counters(Past.Indexed index) {
        return index.ask(past -> {
            List<Long> counters = new ArrayList<>();
            past.each(examples, entry -> counters.add(entry.event().id().counter()));
            return counters;
        });
    }

    private void write(String lines) throws IOException {
        Files.writeString(dir.resolve(LogbookFile.NAME), line(LogbookLines.HEADER) + lines);
    }

    private static String lines(long first, long last) {
        return Events.churnTexts(1, first, last).stream().map(LogbookIndexTest::line).collect(Collectors.joining());
    }

    private static String line(String text) {
        return new String(LogbookLines.line(text), StandardCharsets.ISO_8859_1);
    }
}
