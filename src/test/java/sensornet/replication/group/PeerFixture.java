package sensornet.replication.group;

import java.util.List;
import java.util.Map;
import sensornet.model.Entries;
import sensornet.model.History;
import sensornet.model.Member;
import sensornet.model.Report;
import sensornet.model.Standing;
import sensornet.model.ViewId;
import sensornet.model.ViewMark;
import sensornet.replication.group.PeerEvents.ProbeResult;
import sensornet.replication.journal.JournalSnapshot;
import sensornet.replication.journal.StoreEvents.CutResult;
import sensornet.replication.wire.Message;

/** The membership of one peer. A test says what the peer hears, and moves its disk and its time. */
final class PeerFixture {
    final GroupFixture outside;
    final GroupView group;
    final Membership membership;

    PeerFixture(Member self) {
        this(self, 1);
    }

    PeerFixture(Member self, int quorum) {
        outside = new GroupFixture(self, 0, quorum);
        group = outside.group();
        membership = new Membership(group);
    }

    /** A view that is in force everywhere. */
    PeerFixture in(Member leader, Member... members) {
        outside.install(leader, members);
        group.others().forEach(m -> membership.heard(m.identity()));
        outside.forget();
        return this;
    }

    /** The journal ends at {@code last}, all of it shown. */
    PeerFixture holding(long last) {
        long held = group.journal().last();
        group.journal().append(new Entries(held + 1, GroupFixture.run(group.self(), held + 1, (int) (last - held))));
        outside.diskIsDone();
        group.journal().commit(last);
        outside.diskIsDone();
        return this;
    }

    void hears(Member from, Message message) {
        membership.onMessage(from, message);
    }

    void probed(Member peer, ProbeResult result) {
        membership.onProbe(peer.identity(), result);
    }

    void diskIsDone() {
        outside.diskIsDone();
        membership.onStored();
    }

    /** A cut is done, and there was nothing to be cut. */
    void cutIsDone() {
        outside.diskIsDone();
        OwnJournal j = group.journal();
        List<ViewMark> views = j.tag().isNone() ? List.of() : List.of(new ViewMark(j.tag(), j.tagFirst()));
        membership.onCut(new CutResult(new JournalSnapshot(0, j.last(), j.committed(), 1, Map.of(group.me(), j.last()), views), 0, 0, null));
    }

    /** The timer ticks every 50 ms meanwhile. */
    void passes(long ms) {
        for (long left = ms; left > 0; left -= 50) {
            outside.pass(Math.min(50, left));
            membership.onTick();
        }
    }

    <M extends Message> List<M> sent(Member to, Class<M> kind) {
        return outside.sent(to, kind);
    }

    /** How many messages of that kind the peer has sent there. */
    int count(Member to, Class<? extends Message> kind) {
        return outside.sent(to, kind).size();
    }

    /** A round that this member may propose next. */
    ViewId next(Member coordinator) {
        return new ViewId(group.highestEpoch() + 1, coordinator.identity());
    }

    static Message.Promise promise(ViewId round, Standing standing, History history) {
        return new Message.Promise(round, new Report(standing, history, List.of(), round.epoch()));
    }
}
