package sensornet.replication.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.replication.group.GroupFixture.A;
import static sensornet.replication.group.GroupFixture.B;
import static sensornet.replication.group.GroupFixture.C;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import sensornet.base.LogLines;
import sensornet.model.Entries;
import sensornet.model.Member;
import sensornet.model.ViewMark;
import sensornet.replication.journal.JournalSnapshot;
import sensornet.replication.journal.StoreOp;

class RetentionTest {
    private static final long DAY_MS = 86_400_000;
    private static final int ALL = 1_000_000;

    private final GroupFixture leader = new GroupFixture(A, 30 * DAY_MS);
    private final Retention retention = new Retention(leader.group());

    /** All clocks are wrong together, and members come and go meanwhile. */
    @Test
    void aNewViewIsNoNewDay() {
        leader.install(A, A, B);
        fill();
        retention.onAged(ALL);
        assertEquals(100_000, agreed(B));
        retention.onTrimmed(100_000);
        leader.install(A, A, B, C);
        assertEquals(100_000, agreed(B, C));
        leader.install(A, A, C);
        assertEquals(100_000, agreed(C));
        retention.onExpiryDay(100_000);
        assertEquals(200_000, agreed(C));
    }

    @Test
    void newProcessAgreesOnlyOnWhatIsLeftOfTheDaysAllowance() {
        leader.install(A, A);
        fill();
        leader.group().journal().onTrimmed(100_000);
        assertEquals(100_000, agreed(ALL));
    }

    @Test
    void storeIsToldWhatTheGroupHasAgreedOnEvenIfThisPeerCannotDropIt() {
        leader.install(A, A, B);
        fill();
        assertEquals(new StoreOp.Age(30 * DAY_MS, false, 5_000), askedAfterHeartbeat(5_000));
    }

    @Test
    void agreementOnEntriesThatWereCutIsForgotten() {
        leader.install(A, A, B);
        fill();
        retention.follow(5_000);
        OwnJournal journal = leader.group().journal();
        journal.cut(500, null);
        journal.onCut(new JournalSnapshot(0, 500, 500, 1, Map.of(A.identity(), 500L), List.of(new ViewMark(journal.tag(), 1))));
        retention.onCut();
        assertEquals(new StoreOp.Age(30 * DAY_MS, false, 500), askedAfterHeartbeat(0));
    }

    @Test
    void theMemberWhoseClockIsBehindIsNamedOnceADay() {
        try (LogLines log = new LogLines(Retention.class)) {
            leader.install(A, A, B, C);
            fill();
            for (int minute = 1; minute <= 3 * 1_440; minute++) {
                said(minute, minute - 1); // a clock is never quite right
            }
            assertEquals(List.of(), log.all());
            for (int minute = 1; minute <= 3 * 1_440; minute++) {
                said(5_000 + minute, 4_500);
            }
            assertEquals(3, log.all().size());
            String line = log.all().get(0);
            assertTrue(line.startsWith("c keeps old readings") && line.contains("up to sequence 4500 are"), line);
        }
    }

    private void fill() {
        for (int first = 1; first < ALL; first += 100_000) {
            leader.group().journal().append(new Entries(first, GroupFixture.run(A, first, 100_000)));
        }
        leader.group().journal().commit(ALL);
    }

    /** What the leader and B call too old, and what C does; then a minute passes. */
    private void said(long most, long c) {
        retention.onAged(most);
        retention.onSaid(B, most);
        retention.onSaid(C, c);
        retention.agree();
        leader.pass(60_000);
    }

    private long agreed(Member... members) {
        for (Member each : members) {
            retention.onSaid(each, ALL);
        }
        return retention.agree();
    }

    /** All files are copied each time. A new process is no reason for that. */
    @Test
    void whatIsTooOldLeavesWhenItIsATenthOrHasWaitedForLong() {
        leader.install(A, A);
        fill();
        assertEquals(0, agreed(6));
        leader.pass(3 * DAY_MS);
        assertEquals(0, agreed(50_000));
        leader.pass(DAY_MS / 2);
        assertEquals(51_000, agreed(51_000));
        assertEquals(51_000, agreed(52_000));
        leader.pass(DAY_MS);
        retention.onExpiryDay(51_000);
        assertEquals(51_000, agreed(140_000));
        assertEquals(145_900, agreed(145_900));
    }

