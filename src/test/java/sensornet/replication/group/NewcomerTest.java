package sensornet.replication.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.replication.group.GroupFixture.A;
import static sensornet.replication.group.GroupFixture.B;
import static sensornet.replication.group.GroupFixture.C;
import static sensornet.replication.group.GroupFixture.ELECTION_TIMEOUT_MS;
import static sensornet.replication.group.GroupFixture.HEARTBEAT_TIMEOUT_MS;
import static sensornet.replication.group.GroupFixture.JOIN_TIMEOUT_MS;

import ch.qos.logback.classic.Level;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.base.LogLines;
import sensornet.model.GroupOptions;
import sensornet.model.History;
import sensornet.model.Member;
import sensornet.model.Offer;
import sensornet.model.Standing;
import sensornet.model.ViewId;
import sensornet.replication.wire.Message;

class NewcomerTest {
    private static final ViewId VIEW = new ViewId(4, C.identity());
    private static final Standing NOTHING = new Standing(ViewId.NONE, 0);

    private PeerFixture a = new PeerFixture(A);

    @BeforeEach
    void starts() {
        a.membership.start();
    }

    private static Offer offer(Member leader, Standing standing, GroupOptions options, long answers) {
        return new Offer(leader, new ViewId(4, leader.identity()), true, standing, List.of(), 4, options, answers, 1);
    }

    private void offers(Member leader, long answers) {
        a.hears(leader, new Message.AddedToNetwork(offer(leader, new Standing(new ViewId(4, leader.identity()), 0), a.group.settings().options(), answers)));
    }

    private static Message.NewPeerRequest request(Member from, boolean leading) {
        return new Message.NewPeerRequest(1, "test", from, NOTHING, 0, leading);
    }

    /** Says how long it takes until the peer leads alone, if it hears that message twice a second. */
    private long aloneAfter(Member from, Message each, long most) {
        long after = 0;
        for (; a.group.phase() == Phase.SEARCHING && after < most; after += 50) {
            if (each != null && after % 500 == 0) {
                a.hears(from, each);
            }
            a.passes(50);
        }
        return after;
    }

    @Test
    void aNewPeerAsksEverybodyFourTimesASecondAndSeedsOnce() {
        a.passes(1_000);
        assertEquals(4 + 1, a.count(null, Message.NewPeerRequest.class));
        a.passes(250);
        assertEquals(5 + 2, a.count(null, Message.NewPeerRequest.class));
    }

    @Test
    void whoFindsNobodyLeadsAloneAfterTheJoinTimeout() {
        long after = aloneAfter(B, null, 60_000);
        assertTrue(after >= JOIN_TIMEOUT_MS && after <= JOIN_TIMEOUT_MS * 9 / 8 + 50, after + " ms");
        a.diskIsDone();
        a.diskIsDone(); // the promise, then that the peer is level
        assertEquals(Phase.LEADER, a.group.phase());
        assertEquals(List.of(A), a.group.view().members());
    }

    /** Anybody can forge a datagram. */
    @Test
    void aPeerOfHigherPriorityIsWaitedForButNotForLong() {
        long after = aloneAfter(B, request(B, true), 60_000);
        assertTrue(after >= 3 * JOIN_TIMEOUT_MS && after <= 3 * JOIN_TIMEOUT_MS + 100, after + " ms");
    }

    @Test
    void aPeerOfLowerPriorityIsNotWaitedFor() {
        PeerFixture c = new PeerFixture(C);
        c.membership.start();
        c.passes(JOIN_TIMEOUT_MS - 50);
        c.hears(B, request(B, false));
        c.passes(300 + JOIN_TIMEOUT_MS / 8 - 250);
        assertEquals(Phase.COORDINATING, c.group.phase());
    }

