package sensornet.sim;

import static sensornet.sim.Flow.flow;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.model.Standing;
import sensornet.model.View;
import sensornet.model.ViewId;
import sensornet.replication.wire.Message;
import sensornet.sim.ScenarioMessages.Held;

/** Who may fetch the journal, how often it is asked for, and what a slow link or disk makes of that. */
@Tag("long")
class ScenarioCatchUpTest {
    private static final int ROWS = 20_000;

    /** At most so much more than the history itself goes over the link, and it takes little longer than that needs. */
    private static final double TRAFFIC = 1.3;
    private static final double TIME = 1.5;

    /** Election timeout 500 ms: of the slowest line, all that comes in that time is a few kilobytes. */
    @ParameterizedTest
    @ValueSource(longs = {1_000_000, 250_000, 50_000, 16_000})
    void aNewcomerOnASlowLineCopiesTheHistoryOnceAndNeverLeadsAlone(long bytesPerSecond) {
        ScenarioGroup group = withHistory(ROWS);
        long bytes = copyTo(group, "B");
        group.sim.bandwidth.limit(group.host("C"), bytesPerSecond);
        long began = group.nowMs();
        group.start("C");
        group.awaitWithin(10 * bytes * 1_000 / bytesPerSecond + 10_000, "C is let in", () -> {
            group.check("C does not lead alone", !group.leads("C"));
            return group.inView("A", "B", "C") && group.delivered("C") >= ROWS;
        });
        long ms = group.nowMs() - began;
        long traffic = group.sim.bandwidth.received(group.host("C"));
        group.check(traffic + " bytes for a history of " + bytes, traffic <= TRAFFIC * bytes);
        group.check(ms + " ms", ms <= TIME * bytes * 1_000 / bytesPerSecond + 1_000);
        group.converge();
    }

    /** The stream goes on meanwhile. */
    @Test
    void theStreamGoesOnWhileANewcomerOnASlowLineCatchesUp() {
        ScenarioGroup group = withHistory(ROWS);
        copyTo(group, "B");
        group.sim.bandwidth.limit(group.host("C"), 50_000);
        group.start("C");
        int rows = ROWS;
        while (!group.inView("A", "B", "C")) {
            group.feed("B", 10);
            rows += 10;
            int goal = rows;
            group.awaitWithin(1_000, "A shows " + rows, () -> group.delivered("A") >= goal);
            group.check("C does not lead alone", !group.leads("C"));
            group.run(50);
        }
        group.awaitDelivered(rows, "A", "B", "C");
        group.converge();
    }

    /**
     * The stream comes in bursts, on average at half of what the line takes. In each the newcomer falls behind for a moment:
     * if it said then that it gets no nearer, the stream would be held for it in vain.
     */
    @Test
    void burstsDoNotMakeANewcomerSayThatItIsReady() {
        ScenarioGroup group = ScenarioGroup.withProductTimes(1, "A", "B");
        fill(group, ROWS / 2);
        group.sim.bandwidth.limit(group.host("B"), 16_000);
        group.start("B");
        long held = 0;
        for (long began = group.nowMs(); !group.inView("A", "B"); group.run(50)) {
            group.check("B is let in within two minutes", group.nowMs() - began < 120_000);
            if ((group.nowMs() - began) % 2_000 < 50) {
                group.feed("A", 300);
            }
            held += group.view("A") == null ? 50 : 0;
        }
        group.check("the stream was held for " + held + " ms", held < 3_000);
        group.converge();
    }

