package sensornet.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.group.GroupFixture.A;
import static sensornet.group.GroupFixture.B;
import static sensornet.group.GroupFixture.C;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.base.LogLines;
import sensornet.model.Entries;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.model.Run;
import sensornet.model.View;
import sensornet.model.ViewId;
import sensornet.model.ViewMark;
import sensornet.wire.Message;

/** A, B and C run the earlier release; D and E run this one. */
class ReleasesTest {
    private static final Member D = new Member(Identity.drawn("d", 1), "127.0.0.1", 5004);
    private static final Member E = new Member(Identity.drawn("e", 1), "127.0.0.1", 5005);

    private final GroupFixture d = new GroupFixture(D);
    private final Releases releases = d.group().releases();

    private static Run further(int count) {
        String one = "DATA|s|2026-01-01T00:00:00Z|1|||lux=3";
        return new Run(D.identity(), 1, count, String.join(";", java.util.Collections.nCopies(count, one)).getBytes(StandardCharsets.US_ASCII));
    }

    @Test
    void peersWhoseRecordTheOthersCannotReadStayApartAndThatIsSaidOnceInAWhile() {
        try (LogLines log = new LogLines(Releases.class)) {
            d.install(D, D, E);
            assertFalse(releases.keepApart(A, Message.VERSION));
            assertEquals(Message.VERSION, releases.version());
            d.group().journal().append(new Entries(1, further(1)));
            assertEquals(Message.WITH_FURTHER, releases.version());
            assertTrue(releases.keepApart(A, Message.VERSION));
            assertTrue(releases.keepApart(B, Message.VERSION));
            assertFalse(releases.keepApart(E, Message.WITH_FURTHER));
            assertEquals(List.of("kept_apart", "kept_apart"), d.counted());
            assertEquals(1, log.all().size());
            d.pass(600_000);
            releases.keepApart(A, Message.VERSION);
            assertEquals(2, log.all().size());
            assertTrue(log.all().get(1).startsWith("Not in one group with a at 127.0.0.1:5001: it runs an earlier release"), log.all().get(1));
        }
    }

    @Test
    void whileAMemberRunsTheEarlierReleaseNobodyComesWhoseRecordItCannotRead() {
        d.install(D, A, D);
        assertTrue(releases.keepApart(E, Message.WITH_FURTHER));
        assertFalse(releases.keepApart(E, Message.VERSION));
        assertFalse(releases.keepApart(B, Message.VERSION));
        assertFalse(releases.readable(further(1)).hasFurther());
        d.group().journal().append(new Entries(1, further(1)));
        assertTrue(releases.readable(further(1)).hasFurther(), "there is nothing to wait for any more");
    }

    @Test
    void noViewHasPeersThatCannotReadWhatOthersHave() {
        View mixed = new View(new ViewId(9, D.identity()), List.of(A, D, E), true);
        assertFalse(releases.forbid(mixed));
        d.install(D, D, E);
        d.group().journal().append(new Entries(1, further(1)));
        assertTrue(releases.forbid(mixed));
        assertFalse(releases.forbid(new View(new ViewId(9, D.identity()), List.of(D, E), true)));
    }

    /** A start that takes rows back from the CSV files puts them into a view whose leader is a stand-in. */
    @Test
    void theLastLeaderInTheJournalIsWaitedForUnlessItIsTheStandInOfARepair() {
        assertFalse(afterAViewOf(C.identity()).readable(further(1)).hasFurther());
        assertTrue(afterAViewOf(Identity.standIn(7)).readable(further(1)).hasFurther());
    }

    private static Releases afterAViewOf(Identity leader) {
        return new GroupFixture(D, 0, 1, List.of(new ViewMark(new ViewId(1, leader), 1))).group().releases();
    }

    /** A peer that is left may only be starting again. */
    @Test
    void furtherQuantitiesAreLeftOutAndCountedWhileAPeerCannotReadThemAndAMinuteLonger() {
        d.install(D, C, D);
        assertFalse(releases.readable(further(3)).hasFurther());
        assertFalse(releases.readable(further(3)).hasFurther());
        assertEquals(List.of("further_not_recorded", "further_not_recorded", "further_not_recorded"), d.counted(), "each reading once");
        d.install(D, D, E);
        d.pass(59_999);
        assertFalse(releases.readable(further(4)).hasFurther());
        assertEquals(4, d.counted().size());
        d.pass(1);
        assertTrue(releases.readable(further(4)).hasFurther());
    }
}
