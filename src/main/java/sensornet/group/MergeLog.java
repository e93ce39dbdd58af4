package sensornet.group;

import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.BoundedMap;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.model.Standing;

/**
 * Reports completed merges to the log file and the listeners. It only observes, under the GroupView monitor.
 *
 * <p>The losing hosts of a merge join like any newcomer. What sets them apart is that their journals end in a view that the group never
 * had. That also holds for a host that recorded on its own and was restarted, which never passes through {@link Merge}.
 */
final class MergeLog implements ViewListener {
    private static final Logger LOG = LoggerFactory.getLogger(MergeLog.class);

    private final GroupView group;
    private final List<ViewListener> listeners;
    /** Where each joiner's journal ended at its first attempt, before catching up changed it. This peer may be among them. */
    private final Map<Identity, Standing> joiners = BoundedMap.of(GroupView.MAX_MEMBERS);
    private boolean isRenumbering;

    MergeLog(GroupView group, List<ViewListener> listeners) {
        this.group = group;
        this.listeners = listeners;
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
        if (joiners.isEmpty() || !group.view().quorate()) {
            return; // Below the quorum, the journals have not been synchronized yet.
        }
        List<Member> merged = group.view().members().stream().filter(this::hadSeparateHistory).toList();
        group.view().members().forEach(member -> joiners.remove(member.identity()));
        if (merged.contains(group.self())) {
            isRenumbering = true;
            report("Merged into the group of " + group.view().leader().id()
                    + ". Any readings that this host recorded separately get new sequence numbers");
        } else if (group.leading() && !merged.isEmpty()) {
            report("Merged " + String.join(", ", merged.stream().map(Member::id).toList())
                    + " into this group. Any readings that were recorded separately are appended to the log");
        }
    }

    private boolean hadSeparateHistory(Member member) {
        Standing before = joiners.get(member.identity());
        // Expired readings prove nothing, because the journal forgets their views.
        if (before == null || before.last() <= group.journal().trimmed()) {
            return false;
        }
        return group.journal().views().stream().noneMatch(mark -> mark.id().equals(before.tag()));
    }

    /** The journal again holds all readings that were cut from it. */
    void onRestored(long readings) {
        String sentence = readings + (readings == 1 ? " renumbered reading is" : " renumbered readings are")
                + " back in the log, which now ends at sequence " + group.journal().last();
        if (isRenumbering) {
            report(sentence);
        } else {
            LOG.info(sentence); // A failed host's uncommitted readings are also cut, without any merge.
        }
        isRenumbering = false;
    }

    private void report(String sentence) {
        LOG.info(sentence);
        listeners.forEach(listener -> listener.onMerge(sentence));
    }
}