    /**
     * Quorum 3 of 5, two are dead, and the third that is needed lacks most of the history and is on a slow line. It is brought
     * level inside the round, for many election timeouts. The others wait for it; else they would begin a new round every second.
     */
    @Test
    void theOthersOfARoundWaitForWhoeverIsBroughtLevelOverASlowLine() {
        ScenarioGroup group = ScenarioGroup.withProductTimes(3, "A", "B", "C", "D", "E").withNineRows("A", "B", "C", "D", "E");
        group.isolate("E");
        group.awaitViewWithin(30_000, "A", "B", "C", "D");
        for (int rows = 509; rows <= ROWS / 2; rows += 500) {
            group.feed("A", 500);
            group.awaitDelivered(rows, "A", "B");
        }
        group.crash("C");
        group.crash("D");
        group.awaitViewWithin(30_000, "A", "B");
        long before = group.sim.bandwidth.received(group.host("E"));
        group.forgetSent();
        group.sim.bandwidth.limit(group.host("E"), 8_000);
        group.heal();
        group.awaitWithin(200_000, "A, B and E are one group", () -> group.inView("A", "B", "E") && group.view("A").quorate());
        group.awaitDelivered(group.delivered("A"), "E");
        long traffic = group.sim.bandwidth.received(group.host("E")) - before;
        group.check(traffic + " bytes", traffic < 1_000_000);
        List<ViewId> rounds = group.sent(flow(Message.Coordinator.class, null, "E")).stream()
                .map(m -> ((Message.Coordinator) m).proposed()).distinct().toList();
        group.check("few rounds: " + rounds, rounds.size() <= 4);
        group.converge();
    }

    /** A satellite: 600 ms there and back. Small pieces would not make that shorter, and the stream would stay ahead for ever. */
    @Test
    void aNewcomerFarAwayCatchesUpWithAFastStream() {
        ScenarioGroup group = ScenarioGroup.withProductTimes(1, "A", "B");
        fill(group, ROWS);
        group.sim.bandwidth.distance(group.host("B"), 300);
        group.start("B");
        long began = group.nowMs();
        while (!group.inView("A", "B")) {
            group.feed("A", 20);
            group.run(50);
            group.check("B is let in within 30 s", group.nowMs() - began < 30_000);
        }
        group.converge();
    }

    /** How many bytes a host on a good line receives until it has the history. */
    private static long copyTo(ScenarioGroup group, String host) {
        group.start(host);
        group.awaitView("A", host);
        group.awaitDelivered(ROWS, host);
        return group.sim.bandwidth.received(group.host(host));
    }

    private static ScenarioGroup withHistory(int rows) {
        ScenarioGroup group = ScenarioGroup.inDefaultMode("A", "B", "C");
        fill(group, rows);
        return group;
    }

    private static void fill(ScenarioGroup group, int rows) {
        group.start("A");
        group.awaitView("A");
        for (int i = 0; i < rows / 500; i++) {
            group.feed("A", 500);
            group.awaitDelivered(500 * (i + 1), "A");
        }
    }

    /** Without the hash a journal that has rotted would be built upon. */
    @Test
    void aFirstFetchThatWasLostIsRepeatedWithItsHash() {
        ScenarioGroup group = ScenarioGroup.withProductTimes(1, "A", "B", "C").withNineRows("A", "B", "C");
        group.crash("C");
        group.awaitView("A", "B");
        group.feed("A", 3);
        group.awaitDelivered(12, "A", "B");
        group.forgetSent();
        group.lose(flow(Message.Fetch.class, "C", "A"));
        group.start("C");
        group.awaitView("A", "B", "C");
        List<Message.Fetch> asked = group.sent(flow(Message.Fetch.class, "C", "A")).stream()
                .map(m -> (Message.Fetch) m).toList();
        group.check("asked twice", asked.size() >= 2);
        group.check("with a hash: " + asked.get(0), asked.get(0).hash() != Message.Fetch.NO_HASH);
        group.same(asked.get(0), asked.get(1), "the question again");
        group.converge();
    }

    @Test
    void aStrangerIsNotServed() {
        ScenarioGroup group = ScenarioGroup.inDefaultMode("A", "B", "C").withNineRows("A", "B");
        group.isolate("C");
        group.start("C");
        group.awaitView("C");
        group.forgetSent();
        ViewId view = group.view("A").id();
        for (int i = 0; i < 1_000; i++) {
            group.inject("C", "A", new Message.Fetch(view, 1, 0));
            group.inject("C", "B", new Message.Fetch(view, 1, 0));
        }
        group.run(100);
        group.same(0, group.sent(flow(Message.Fetched.class, null, "C")).size(), "answers");
        group.same(2, group.sent(flow(Message.Stale.class, null, "C")).size(), "refusals");
        group.same(1_000, group.counter("A", "fetch_of_a_stranger"), "counted");
        group.heal();
        group.converge();
    }

