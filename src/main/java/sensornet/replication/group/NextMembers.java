package sensornet.replication.group;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import sensornet.model.Identity;
import sensornet.model.Member;

/**
 * The peers that the next round invites: all members of the view that are not suspected, joiners, and peers that installed a
 * view with this peer in it, which this peer did not install (attack F17).
 *
 * <p>See "View change" in docs/internals/protocol.md.
 */
final class NextMembers implements ViewListener {
    private static final int MAX_STRAYS = 64;

    private final GroupView group;
    private final Suspicions suspicions;
    private final Map<Identity, Member> strays = new LinkedHashMap<>();

    NextMembers(GroupView group, Suspicions suspicions) {
        this.group = group;
        this.suspicions = suspicions;
        group.addListener(this);
    }

    void addStray(Member stray) {
        if (strays.size() < MAX_STRAYS) {
            strays.put(stray.identity(), stray);
        }
    }

    /** At most {@link GroupView#MAX_MEMBERS}; joiners that do not fit go on waiting. */
    List<Member> with(List<Member> joiners) {
        List<Member> all = new ArrayList<>(joiners);
        for (Member m : group.view().members()) {
            if (!suspicions.contains(m.identity()) && joiners.stream().noneMatch(j -> j.identity().equals(m.identity()))) {
                all.add(m);
            }
        }
        all.addAll(strays.values());
        int tooMany = all.size() - GroupView.MAX_MEMBERS;
        if (tooMany > 0) {
            group.count("member_limit");
            all.subList(0, Math.min(tooMany, joiners.size())).clear();
        }
        return all.subList(0, Math.min(all.size(), GroupView.MAX_MEMBERS));
    }

    void clear() {
        strays.clear();
    }

    @Override
    public void onInstalled() {
        clear();
    }

    @Override
    public void onDissolved() {
        clear();
    }
}
