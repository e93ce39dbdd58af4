package sensornet.replication.group;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.model.Identity;
import sensornet.model.Member;

/**
 * The members of the installed view that this peer believes gone. Forgotten with the next view. {@link LostMembers} says what
 * is done about them.
 *
 * <p>See "Failure detection" in docs/internals/protocol.md.
 */
final class Suspicions implements ViewListener {
    private static final Logger LOG = LoggerFactory.getLogger(Suspicions.class);

    private final GroupView group;
    private final Set<Identity> suspects = new HashSet<>();
    private final List<String> departed = new ArrayList<>();

    Suspicions(GroupView group) {
        this.group = group;
        group.addListener(this);
    }

    boolean contains(Identity peer) {
        return suspects.contains(peer);
    }

    /** Ids of the members with which nothing is wrong: they left, or are in another view. */
    List<String> departed() {
        return List.copyOf(departed);
    }

    /**
     * That member failed, as far as this peer can tell.
     *
     * @return false if there is nothing new in it: no other member of the view, or suspected already
     */
    boolean add(Identity peer, Failure reason) {
        if (group.view() == null || !group.view().contains(peer) || peer.equals(group.me()) || !suspects.add(peer)) {
            return false;
        }
        LOG.debug("suspect {}: {}", peer, reason);
        if (!departed.contains(peer.id())) {
            group.logFailed(peer, reason);
        }
        return true;
    }

    /** As {@link #add}, for a member that left or is in another view: people are not told that it failed. */
    boolean addDeparted(Member member, String reason) {
        if (group.view() == null || !group.view().contains(member.identity()) || contains(member.identity())) {
            return false;
        }
        departed.add(member.id());
        return add(member.identity(), new Failure(Failure.Kind.OTHER, 0, reason));
    }

    /** It is asked for its promise all the same; if it does not get into the next view, it did not fail. */
    void addElsewhere(Member member) {
        departed.add(member.id());
    }

    /** It did not finish its round. People are told that it failed when the next view is without it. */
    void addCoordinator(Member member) {
        if (group.view().contains(member.identity())) {
            suspects.add(member.identity());
        }
    }

    void clear() {
        suspects.clear();
        departed.clear();
    }

    @Override
    public void onInstalled() {
        clear();
    }
}
