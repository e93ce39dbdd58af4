package sensornet.replication.group;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.replication.journal.StoreOp;

/**
 * Agrees on how much of the record is older than {@code --keep-for}. Each peer finds that out by its own clock, and says it with
 * HEARTBEAT_ACK. When all members have said something, the leader tells the lowest of their numbers with HEARTBEAT, and each peer drops
 * the entries up to there. A peer drops nothing that is young by its own clock, whatever the leader says: so a wrong clock deletes
 * nothing that a member with the right time has as well.
 *
 * <p>See "Retention" in docs/internals/protocol.md.
 */
public final class Retention implements ViewListener {
    private static final Logger LOG = LoggerFactory.getLogger(Retention.class);
    private static final long DAY_MS = 86_400_000;
    /** Clocks differ by seconds, and a member that has just started looks through its journal for minutes. */
    private static final long BEHIND_MS = 3_600_000;
    /** Expiry rewrites the CSV files. So it waits until a tenth of the record can go: then it writes nine rows for each one that goes. */
    private static final int BATCH = 10;
    /** A record up to this size need not wait for that if it has grown by as much: old rows that were imported go at once. */
    private static final long SMALL = 10_000;
    /** After so many heartbeats of a view, all members have answered one. */
    private static final int SETTLED = 3;
    private static final long NEVER = Long.MAX_VALUE;

    private final GroupView group;
    private final long keepForMs;

    /** By the own clock everything up to here is too old. */
    private long tooOld;
    private boolean asked;
    private long askAt;
    /** The journal is being trimmed; of which journal that was, since a cut ends it. */
    private boolean trimming;
    private long resets;
    /** Since when the group agrees on less than has expired here. */
    private long aheadSince = NEVER;
    private boolean othersHoldMore;
    /** The last committed entry when readings last expired, as far as this process knows. */
    private long expiredAt;
    /** The highest expiry point that a leader has announced. */
    private long announced;
    /** Every member's store keeps this, so neither a restart nor a new leader begins a new day. */
    private long expiredBeforeToday;

    /** Leader: what the members have said in this view. */
    private final Map<Identity, Long> said = new HashMap<>();
    private long agreed;
    /** Leader: since when readings are too old for all, and wait for their batch. */
    private long overdueSince = NEVER;
    /** Leader: half of the members called so much too old at that time, and not all do yet. */
    private long expected;
    private long expectedAt;
    private long warnAt = Long.MIN_VALUE;

    Retention(GroupView group) {
        this.group = group;
        this.keepForMs = group.settings().options().keepForMs();
        this.expiredAt = group.journal().trimmed() == 0 ? 0 : group.journal().committed();
        group.addListener(this);
    }

    @Override
    public void onInstalled() {
        said.clear();
        expected = 0;
        aheadSince = NEVER;
        setOthersHoldMore(false);
        agreed = 0; // but the day goes on: a group whose members come and go has many views in one
    }

    void onTick() {
        if (keepForMs > 0 && !asked && group.now() >= askAt && !group.journal().cutting()) {
            asked = true;
            group.journal().store(new StoreOp.Age(keepForMs, othersHoldMore, announced));
        }
    }

    /** The disk has found out how much is too old by this host's clock. */
    public void onAged(long upTo) {
        asked = false;
        askAt = group.now() + Math.max(1_000, Math.min(10_000, keepForMs / 100));
        tooOld = Math.min(upTo, group.journal().last());
    }

    public void onExpiryDay(long expiredBefore) {
        expiredBeforeToday = expiredBefore;
    }

    void onCut() {
        announced = Math.min(announced, group.journal().last());
        tooOld = Math.min(tooOld, group.journal().last());
        expiredAt = Math.min(expiredAt, group.journal().last());
    }

    /** What this peer says to the leader. */
    public long tooOld() {
        return Math.max(tooOld, group.journal().trimmed());
    }

    /** A member's answer to the leader. */
    public void onSaid(Member from, long upTo) {
        said.put(from.identity(), upTo);
    }

