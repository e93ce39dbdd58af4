package sensornet.sim;

import static sensornet.sim.Flow.flow;

import org.junit.jupiter.api.Test;
import sensornet.replication.wire.Message;
import sensornet.sim.ScenarioMessages.Held;

/** What the mark of a view in the journal is for: attack F2. */
class ScenarioViewMarkTest {

    /**
     * F2 again. {A,B,C} led by A, quorum 2. A journals 10 alone. B coordinates {B,C}, journals 10' in it, and is cut off; C never hears
     * that this view began. A and C meet: C copies 10 and installs {A,C}, whose mark does not reach its disk. If C acknowledged 10 now,
     * A would show it. Then C loses its power, and A dies: C's journal says nothing of {A,C}, B's view is later than all that C knows, and
     * C would cut a row that was shown.
     */
    @Test
    void f02AMemberAcknowledgesNothingBeforeTheMarkOfTheViewIsOnItsDisk() {
        ScenarioGroup group = ScenarioGroup.withQuorum(2, "A", "B", "C").withNineRows("A", "B", "C");
        group.isolate("A");
        group.feed("A", 1);
        group.awaitJournal(10, "A");
        group.lose(flow(Message.ViewChange.class, "B", "C"));
        group.await("B leads {B,C}", () -> group.leads("B") && group.view("B").quorate());
        group.isolate("B");
        group.feed("B", 1);
        group.awaitJournal(10, "B");

        Held viewChange = group.holdOne(flow(Message.ViewChange.class, "A", "C"));
        group.heal("A", "C");
        group.awaitJournal(10, "C");
        group.await("C can install {A,C}", viewChange::any);
        group.hangDisk("C", true);
        viewChange.release();
        group.awaitView("A", "C");
        group.run(200);
        group.same(9, group.delivered("A"), "what A shows");
        group.powerCut("C");
        group.crash("A");
        group.hangDisk("C", false);
        group.start("C");
        group.heal("B", "C");
        group.awaitView("B", "C");
        group.awaitDelivered(10, "B", "C");
        group.same("B#1", group.row("C", 10), "row 10 at C");
        group.start("A");
        group.converge();
        group.same("A#10", group.row("B", 11), "row 11");
    }
}
