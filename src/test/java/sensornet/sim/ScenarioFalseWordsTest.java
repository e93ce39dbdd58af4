package sensornet.sim;

import static sensornet.sim.Flow.flow;

import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.model.History;
import sensornet.model.Report;
import sensornet.model.Standing;
import sensornet.model.View;
import sensornet.model.ViewId;
import sensornet.model.ViewSpan;
import sensornet.replication.group.Phase;
import sensornet.replication.wire.Message;
import sensornet.sim.ScenarioMessages.Held;

/**
 * Second lines: words that no peer of this release says, or that come too late. The first line is the one that makes sure that they are
 * not said; without TLS anybody can say them.
 */
class ScenarioFalseWordsTest {

    /**
     * A coordinator tells only the members of the view, whose journals are level. A VIEW_CHANGE with another history before it, or other
     * members, is not for this peer.
     */
    @Test
    void aViewThatBeginsAfterAnotherHistoryIsNotInstalled() {
        ScenarioGroup group = ScenarioGroup.inDefaultMode("A", "B", "C").withNineRows("A", "B", "C");
        Held viewChange = group.holdOne(flow(Message.ViewChange.class, "A", "B"));
        group.crash("C");
        group.await("A has installed {A,B}", viewChange::any);
        Message.ViewChange told = (Message.ViewChange) group.sent(flow(Message.ViewChange.class, "A", "B")).get(0);
        ViewId another = new ViewId(told.tag().epoch(), group.peer("B").identity());
        group.inject("A", "B", new Message.ViewChange(told.view(), told.first(), another, List.of()));
        View withoutB = new View(told.view().id(), List.of(group.peer("A").self()), true);
        group.inject("A", "B", new Message.ViewChange(withoutB, told.first(), told.tag(), List.of()));
        group.same(2, group.counter("B", "view_change_not_level"), "views that B did not install");
        group.check("B waits", group.view("B") == null);
        viewChange.release();
        group.awaitView("A", "B");
        group.converge();
    }

    /**
     * Without a quorum a joiner has made its journal equal to the group's before it is let in. One that claims a later record all the
     * same would make everybody cut theirs.
     */
    @Test
    void withoutAQuorumAJoinersRecordDoesNotWin() {
        ScenarioGroup group = ScenarioGroup.inDefaultMode("C", "A", "B").withNineRows("A", "B");
        Held promise = group.holdOne(flow(Message.Promise.class, "C", "A"));
        group.start("C");
        group.await("C is asked", promise::any);
        Message.Promise told = (Message.Promise) group.sent(flow(Message.Promise.class, "C", "A")).get(0);
        ViewId later = new ViewId(told.proposed().epoch() - 1, group.peer("C").identity());
        group.inject("C", "A", new Message.Promise(told.proposed(), new Report(new Standing(later, 1), History.FULL,
                List.of(new ViewSpan(later, 1, 1)), later.epoch())));
        group.run(300);
        group.same(List.of(), group.sent(flow(Message.Fetch.class, "A", "C")), "what A asks of C");
        group.same(9, group.last("A"), "A's journal");
        promise.release();
        group.awaitDelivered(9, "A", "B", "C");
        group.converge();
    }

    /**
     * C loses its group, and asks A again to let it in. A's answer to its first JOIN comes only now. It tells of a view that is over and of
     * a record that is shorter than C's: C would give up, and lead alone.
     */
    @Test
    void theAnswerToAnEarlierJoinDoesNotCount() {
        ScenarioGroup group = ScenarioGroup.inDefaultMode("A", "B", "C").withNineRows("A", "B");
        group.start("C");
        group.awaitView("A", "B", "C");
        Message answer = group.sent(flow(Message.AddedToNetwork.class, "A", "C")).stream()
                .filter(m -> ((Message.AddedToNetwork) m).offer().answers() != 0).findFirst().orElseThrow();
        group.isolate("C");
        group.awaitView("A", "B");
        group.awaitView("C");
        group.feed("A", 3);
        group.awaitDelivered(12, "A", "B");
        group.forgetSent();
        group.heal();
        group.awaitSent(flow(Message.Join.class, "C", "A"));
        group.inject("A", "C", answer);
        group.same(Phase.JOINING, group.state("C").phase(), "what C does");
        group.awaitView("A", "B", "C");
        group.converge();
    }

    /** Each leader makes its own offers. Else one peer could send newcomers to another one, again and again. */
    @Test
    void anOfferInTheNameOfAnotherLeaderDoesNotCount() {
        ScenarioGroup group = ScenarioGroup.inDefaultMode("A", "B", "C").withNineRows("A", "B");
        group.hold(flow(Message.AddedToNetwork.class, "A", "C"));
        group.start("C");
        group.awaitSent(flow(Message.AddedToNetwork.class, "A", "C"));
        group.inject("B", "C", group.sent(flow(Message.AddedToNetwork.class, "A", "C")).get(0));
        group.same(1, group.counter("C", "foreign_offer"), "offers that C did not take");
        group.same(List.of(), group.sent(flow(Message.Join.class, "C", null)), "what C answers");
        group.converge();
    }
}
