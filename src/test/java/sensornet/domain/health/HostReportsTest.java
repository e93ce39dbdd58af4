package sensornet.domain.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.logbook.MemoryLogbooks;

class HostReportsTest {
    private static final long DAY = 86_400_000;

    private final MemoryLogbooks books = new MemoryLogbooks(() -> 0);
    private final HostReports a = new HostReports(books.host("a"));
    private final HostReports b = new HostReports(books.host("b"));

    @BeforeEach
    void meet() {
        books.view("a", "b");
        books.settle();
    }

    private static Finding fault(String subject, String text) {
        return Finding.trouble("fault", subject, text, "");
    }

    private List<Finding> told(long now, Finding... own) {
        b.publish(List.of(own), now);
        books.settle();
        return a.of("b");
    }

    private int events() {
        List<LogbookEvent> all = new ArrayList<>();
        books.host("a").history(all::add);
        return all.size();
    }

    @Test
    void logbookIsUpdatedAtOnceWhenAFindingStartsOrEndsButNotWhileTheHostIsHealthy() {
        assertEquals(List.of(), told(0));
        assertEquals(List.of(fault("x", "bad")), told(1, fault("x", "bad")));
        assertEquals(List.of(), told(2));
        told(DAY);
        assertEquals(2, events());
    }

    @Test
    @Tag("long")
    void flappingFindingIsAlwaysReportedButRarelyWrittenToTheLogbook() {
        for (long now = 0; now < DAY; now += 20_000) {
            Finding present = fault("probe" + now / 20_000 % 2, "bad");
            assertTrue(told(now, present).contains(present), "at " + now);
        }
        assertTrue(events() < 120, events() + " events");
        assertEquals(List.of(), told(DAY + 1_800_000));
    }

    @Test
    void findingWhoseTextChangesEveryMinuteIsWrittenToTheLogbookFourTimesADay() {
        for (long now = 0; now < DAY; now += 60_000) {
            told(now, fault("disk", now + " used"));
        }
        assertEquals(4, events());
    }

    @Test
    void severityChangeFromAdviceToTroubleIsPublishedAtOnce() {
        told(0, Finding.advice("fault", "x", "bad", ""));
        assertFalse(new FindingList(told(1, fault("x", "bad"))).isWell());
    }

    @Test
    void findingsOfAHostAreRemovedWhenItLeavesAndReturnWhenItRejoins() {
        told(0, fault("x", "bad"));
        books.view("b");
        books.view("a");
        books.settle();
        a.publish(List.of(), 0);
        assertEquals(List.of(), a.of("b"));
        meet();
        assertEquals(List.of(fault("x", "bad")), told(1, fault("x", "bad")));
    }

    @Test
    @Tag("long")
    void randomFindingsAreTrimmedWithoutChangingTheHealthStatusAndAreWrittenOnlyOnce() {
        Random random = new Random(1);
        for (int round = 0; round < 200; round++) {
            int longest = 1 + random.nextInt(round % 2 == 0 ? 10 : 900);
            Supplier<String> text = () -> random.ints(random.nextInt(longest), 0, 6)
                    .mapToObj(i -> "" + "a\n€\ud83d\ude00\t".charAt(i)).collect(Collectors.joining());
            Finding[] own = Stream.generate(() -> new Finding("k", Finding.Severity.of(random.nextInt(20) == 0 ? "trouble" : "advice"),
                    text.get(), text.get(), text.get())).limit(random.nextInt(60)).toArray(Finding[]::new);
            List<Finding> read = told(round * DAY, own);
            assertEquals(HostReports.fitting("b", List.of(own)), read, "round " + round);
            assertEquals(new FindingList(List.of(own)).isWell(), new FindingList(read).isWell());
            int before = events();
            told(round * DAY + 1, own);
            assertEquals(before, events(), "round " + round);
        }
    }

    @Test
    void unknownSeverityIsTreatedAsTrouble() {
        assertEquals(Finding.Severity.TROUBLE, Finding.Severity.of("grave"));
    }
}