    /** Leader: lets more entries go if all members allow it. Returns what to tell them: the last entry that goes. */
    long agree() {
        if (keepForMs == 0 || !group.ordering()) {
            return 0;
        }
        List<Member> members = group.view().members().stream().sorted(Comparator.comparingLong(this::tooOldFor)).toList();
        warnOf(members.get(0), tooOldFor(members.get(members.size() / 2)));
        move(tooOldFor(members.get(0)));
        follow(agreed);
        return agreed;
    }

    private long tooOldFor(Member m) {
        return m.identity().equals(group.me()) ? tooOld() : said.getOrDefault(m.identity(), 0L);
    }

    /** One member is enough to keep the readings of all. Nobody else would say so, and the disks would fill up. */
    private void warnOf(Member last, long half) {
        if (tooOldFor(last) >= expected) {
            expected = half;
            expectedAt = group.now();
        } else if (group.now() - expectedAt >= BEHIND_MS && group.now() >= warnAt) {
            warnAt = group.now() + DAY_MS;
            LOG.warn("{} keeps old readings in the record of all peers: by its clock those up to sequence {} are older than --keep-for, "
                    + "by that of others those up to {}; set its clock if it is wrong", last.id(), tooOldFor(last), half);
        }
    }

    /**
     * At most a tenth of the record goes in a day, unless so much comes in a day: if the clocks of all hosts are wrong together, there is
     * time to notice it. Readings go in batches, and wait for theirs at most a ninth of {@code --keep-for}, in which as many come
     * as a batch has.
     */
    private void move(long all) {
        long trimmed = group.journal().trimmed();
        if (trimmed <= all) {
            agreed = Math.max(agreed, trimmed);
        } // else this peer has dropped more while it was alone, perhaps by a wrong clock
        long left = Math.max(agreed, trimmed);
        long held = group.journal().committed() - left;
        long heldToday = group.journal().committed() - expiredBeforeToday;
        long allowance = Math.max(StoreOp.Age.SMALL_A_DAY, (long) (heldToday * Math.max(0.1, 2.0 * DAY_MS / keepForMs)));
        boolean newDay = left <= expiredBeforeToday;
        long to = Math.min(all, expiredBeforeToday + allowance);
        overdueSince = all > left ? Math.min(overdueSince, group.now()) : NEVER;
        boolean due = to - left >= held / BATCH || (to < all ? newDay : group.now() - overdueSince >= keepForMs / (BATCH - 1))
                || held <= SMALL && group.journal().committed() - expiredAt >= held / BATCH;
        if (to > left && due) {
            agreed = to;
            overdueSince = NEVER;
            expiredAt = group.journal().committed();
        } else if (all < trimmed && all > agreed && all - agreed >= (group.journal().committed() - agreed) / BATCH) {
            agreed = all; // for the members, who hold more than this leader
        }
    }

    private void setOthersHoldMore(boolean more) {
        if (more != othersHoldMore) {
            othersHoldMore = more;
            askAt = group.now();
        }
    }

    /** Drops the entries up to {@code upTo}, which all members have called too old. */
    public void follow(long upTo) {
        OwnJournal journal = group.journal();
        announced = Math.max(announced, Math.min(upTo, journal.committed()));
        aheadSince = upTo < journal.trimmed() ? Math.min(aheadSince, group.now()) : NEVER;
        setOthersHoldMore(aheadSince != NEVER && group.now() - aheadSince >= SETTLED * group.settings().options().heartbeatIntervalMs());
        boolean busy = trimming && resets == journal.resets();
        if (upTo > journal.trimmed() && upTo <= tooOld && upTo <= journal.committed() && !busy && !journal.cutting()) {
            trimming = true;
            resets = journal.resets();
            journal.store(new StoreOp.Trim(upTo));
        }
    }

    /** The disk no longer has the entries up to {@code upTo}. */
    public void onTrimmed(long upTo) {
        trimming = false;
        expiredAt = group.journal().committed();
        group.journal().onTrimmed(upTo);
    }
}
