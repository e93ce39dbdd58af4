package sensornet.monitor.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.model.View;
import sensornet.model.ViewId;
import sensornet.replication.group.ElectionStep;
import sensornet.replication.group.Failure;
import sensornet.replication.group.HeartbeatMonitor.Silence;
import sensornet.replication.group.Phase;
import sensornet.replication.group.PhaseReason;

class TimelineTest {
    private static final PhaseReason ANY_REASON = new PhaseReason(PhaseReason.Kind.OTHER, "", "");
    private static final Map<String, Failure> FAILURES = Stream.of(
            Failure.KILLED,
            new Failure(Failure.Kind.RESTARTED, 0, "its id came back"),
            new Failure(Failure.Kind.SILENT, 20_000, "silent for 20000ms"),
            new Failure(Failure.Kind.SILENT, 0, "suspected by others and silent"),
            new Failure(Failure.Kind.STUCK, 0, "commits nothing for 40000ms"),
            new Failure(Failure.Kind.DROPPED, 0, "not in the new view")).collect(Collectors.toMap(Failure::text, failure -> failure));

    private Instant now = Instant.parse("2026-01-01T12:00:00Z");
    private final Timeline story = new Timeline(null, () -> now);
    private int views;

    /** @param ids the leader first */
    private void install(boolean quorate, String... ids) {
        List<Member> members = Arrays.stream(ids).map(id -> new Member(new Identity(id, 1), "127.0.0.1", 5)).toList();
        story.onPhase(Phase.MEMBER, ANY_REASON);
        story.installed(new View(new ViewId(++views, members.get(0).identity()), members, quorate));
    }

    private static PhaseReason offerOf(String leader) {
        return new PhaseReason(PhaseReason.Kind.OFFER, leader, "");
    }

    private void fail(String id, String reason) {
        story.onFailed(new Identity(id, 1), FAILURES.get(reason));
    }

    private List<String> told() {
        return story.events().stream().map(e -> e.kind() + ": " + e.text()).toList();
    }

    @Test
    void aLeaderThatIsLostAndComesBackIsToldInTheWordsOfAnOperator() {
        story.onPhase(Phase.SEARCHING, new PhaseReason(PhaseReason.Kind.START, "", ""));
        story.onPhase(Phase.JOINING, offerOf("a"));
        install(true, "c", "a", "b");
        fail("c", "killed");
        assertEquals(Map.of("c", now), story.missing());
        now = now.plusMillis(30);
        story.onPhase(Phase.ELECTING, ANY_REASON);
        story.onPhase(Phase.COORDINATING, ANY_REASON);
        now = now.plusMillis(60);
        install(true, "b", "a");
        now = now.plusSeconds(400);
        story.onPhase(Phase.FOLLOWING, ANY_REASON);
        install(true, "b", "a", "c", "d");
        assertEquals(List.of("start: This host started.", "view: c leads the group, with a and b.", "failed: c was lost: its process ended.",
                "view: b leads now. New readings waited 0.1 s.", "view: c is back after 6 min. d joined."), told());
        assertEquals(Map.of(), story.missing());
        assertEquals(1, story.elections());
        assertEquals("b leads now. New readings waited 0.1 s.", story.lastElection().text());
        assertEquals(List.of(0L, 1L, 0L, 2L, 3L), story.events().stream().map(Timeline.Event::view).toList());
        assertEquals(List.of(story.lastElection()), story.events().stream().filter(Timeline.Event::election).toList());
        assertEquals("its process ended", story.election().cause());
        assertEquals(2, story.election().view().id().epoch());
    }

    /** Only the new view says that the leader has left, so the messages come before their cause. */
    @Test
    void anElectionHasItsOwnMessagesAndNotThoseOfAnEarlierJoin() {
        install(true, "c", "a");
        story.onPhase(Phase.FOLLOWING, ANY_REASON);
        story.onElectionStep(new ElectionStep("a", "c", "PROMISE", ""));
        install(true, "c", "a", "b");
        story.onPhase(Phase.FOLLOWING, ANY_REASON);
        ElectionStep promise = new ElectionStep("a", "b", "PROMISE", "");
        story.onElectionStep(promise);
        story.onLeft(new Identity("c", 1));
        install(true, "b", "a");
        assertEquals(List.of(promise), story.election().steps().stream().map(ElectionTrace.TimedStep::step).toList());
    }

    @Test
    void joiningAnotherLeaderIsNoElection() {
        install(true, "a", "b");
        story.onPhase(Phase.JOINING, offerOf("z"));
        install(true, "z", "a", "b");
        assertEquals(null, story.election());
    }

    @Test
    void anElectionNamesWhatHappenedToTheLeaderAndNotToAMember() {
        install(true, "c", "a", "b");
        story.onLeft(new Identity("c", 1));
        fail("b", "killed");
        install(true, "a");
        assertEquals("it left the group", story.election().cause());
    }

