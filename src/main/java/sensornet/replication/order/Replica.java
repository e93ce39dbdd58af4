package sensornet.replication.order;

import sensornet.model.Entries;
import sensornet.model.Member;
import sensornet.replication.group.GroupView;
import sensornet.replication.group.Retention;
import sensornet.replication.group.ViewListener;
import sensornet.replication.wire.Message;

/**
 * A member's part of ordering: append in order, acknowledge what is on disk, deliver what is committed. All messages
 * that come here are of the view in force.
 *
 * <p>See "Ordering within a view" in docs/internals/protocol.md.
 */
public final class Replica implements ViewListener {
    private final GroupView group;
    private final Retention retention;
    private long ackedLast;

    public Replica(GroupView group, Retention retention) {
        this.group = group;
        this.retention = retention;
        group.addListener(this);
    }

    /** The first acknowledgement of a view says that it is installed, so it is sent even if nothing is new (F13). */
    @Override
    public void onInstalled() {
        ackedLast = -1;
        acknowledge();
    }

    public void onAppend(Message.Append m) {
        if (!group.view().quorate()) {
            group.count("append_below_quorum"); // no leader sends it, and the entries would belong to no view
            return;
        }
        Entries entries = m.entries();
        long next = group.journal().last() + 1;
        if (entries.last() >= next) {
            if (entries.first() < next) {
                entries = entries.from(next);
            }
            if (!group.journal().continues(entries)) {
                group.count("append_ahead"); // something before it was lost; the heartbeat brings it back
                return;
            }
            group.journal().append(entries);
        }
        group.journal().commit(m.committed());
    }

    public void onCommit(Message.Commit m) {
        if (group.view().quorate()) {
            group.journal().commit(m.committed());
        }
    }

    public void onHeartbeat(Member from, Message.Heartbeat m) {
        group.send(from, new Message.HeartbeatAck(group.view().id(), group.journal().last(), m.last(),
                retention.tooOld()));
        if (!group.view().quorate()) {
            return;
        }
        retention.follow(m.tooOld());
        group.journal().commit(m.committed());
        repeat();
    }

    /** The acknowledgement again: the last one may be lost. */
    public void repeat() {
        ackedLast = -1;
        acknowledge();
    }

    /**
     * Sent when entries are on disk, one for a batch; checked against the promise here, at the moment of sending: an
     * append that was still queued when a higher view was promised is never acknowledged (attack F6).
     */
    public void acknowledge() {
        if (group.active() && !group.leading() && group.isInstallStored() && group.journal().durableLast() > ackedLast) {
            ackedLast = group.journal().durableLast();
            group.send(group.view().leaderMember(), new Message.Ack(group.view().id(), ackedLast));
        }
    }
}