    /** Whoever asks again while it waits for an answer gets one to its newest question. */
    @Test
    void aMemberThatAsksAThousandTimesIsAnsweredTwice() {
        ScenarioGroup group = ScenarioGroup.inDefaultMode("A", "B").withNineRows("A", "B");
        ViewId view = group.view("A").id();
        for (int i = 0; i < 1_000; i++) {
            group.inject("B", "A", new Message.Fetch(view, 1 + i % 9, 0));
        }
        group.run(100);
        group.same(2, group.sent(flow(Message.Fetched.class, "A", "B")).size(), "answers");
        group.converge();
    }

    /** The network may be faster than the own disk: what was fetched would pile up in memory (G10). */
    @Test
    void aNewcomerDoesNotFetchAheadOfItsDisk() {
        ScenarioGroup group = withHistory(100_000);
        group.start("B");
        group.awaitSent(flow(Message.FetchedEntries.class, "A", "B"));
        group.hangDisk("B", true);
        group.run(400);
        long ahead = group.state("B").journal().last() - group.last("B");
        group.check(ahead + " rows wait for the disk", ahead > 0 && ahead < 60_000);
        group.hangDisk("B", false);
        group.converge();
    }

    /** Each time the stream is held for the election timeout. So the next time is put off, longer and longer. */
    @Test
    void aJoinerThatIsReadyAndThenSilentHardlyHoldsUpTheStream() {
        ScenarioGroup group = ScenarioGroup.inDefaultMode("A", "B", "C").withNineRows("A", "B");
        group.isolate("C");
        group.start("C");
        group.awaitView("C");
        long held = 0;
        long began = group.nowMs();
        while (group.nowMs() - began < 60_000) {
            View view = group.view("A");
            if (view == null) {
                held += 20;
            } else {
                group.inject("C", "A", new Message.Join(view.id(), group.peer("C").self(), new Standing(ViewId.NONE, 0), 0,
                        group.sim.plan.settings().options(), 1));
                group.inject("C", "A", new Message.JoinReady(view.id(), 9));
            }
            group.run(20);
        }
        group.check("held for " + held + " ms of 60 s", held > 0 && held < 6_000);
        group.heal();
        group.converge();
    }

    /** An answer can be a hundred times as long as the question. */
    @Test
    void aThousandJoinsAreAnsweredOnce() {
        ScenarioGroup group = ScenarioGroup.inDefaultMode("A", "B", "C").withNineRows("A", "B");
        group.isolate("C");
        group.start("C");
        group.awaitView("C");
        group.forgetSent();
        for (int i = 1; i <= 1_000; i++) {
            group.inject("C", "A", new Message.Join(group.view("A").id(), group.peer("C").self(),
                    new Standing(ViewId.NONE, 0), 0, group.sim.plan.settings().options(), i));
            group.inject("C", "A", new Message.JoinReady(ViewId.NONE, 9));
        }
        group.check("answers: " + group.sent(flow(Message.AddedToNetwork.class, "A", "C")).size(),
                group.sent(flow(Message.AddedToNetwork.class, "A", "C")).size() <= 2);
        group.heal();
        group.converge();
    }

    /** C is brought level for a view, too slowly, and A installs it without C. C must not go on asking for that view. */
    @Test
    void aNewcomerThatIsLeftOutWhileItIsBroughtLevelStartsAnew() {
        ScenarioGroup group = withHistory(500);
        int rows = group.delivered("A") + 400;
        long epoch = group.view("A").id().epoch();
        group.start("C");
        group.awaitSent(flow(Message.JoinReady.class, "C", "A"));
        Held answers = group.hold(flow(Message.Fetched.class, "A", "C"));
        group.feed("A", 400);
        group.await("C is to be brought level", answers::any);
        group.await("A goes on in a view without C", () -> group.inView("A") && group.view("A").id().epoch() > epoch);
        answers.release();
        group.awaitDelivered(rows, "C");
        group.converge();
    }
}