    @Test
    void aGroupThatLetsItWaitIsWaitedForButNotForEver() {
        long after = aloneAfter(B, new Message.Wait(), 200_000);
        long most = 2 * HEARTBEAT_TIMEOUT_MS + 4 * ELECTION_TIMEOUT_MS;
        assertTrue(after >= most && after <= most + 100, after + " ms");
    }

    @Test
    void anOfferIsAnsweredWithJoinUntilTheLeaderAnswers() {
        offers(C, 0);
        assertEquals(Phase.JOINING, a.group.phase());
        a.passes(450);
        assertEquals(1, a.count(C, Message.Join.class));
        a.passes(50);
        assertEquals(2, a.count(C, Message.Join.class));
        assertEquals(1, a.sent(C, Message.Join.class).get(0).request());
        offers(C, 2);
        offers(B, 1);
        offers(B, 0);
        a.passes(500);
        assertEquals(3, a.count(C, Message.Join.class), "none of these was its answer");
        offers(C, 1);
        a.passes(500);
        assertEquals(3, a.count(C, Message.Join.class));
        assertEquals(0, a.count(B, Message.Join.class));
    }

    private void isLevel() {
        offers(C, 0);
        offers(C, 1);
        a.cutIsDone();
        assertEquals(List.of(new Message.Fetch(VIEW, 1, 1)), a.sent(C, Message.Fetch.class));
        a.hears(C, new Message.Fetched(VIEW, 1, 1, 0, 0, true));
    }

    @Test
    void whenItIsLevelItSaysSoUntilItIsAdmitted() {
        isLevel();
        assertEquals(List.of(new Message.JoinReady(VIEW, 0)), a.sent(C, Message.JoinReady.class));
        a.passes(500);
        assertEquals(2, a.count(C, Message.JoinReady.class));
        a.passes(2 * ELECTION_TIMEOUT_MS - 550);
        assertEquals(Phase.JOINING, a.group.phase());
        a.passes(50);
        assertEquals(Phase.SEARCHING, a.group.phase());
    }

    @Test
    void aLeaderThatDiesIsGivenUpAtOnce() {
        isLevel();
        a.membership.onGone(B.identity(), Failure.KILLED);
        assertEquals(Phase.JOINING, a.group.phase());
        a.membership.onGone(C.identity(), Failure.KILLED);
        assertEquals(Phase.SEARCHING, a.group.phase());
    }

    /** A firewall may let it dial, and keep it from being dialled. */
    @Test
    void aLeaderThatOffersAndDoesNotAnswerIsLeftAloneForAWhile() {
        offers(C, 0);
        a.passes(ELECTION_TIMEOUT_MS);
        assertEquals(Phase.SEARCHING, a.group.phase());
        assertTrue(a.outside.counted().contains("join_unanswered"));
        for (long left = 2 * ELECTION_TIMEOUT_MS; left > 0; left -= 500) {
            offers(C, 0);
            assertEquals(Phase.SEARCHING, a.group.phase());
            a.hears(C, new Message.Wait()); // else this peer would lead alone by now
            a.passes(500);
        }
        offers(C, 0);
        assertEquals(Phase.JOINING, a.group.phase());
        assertEquals(2, a.sent(C, Message.Join.class).stream().mapToLong(Message.Join::request).distinct().count());
    }

    @Test
    void aJoiningPeerThatIsToldToWaitDoesNotGiveUpSoSoon() {
        offers(C, 0);
        a.passes(ELECTION_TIMEOUT_MS - 50);
        a.hears(C, new Message.Wait());
        a.passes(2 * ELECTION_TIMEOUT_MS - 50);
        assertEquals(Phase.JOINING, a.group.phase());
        a.passes(50);
        assertEquals(Phase.SEARCHING, a.group.phase());
    }

