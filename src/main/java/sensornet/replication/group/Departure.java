package sensornet.replication.group;

import java.util.List;
import sensornet.model.Member;
import sensornet.replication.journal.StoreEvents;
import sensornet.replication.wire.Message;

/**
 * Leaves the group. Members that receive LEAVE do not take this peer for failed, and if it was the leader, elect another at once.
 *
 * <p>See "Graceful shutdown" in docs/internals/protocol.md.
 */
public final class Departure {
    private static final long SLOW_DISK_MS = 500;
    /** The time for a flush that is under way on a slow disk, and for the flush of the last readings. */
    private static final long SLOW_DEADLINE_MS = 7_000;

    private final GroupView group;
    private boolean leaving;
    private long deadline;
    private long slowDeadline;
    private boolean isDiskSlow;
    /** The journal holds all own readings up to this number; 0 until it does. */
    private long goal;

    public Departure(GroupView group) {
        this.group = group;
    }

    /** From now on nothing new is taken; what waits has a bounded time to be delivered. */
    public void begin() {
        if (!leaving) {
            leaving = true;
            deadline = group.now() + Math.min(1_000, group.settings().electionTimeoutMs());
            slowDeadline = group.now() + SLOW_DEADLINE_MS;
        }
    }

    public boolean isLeaving() {
        return leaving;
    }

    /** Whether to go now: everything is delivered, or the time is over, or there is nobody to deliver it to. */
    public boolean isDue(boolean outboxEmpty) {
        if (!leaving || group.phase() == Phase.LEFT) {
            return false;
        }
        if (outboxEmpty && goal == 0) {
            goal = group.journal().last(); // not the moving end: others' streams need not fall silent for a leader to go
        }
        boolean delivered = outboxEmpty && group.journal().committed() >= goal;
        isDiskSlow |= group.journal().standsStillFor() >= SLOW_DISK_MS;
        return isTimeOver() || outboxEmpty && group.view() == null || delivered && group.active();
    }

    /** A slow disk gets more time, because the CSV files would otherwise lack the last readings until the next startup. */
    private boolean isTimeOver() {
        boolean waitsForDisk = isDiskSlow && group.ordering() && group.journal().standsStillFor() < StoreEvents.HUNG_DISK_MS;
        return group.now() >= (waitsForDisk ? slowDeadline : deadline);
    }

    /** Sends LEAVE to the peers that have to know. */
    public void sayGoodbye() {
        concerned().forEach(m -> group.send(m, goodbye()));
    }

    /** Only with a view. */
    public Message goodbye() {
        return new Message.Leave(group.view().id());
    }

    /** The leader; all members if this peer leads or no view is in force. */
    public List<Member> concerned() {
        if (group.view() == null) {
            return List.of();
        }
        boolean all = !group.active() || group.leading();
        return all ? group.others() : List.of(group.view().leaderMember());
    }
}
