package sensornet.replication.group;

import java.util.LinkedHashMap;
import java.util.Map;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.replication.wire.Message;

/**
 * VIEW_CHANGE, told again to each member of a new view until it shows that it has installed it.
 *
 * <p>See "View change" in docs/internals/protocol.md.
 */
final class ViewAnnouncement implements ViewListener {
    private static final long REPEAT_MS = 250;

    private final GroupView group;
    private final SelfDescription self;
    private final Map<Identity, Member> notInstalled = new LinkedHashMap<>();
    private Message.ViewChange change;
    private long repeatAt;

    ViewAnnouncement(GroupView group, SelfDescription self) {
        this.group = group;
        this.self = self;
        group.addListener(this);
    }

    /** The coordinator installs the same view itself next. */
    void tell(Message.ViewChange news) {
        change = news;
        news.view().without(group.me()).forEach(m -> group.send(m, news));
    }

    /**
     * That peer asks or says something that belongs to a round of this one, and does not know that it is over. Perhaps it slept through
     * the next rounds, too. If it waited on, it would then lead alone, with a later view (F27).
     */
    void repeat(Member to) {
        if (group.view() == null || group.active() && !group.view().contains(to.identity())) {
            self.tellStale(to); // the view that came out of it is over, too, or goes on without that peer
        } else if (change != null && change.view().id().equals(group.promised())) {
            group.send(to, change);
        }
    }

    void heard(Identity peer) {
        if (!notInstalled.isEmpty()) { // this runs for each message, and the map is nearly always empty
            notInstalled.remove(peer);
        }
    }

    void onLinkRestored(Identity peer) {
        if (group.leading() && notInstalled.containsKey(peer)) {
            repeat(notInstalled.get(peer));
        }
    }

    void onTick() {
        if (group.leading() && !notInstalled.isEmpty() && group.now() >= repeatAt) {
            repeatAt = group.now() + REPEAT_MS;
            notInstalled.values().forEach(this::repeat);
        }
    }

    @Override
    public void onInstalled() {
        notInstalled.clear();
        if (group.leading()) {
            repeatAt = group.now() + REPEAT_MS;
            group.others().forEach(m -> notInstalled.put(m.identity(), m));
        }
    }
}