    /** Its readings would be cut, and it has more of them. */
    @Test
    void aPeerWithALongerHistoryDoesNotJoin() {
        PeerFixture longer = new PeerFixture(A).in(A, A).holding(3);
        longer.group.dissolve();
        longer.membership.start();
        for (long theirs : new long[] {2, 3}) {
            longer.hears(C, new Message.AddedToNetwork(offer(C, new Standing(VIEW, theirs), longer.group.settings().options(), 0)));
            assertEquals(theirs == 3 ? Phase.JOINING : Phase.SEARCHING, longer.group.phase());
        }
    }

    @Test
    void otherOptionsThanThoseOfTheOnlyGroupEndIt() {
        GroupOptions two = new GroupOptions(2, "id", 5_000, HEARTBEAT_TIMEOUT_MS);
        a.hears(C, new Message.AddedToNetwork(offer(C, NOTHING, two, 0)));
        assertNull(a.outside.stopped(), "another group may make an offer");
        a.passes(JOIN_TIMEOUT_MS * 9 / 8 + 50);
        assertEquals("1 the group runs with --quorum 2, this peer with --quorum 1; start it with the group's options "
                + "(group test, led by c at 127.0.0.1:5003)", a.outside.stopped());
    }

    /** A peer's error names only the first difference, but its advice covers all options. */
    @ParameterizedTest
    @CsvSource({"1, 'with --keep-for 7d, this peer without --keep-for'", "2, 'with --quorum 2, this peer with --quorum 1'"})
    void anotherRetentionPeriodAddsTheOtherRemedyAndTheRisk(int quorum, String difference) {
        GroupOptions ofSpare = new GroupOptions(quorum, "id", 5_000, HEARTBEAT_TIMEOUT_MS, Duration.ofDays(7).toMillis());
        a.hears(C, new Message.AddedToNetwork(offer(C, NOTHING, ofSpare, 0)));
        a.passes(JOIN_TIMEOUT_MS * 9 / 8 + 50);
        assertEquals("1 the group runs " + difference + "; start it with the group's options (group test, led by c at 127.0.0.1:5003)"
                + ", or, if c is a spare host with the wrong options, switch c off and start this peer again."
                + " Adopting a shorter --keep-for permanently deletes all older readings, which may be years of history",
                a.outside.stopped());
    }

    /** The offered view is later than any that the peer has installed. */
    private void offersLaterView(long answers) {
        ViewId view = new ViewId(9, C.identity());
        a.hears(C, new Message.AddedToNetwork(new Offer(C, view, true, new Standing(view, 100), List.of(), view.epoch(),
                a.group.settings().options(), answers, 1)));
    }

    /** The leader's short messages arrive, and its readings do not. */
    private void failsToFetch(int attempts) {
        for (int i = 0; i < attempts; i++) {
            offersLaterView(0);
            List<Message.Join> joins = a.sent(C, Message.Join.class);
            offersLaterView(joins.get(joins.size() - 1).request());
            a.cutIsDone();
            a.passes(ELECTION_TIMEOUT_MS);
            assertEquals(Phase.SEARCHING, a.group.phase());
        }
    }

    @Test
    void thirdFailedAttemptIsLoggedAndThePeerThenLeadsAlone() {
        try (LogLines log = new LogLines(AvoidedLeaders.class, Level.WARN)) {
            failsToFetch(2);
            assertEquals(List.of(), log.all());
            failsToFetch(1);
            assertEquals(1, log.all().size());
            String warning = log.all().get(0);
            assertTrue(warning.startsWith("Cannot finish joining the group led by c at 127.0.0.1:5003"), warning);
            List.of("no progress", "MTU", "firewall").forEach(cause -> assertTrue(warning.contains(cause), warning));
        }
        offersLaterView(0);
        assertEquals(3, a.count(C, Message.Join.class));
        assertTrue(aloneAfter(C, request(C, true), HEARTBEAT_TIMEOUT_MS) <= 2 * JOIN_TIMEOUT_MS);
    }

