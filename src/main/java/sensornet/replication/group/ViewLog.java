package sensornet.replication.group;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.model.View;

/** Tells people who is in the view: the log lines that they grep, each once for each change. */
final class ViewLog {
    private static final Logger LOG = LoggerFactory.getLogger(ViewLog.class);

    private final List<ViewListener> listeners;
    /** The members of the last view. They outlive it: what is told is the change from one view to the next. */
    private List<Member> members = List.of();
    private final Set<String> failed = new TreeSet<>();
    /** Members of which only the next view says whether they failed or left. */
    private final Map<Identity, Failure> gone = new LinkedHashMap<>();

    /** @param listeners of the GroupView, which may still become more */
    ViewLog(List<ViewListener> listeners) {
        this.listeners = listeners;
    }

    /**
     * @param became the id of this peer if it has just taken over the lead, else null
     * @param leftIds members that left on purpose
     * @param quorum told to people if the view is below it
     */
    void installed(View view, String became, List<String> leftIds, int quorum) {
        gone.forEach((peer, failure) -> {
            if (!view.contains(peer) && !leftIds.contains(peer.id())) {
                failed(peer, failure);
            }
        });
        gone.clear();
        for (Member m : view.members()) {
            if (members.stream().noneMatch(o -> o.identity().equals(m.identity()))) {
                LOG.info("Peer {} is now part of the network", m.id());
            }
        }
        for (Member m : members) {
            if (!view.contains(m.identity())) {
                if (leftIds.contains(m.id())) {
                    LOG.info("Peer {} left the network", m.id());
                    listeners.forEach(l -> l.onLeft(m.identity()));
                } else {
                    failed(m.identity(), Failure.NOT_IN_VIEW);
                }
            }
        }
        if (became != null) {
            LOG.info("Peer {} became the Group Leader via election", became);
        }
        LOG.info("Updated group view: view_id={} leader={} members={}", view.id().epoch(), view.leader().id(), view.ids());
        if (!view.quorate()) {
            LOG.warn("Below --quorum {}: too few peers with their history are here; readings wait until more come", quorum);
        }
        members = view.members();
        failed.clear();
    }

    /** As {@link #failed}, once the next view shows that the peer did not leave. */
    void failedUnlessLeft(Identity peer, Failure reason) {
        gone.putIfAbsent(peer, reason);
    }

    void failed(Identity peer, Failure reason) {
        if (failed.add(peer.toString())) {
            LOG.info("Peer {} failed", peer.id());
            ElectionLog.givenUp(peer, reason);
            listeners.forEach(l -> l.onFailed(peer, reason));
        }
    }

    /** This peer has another identity from now on; people are not told that the old one has failed. */
    void moved(Identity before, Member now) {
        members = members.stream().map(m -> m.identity().equals(before) ? now : m).toList();
    }
}