    @Test
    void readingsHaveWaitedSinceAHostBecameSilent() {
        install(true, "a", "b", "c");
        fail("b", "silent for 20000ms");
        now = now.plusMillis(200);
        install(true, "a", "c");
        install(true, "a");
        assertEquals(List.of("view: a leads the group, with b and c.", "failed: b was lost: it stopped responding.",
                "view: New readings waited 20 s.", "view: c left."), told());
    }

    @ParameterizedTest
    @CsvSource({
        "silent for 20000ms,             20000, true,  b leads now. New readings waited 20 s.,  c is back after 22 s.",
        "suspected by others and silent, 19000, true,  b leads now. New readings waited 19 s.,  c is back after 21 s.",
        "killed,                         15000, true,  b leads now. New readings waited 15 s.,  c is back after 17 s.",
        "killed,                         4000,  false, b leads now. New readings waited 0.1 s., c is back after 2.0 s.",
        "commits nothing for 40000ms,    4000,  false, b leads now.,                            c is back.",
        "not in the new view,            4000,  false, b leads now.,                            c is back."})
    void durationsCountFromTheStartOfAFailureOrAreOmitted(String reason, long silentMs, boolean isOverdue, String elected, String back) {
        story.silencesFrom(() -> Map.of(new Identity("c", 1), new Silence(silentMs, isOverdue)));
        install(true, "c", "a", "b");
        fail("c", reason);
        assertEquals(Map.of("c", now), story.missing(), "a host is missing from when its failure is detected");
        install(true, "b", "a");
        now = now.plusSeconds(2);
        install(true, "b", "a", "c");
        assertEquals(List.of("view: " + elected, "view: " + back), told().subList(2, 4));
    }

    @Test
    void secondFailureDoesNotCountFromTheStartOfTheFirst() {
        install(true, "b", "a", "c");
        for (String reason : List.of("killed", "not in the new view")) {
            fail("c", reason);
            install(true, "b", "a");
            install(true, "b", "a", "c");
        }
        assertEquals("view: c is back.", told().get(6));
    }

    @Test
    void losingAndRegainingTheQuorumGivesNoWaitingTime() {
        install(true, "b", "a");
        fail("b", "killed");
        install(false, "a");
        now = now.plusSeconds(60);
        install(true, "b", "a");
        assertEquals(List.of("quorum: a leads now. The group has no quorum: new readings wait until more hosts join.",
                "view: b is back after 60 s. b leads now. The group has its quorum again."), told().subList(2, 4));
    }

    @Test
    void lastElectionOmitsAMissingQuorumThatMayHaveReturned() {
        install(true, "b", "a");
        fail("b", "killed");
        install(false, "a");
        assertEquals("a leads now.", story.lastElection().text());
    }

    @Test
    void leaderThatRejoinsAfterItsOwnHangGivesNoWaitingTime() {
        install(true, "b", "a");
        story.onPhase(Phase.JOINING, offerOf("a"));
        install(true, "a", "b");
        assertEquals("a leads now.", story.lastElection().text());
    }

    /** The leader waited 20 s for b. This peer saw a new view within a moment, and must not call that the time. */
    @Test
    void aMemberDoesNotSayHowLongTheLeaderWaited() {
        install(true, "a", "b", "c");
        story.onPhase(Phase.FOLLOWING, ANY_REASON);
        fail("b", "not in the new view");
        now = now.plusMillis(100);
        install(true, "a", "c");
        fail("a", "killed");
        now = now.plusMillis(100);
        install(true, "c");
        assertEquals(List.of("view: a leads the group, with b and c.", "failed: b was lost: the group lost contact with it.",
                "view: The group continues with 2 hosts.", "failed: a was lost: its process ended.", "view: c leads now. New readings waited 0.1 s."), told());
    }

    @Test
    void tooFewHostsAndPartsThatMeetAgainAreTold() {
        install(true, "a", "b");
        install(false, "a");
        install(true, "a", "b");
        story.onPhase(Phase.JOINING, offerOf("z"));
        assertEquals(List.of("view: a leads the group, with b.", "quorum: b left. The group has no quorum: new readings wait until more hosts join.",
                "view: b joined. The group has its quorum again.",
                "merge: Found another part of the group, led by z. This host is joining it."), told());
    }

    @Test
    void aRoundThatOnlyBringsANewcomerInIsNoElection() {
        story.onPhase(Phase.LEADER, ANY_REASON);
        story.onPhase(Phase.COORDINATING, new PhaseReason(PhaseReason.Kind.ADMISSION, "", ""));
        assertEquals(0, story.elections());
        assertEquals(List.of(), told());
    }

    @Test
    void whoWasTakenForFailedAndHasLeftIsNotMissing() {
        install(true, "a", "b");
        fail("b", "killed");
        story.onLeft(new Identity("b", 1));
        install(true, "a");
        assertEquals(Map.of(), story.missing());
    }

    @Test
    void itIsBounded() {
        for (int i = 0; i < 10_000; i++) {
            fail("p" + i, "killed");
        }
        assertEquals(200, story.events().size());
        assertEquals("p9999 was lost: its process ended.", story.events().get(199).text());
        assertEquals(256, story.missing().size());
    }
}
