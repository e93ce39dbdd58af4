package sensornet.replication.group;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.BoundedMap;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.model.Standing;
import sensornet.model.ViewMark;

/**
 * Reports completed merges to the log file and the listeners. It only observes, under the GroupView monitor.
 *
 * <p>The losing hosts of a merge join like any newcomer. A join counts as a merge if {@link Merge} led to it, or if the joiner's journal
 * had diverged from the group's, as when a host recorded on its own and was then restarted.
 */
final class MergeLog implements ViewListener {
    private static final Logger LOG = LoggerFactory.getLogger(MergeLog.class);

    private final GroupView group;
    private final List<ViewListener> listeners;
    /** Where each joiner's journal ended at its first attempt, before catching up changed it. This peer may be among them. */
    private final Map<Identity, Standing> joiners = BoundedMap.of(GroupView.MAX_MEMBERS);
    /** The leaders with which this peer has negotiated a merge, and this peer itself if its side has lost. */
    private final Set<Identity> merging = Collections.newSetFromMap(BoundedMap.of(GroupView.MAX_MEMBERS));
    private boolean isRenumbering;

    MergeLog(GroupView group, List<ViewListener> listeners) {
        this.group = group;
        this.listeners = listeners;
    }

    void onMerging(Identity peer) {
        merging.add(peer);
    }

    void onJoin(Identity joiner, Standing standing) {
        joiners.putIfAbsent(joiner, standing);
    }

    @Override
    public void onPhase(Phase phase, PhaseReason reason) {
        if (phase == Phase.JOINING) {
            onJoin(group.me(), group.shown());
        }
    }

    @Override
    public void onInstalled() {
        if (!group.view().quorate()) {
            return; // Below the quorum, the journals have not been synchronized yet.
        }
        List<Identity> members = group.view().members().stream().map(Member::identity).toList();
        if (group.leading()) {
            reportAsWinner();
        } else if (wasSeparate(group.me())) {
            isRenumbering = true;
            report("Merged into the group of " + group.view().leader().id()
                    + ". Any readings that this host recorded separately get new sequence numbers");
        }
        joiners.keySet().removeAll(members);
        merging.removeAll(members);
    }

    private void reportAsWinner() {
        List<String> merged = group.others().stream().filter(member -> wasSeparate(member.identity())).map(Member::id).toList();
        if (!merged.isEmpty()) {
            report("Merged " + String.join(", ", merged)
                    + " into this group. Any readings that were recorded separately are appended to the log");
        }
    }

    private boolean wasSeparate(Identity member) {
        return merging.contains(member) || (joiners.containsKey(member) && hadDiverged(joiners.get(member)));
    }

    /** Returns whether a journal that ended at {@code end} was not a prefix of this peer's current journal. */
    private boolean hadDiverged(Standing end) {
        if (end.last() <= group.journal().trimmed()) {
            return false; // The joiner's journal was empty, or all of its readings have expired.
        }
        for (ViewMark mark : group.journal().views()) {
            // The joiner's last view may be an empty one that this journal lacks. Another view then begins at the same position.
            if (mark.id().equals(end.tag()) || mark.first() == end.last() + 1) {
                return false;
            }
            if (mark.id().isAbove(end.tag())) {
                break;
            }
        }
        return true;
    }

    /** Called when all readings that were truncated from the journal have been appended to it again. */
    void onRestored(long readings) {
        String sentence = readings + (readings == 1 ? " renumbered reading is" : " renumbered readings are")
                + " back in the log, which now ends at sequence " + group.journal().last();
        if (isRenumbering) {
            report(sentence);
        } else {
            LOG.info(sentence); // This was not a merge: a failed host's uncommitted readings are also truncated and restored.
        }
        isRenumbering = false;
    }

    private void report(String sentence) {
        LOG.info(sentence);
        listeners.forEach(listener -> listener.onMerge(sentence));
    }
}