    @Test
    void aSmallRecordIsRewrittenAtMostTenTimesOver() {
        GroupFixture small = new GroupFixture(A, 4 * 3_600_000);
        Retention its = new Retention(small.group());
        small.install(A, A);
        long rewritten = 0;
        for (int n = 1; n <= 5_760; n++) { // a day, with a reading every 15 s
            small.group().journal().append(new Entries(n, GroupFixture.run(A, n, 1)));
            small.group().journal().commit(n);
            its.onAged(Math.max(0, n - 960));
            long upTo = its.agree();
            if (upTo > small.group().journal().trimmed()) {
                its.onTrimmed(upTo);
                rewritten += n - upTo;
            }
            assertTrue(n - upTo <= 960 * 10 / 9 + 1, "held at " + n);
            small.pass(15_000);
        }
        assertTrue(rewritten <= 10 * 5_760, rewritten + " rows");
    }

    @Test
    void theStoreIsToldWhileOthersHoldWhatHasExpiredHere() {
        leader.install(A, A, B);
        fill();
        retention.onTrimmed(5_000);
        assertEquals(new StoreOp.Age(30 * DAY_MS, false, 0), askedAfterHeartbeat(0), "a new view has agreed on nothing yet");
        assertEquals(new StoreOp.Age(30 * DAY_MS, true, 0), askedAfterHeartbeat(0));
        assertEquals(new StoreOp.Age(30 * DAY_MS, false, 5_000), askedAfterHeartbeat(5_000));
    }

    private StoreOp askedAfterHeartbeat(long agreed) {
        retention.onAged(0);
        leader.pass(60_000);
        retention.follow(agreed);
        retention.onTick();
        return leader.stored(leader.stored() - 1);
    }

    private long agreed(long tooOld) {
        retention.onAged(tooOld);
        return retention.agree();
    }

    @Test
    void nothingMoreIsDroppedBeforeTheDiskIsDoneWithTheLast() {
        leader.install(A, A, B);
        fill();
        retention.onAged(1_000);
        int before = leader.stored();
        retention.follow(1_001);
        assertEquals(before, leader.stored(), "young by the own clock");
        retention.follow(10);
        retention.follow(20);
        assertEquals(List.of(new StoreOp.Trim(10)), List.of(leader.stored(before)));
        assertEquals(before + 1, leader.stored());
        retention.onTrimmed(10);
        retention.follow(10);
        assertEquals(before + 1, leader.stored());
        retention.follow(20);
        assertEquals(new StoreOp.Trim(20), leader.stored(before + 1));
    }

    /** It may have cut what was about to leave. */
    @Test
    void duringACutNothingIsDroppedAndAfterItWhatIsLeftIsAskedForAgain() {
        leader.install(A, A, B);
        fill();
        retention.onAged(1_000);
        retention.follow(10);
        int before = leader.stored();
        OwnJournal journal = leader.group().journal();
        journal.cut(500, null);
        retention.follow(20);
        assertEquals(before + 1, leader.stored(), "the cut alone");
        journal.onCut(new JournalSnapshot(0, 500, 500, 1, Map.of(A.identity(), 500L), List.of(new ViewMark(journal.tag(), 1))));
        retention.onCut();
        assertEquals(500, retention.tooOld());
        retention.follow(20);
        assertEquals(new StoreOp.Trim(20), leader.stored(before + 1));
    }

    @Test
    void allThatWasShownCanLeaveAndNothingElse() {
        leader.install(A, A, B);
        leader.group().journal().append(new Entries(1, GroupFixture.run(A, 1, 1_000)));
        leader.group().journal().commit(600);
        retention.onAged(1_000);
        int before = leader.stored();
        retention.follow(601);
        assertEquals(before, leader.stored());
        retention.follow(600);
        assertEquals(new StoreOp.Trim(600), leader.stored(before));
        retention.onTrimmed(600);
        leader.group().journal().commit(1_000);
        int then = leader.stored();
        retention.follow(1_000);
        assertEquals(new StoreOp.Trim(1_000), leader.stored(then));
    }
}