    @Test
    void leaderThatEndsEachAttemptAtOnceIsLoggedButNotAvoided() {
        try (LogLines log = new LogLines(AvoidedLeaders.class, Level.WARN)) {
            for (int attempt = 0; attempt < 5; attempt++) {
                offersLaterView(0);
                assertEquals(Phase.JOINING, a.group.phase());
                a.hears(C, new Message.Stale(new ViewId(10, B.identity()), B, 10));
            }
            assertEquals(1, log.all().size());
        }
    }

    @Test
    void joiningAGroupResetsTheFailedAttemptsAndLeavingItIsNoFailure() {
        try (LogLines log = new LogLines(AvoidedLeaders.class, Level.WARN)) {
            failsToFetch(2);
            offers(C, 0);
            a.in(C, A, C);
            a.membership.start();
            failsToFetch(2);
            assertEquals(List.of(), log.all());
        }
    }

    @Test
    void leadingAloneDoesNotResetTheFailedAttempts() {
        try (LogLines log = new LogLines(AvoidedLeaders.class, Level.WARN)) {
            failsToFetch(2);
            a.in(A, A);
            a.membership.start();
            failsToFetch(1);
            assertEquals(1, log.all().size());
        }
    }

    @Test
    void anOfferThatContradictsItselfIsNotTaken() {
        a.hears(C, new Message.AddedToNetwork(new Offer(C, VIEW, true, NOTHING, List.of(), 3, a.group.settings().options(), 0, 1)));
        a.hears(C, new Message.AddedToNetwork(offer(C, new Standing(new ViewId(5, C.identity()), 0), a.group.settings().options(), 0)));
        assertEquals(List.of("absurd_offer", "absurd_offer"), a.outside.counted());
        a.hears(B, new Message.AddedToNetwork(offer(C, NOTHING, a.group.settings().options(), 0)));
        assertEquals("foreign_offer", a.outside.counted().get(2));
        assertEquals(Phase.SEARCHING, a.group.phase());
    }

    @Test
    void aRefusalEndsAPeerThatIsNotInAGroupYet() {
        PeerFixture member = new PeerFixture(A).in(C, A, C);
        member.hears(C, new Message.Refused("its id is taken"));
        assertNull(member.outside.stopped());
        offers(C, 0);
        a.hears(B, new Message.Refused("its id is taken"));
        assertNull(a.outside.stopped(), "it is not joining that one");
        a.hears(C, new Message.Refused("its id is taken"));
        assertEquals("1 refused by c at 127.0.0.1:5003: its id is taken", a.outside.stopped());
    }

    @Test
    void joinerOfAQuorateViewSaysThatItIsLevelOnlyWhenItsHistoryIsOnDisk() {
        a = new PeerFixture(A, 2);
        a.membership.start();
        isLevel();
        ViewId round = a.next(C);
        a.hears(C, new Message.Coordinator("c", round));
        a.diskIsDone();
        assertEquals(History.NONE, a.sent(C, Message.Promise.class).get(0).report().history());
        a.hears(C, new Message.Level(round, NOTHING, List.of()));
        assertEquals(0, a.count(C, Message.Levelled.class), "not on disk yet");
        a.diskIsDone();
        assertEquals(1, a.count(C, Message.Levelled.class));
        assertEquals(History.FULL, a.group.report().history());
    }

    @Test
    void aLeaderThatDoesNotLeadAnyMoreIsGivenUpAtOnce() {
        offers(C, 0);
        assertEquals(Phase.JOINING, a.group.phase());
        a.hears(C, new Message.Stale(new ViewId(5, B.identity()), B, 5));
        assertEquals(Phase.SEARCHING, a.group.phase());
    }

    @Test
    void whoeverAsksAJoiningPeerGetsNoAnswer() {
        offers(C, 0);
        a.membership.onRequest(request(B, true));
        a.membership.onRequest(request(B, false));
        assertEquals(Phase.JOINING, a.group.phase());
        assertEquals(0, a.count(B, Message.class));
    }
}
